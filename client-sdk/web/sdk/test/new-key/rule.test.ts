import { expect, test } from "vitest";
import type { LeftoverRecord } from "../../src/entries/custody.js";
import { contentTypeOf, isWalkUnfinished, mayBeginVault, parseTag } from "../../src/new-key/replacement-tag.js";
import { mayDestroy, planOf } from "../../src/new-key/rule.js";
import { readJson } from "../harness/repository.js";

const { usual_found, usual_key, scenarios, destroying, marks } = readJson("docs/spec/vectors/new-key-v1.json");

test.each<any>(scenarios)("Rule_SharedScenario_GivesItsPlan: $name", ({ found, key, expect: plan }) => {
  expect(planOf({ ...usual_found, ...found, key: key && { ...usual_key, ...key } })).toEqual(plan);
});

test("MayDestroy_EverySharedCase_GivesItsAnswer", () => {
  expect(destroying.map(mayDestroy)).toEqual(destroying.map((one: any) => one.mayDestroy));
});

test.each<any>(marks)("ReplacementTag_SharedText_IsReadAndWrittenAsReleased: $text", ({ text, mark }) => {
  expect(parseTag(text)).toEqual(mark ?? undefined);
  expect(mark ? contentTypeOf(mark) : text).toBe(text);
});

const [FORMER, OTHER] = ["0123456789abcdef0123456789abcdef", "f".repeat(32)];
const TAGGED = contentTypeOf({ former: FORMER, hasVault: true, wasMade: true });

function leftover(id: string, nodes: number, isNewer = false): LeftoverRecord {
  const record = { id, threshold: 3, generation: 1n, created: undefined, maxAttempts: 10, participants: [] };
  return { record, nodes: ["a", "b", "c", "d", "e"].slice(0, nodes), isHeld: true, isNewer };
}

test("ReplacementTag_WithOneCharacterChanged_IsRefusedOrWrittenTheSame", () => {
  for (let at = 0; at <= TAGGED.length; at++) {
    for (const [put, cut] of ["", " ", "\n", "A", "0", ";"].flatMap((put) => [[put, 0] as const, [put, 1] as const])) {
      const text = TAGGED.slice(0, at) + put + TAGGED.slice(at + cut);
      const mark = parseTag(text);
      expect(mark ? contentTypeOf(mark) : text).toBe(text);
    }
  }
});

test("ReplacementTag_WhoseFormerRecordTooFewNodesShow_IsFinished", () => {
  expect(isWalkUnfinished({ contentType: TAGGED, leftovers: [leftover(FORMER, 3)] })).toBe(true);
  expect(isWalkUnfinished({ contentType: TAGGED, leftovers: [leftover(FORMER, 2), leftover(OTHER, 5)] })).toBe(false);
});

test.each([
  ["AKeyAlone", TAGGED, [], true],
  ["AKeyWithANewerOneBesideIt", "", [leftover(OTHER, 5, true)], false],
  ["TheNewKeyOfAWalkWithoutAVault", TAGGED.replace("; vault=1", ""), [leftover(FORMER, 5)], true],
  ["TheNewKeyOfAWalkWhoseVaultIsGone", TAGGED, [leftover(FORMER, 5)], false],
])("BeginVault_Under%s_IsAllowedOrNot", (_, contentType, leftovers, isAllowed) => {
  expect(mayBeginVault({ contentType, leftovers })).toBe(isAllowed);
});
