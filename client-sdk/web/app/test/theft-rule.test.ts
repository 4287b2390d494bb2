import { expect, test } from "vitest";
import type { LeftoverRecord } from "../../sdk/src/custody/index.js";
import { planOf, type TheftFindings } from "../src/engine/new-key/theft-rule.js";
import { contentTypeOf, mayBeginVault, parseMark, unfinishedMark } from "../src/engine/theft-mark.js";

const FORMER = "0123456789abcdef0123456789abcdef";
const OTHER = "f".repeat(32);
const START = `application/octet-stream; replaces=${FORMER}`;
const MARK = { former: FORMER, hasVault: true, wasMade: true };
const WHOLE = "withdraw addRoot deposit recover settle replaceKeys retire";

function leftover(id: string, nodes: number, isNewer = false): LeftoverRecord {
  const record = { id, threshold: 3, generation: 1n, created: undefined, maxAttempts: 10, participants: [] };
  return { record, nodes: ["a", "b", "c", "d", "e"].slice(0, nodes), isHeld: true, isNewer };
}

test.each<[string, Partial<TheftFindings>, steps: string, mustKeepFormer: boolean, destroysUnseen: boolean]>([
  ["NothingBegun", {}, WHOLE, false, false],
  ["AKeyFromElsewhere", { isMadeByApp: false }, WHOLE, true, false],
  ["TheNewRootWasLost", { hasTwoRoots: true }, `settleOnPresent ${WHOLE}`, false, false],
  ["TheFormerSecretAfterTheDeposit", { hasTwoRoots: true, others: [OTHER] }, `settleOnPresent ${WHOLE}`, false, true],
  ["AMarkThatIsNotBelieved", { others: [FORMER] }, WHOLE, false, true],
  ["BeforeTheSettling", { believed: MARK, hasTwoRoots: true, others: [FORMER] }, "settle replaceKeys retire", false, false],
  ["AfterTheSettling", { believed: MARK, others: [FORMER] }, "settle replaceKeys retire", false, false],
  ["TheNewKeyIsFromElsewhere", { believed: MARK, isMadeByApp: false, others: [FORMER] }, "settle replaceKeys retire", false, false],
  ["TheStolenKeyWasBrought", { believed: { ...MARK, wasMade: false }, others: [FORMER] }, "settle replaceKeys retire", true, false],
  ["TheStolenKeyOpenedNoVault", { believed: { ...MARK, hasVault: false }, others: [FORMER] }, "settle replaceKeys retire", true, false],
  ["AThirdRecord", { believed: MARK, others: [FORMER, OTHER] }, "settle replaceKeys retire", false, true],
])("Plan_%s_HasTheseStepsAndQuestions", (_, found, steps, mustKeepFormer, destroysUnseen) => {
  const plan = planOf({ believed: undefined, hasTwoRoots: false, isMadeByApp: true, others: [], ...found });
  expect(plan).toEqual({ steps: steps.split(" "), mustKeepFormer, destroysUnseen });
});

test.each([
  [START, false, false],
  [`${START}; vault=1`, true, false],
  [`${START}; made=1`, false, true],
  [`${START}; vault=1; made=1`, true, true],
])("Mark_%s_IsWrittenAndRead", (text, hasVault, wasMade) => {
  expect(parseMark(text)).toEqual({ former: FORMER, hasVault, wasMade });
  expect(contentTypeOf({ former: FORMER, hasVault, wasMade })).toBe(text);
});

test("Mark_WithOneCharacterChanged_IsRefusedOrWrittenTheSame", () => {
  const whole = contentTypeOf(MARK);
  for (let at = 0; at <= whole.length; at++) {
    for (const [put, cut] of ["", " ", "\n", "A", "0", ";"].flatMap((put) => [[put, 0] as const, [put, 1] as const])) {
      const text = whole.slice(0, at) + put + whole.slice(at + cut);
      const mark = parseMark(text);
      expect(mark ? contentTypeOf(mark) : text).toBe(text);
    }
  }
  expect(parseMark(START.replace("abcdef", "ABCDEF"))).toBeUndefined();
});

test("Mark_WhoseFormerRecordTooFewNodesShow_IsFinished", () => {
  expect(unfinishedMark(contentTypeOf(MARK), [leftover(FORMER, 3)])).toEqual(MARK);
  expect(unfinishedMark(contentTypeOf(MARK), [leftover(FORMER, 2), leftover(OTHER, 5)])).toBeUndefined();
});

test.each([
  ["AKeyAlone", contentTypeOf(MARK), [], true],
  ["AKeyWithANewerOneBesideIt", "", [leftover(OTHER, 5, true)], false],
  ["TheNewKeyOfAWalkWithoutAVault", START, [leftover(FORMER, 5)], true],
  ["TheNewKeyOfAWalkWhoseVaultIsGone", contentTypeOf(MARK), [leftover(FORMER, 5)], false],
])("BeginVault_Under%s_IsAllowedOrNot", (_, contentType, leftovers, isAllowed) => {
  expect(mayBeginVault({ contentType, leftovers })).toBe(isAllowed);
});
