import { fromBinary, toBinary } from "@bufbuild/protobuf";
import { expect, test } from "vitest";
import { makeHeader } from "../../src/cryptography/header.js";
import { SheetsResponseSchema } from "../../src/generated/custodian/v1/messages_pb.js";
import { absenceOf, heldSheet, standingOf, toClaim, wouldAnswer } from "../../src/sheets/holder-view.js";
import { readSheets, type SheetHeader } from "../../src/sheets/node-sheets.js";
import { freeNumber, ownSheets } from "../../src/sheets/owner-view.js";
import { marginOf, nodesIn, shownIn } from "../../src/sheets/shown-sheets.js";
import { deservesPass, isVoid, missingPasses, passOf, unfinishedSheets, withoutPass } from "../../src/sheets/tidy-rule.js";
import { whoOpened } from "../../src/sheets/uses.js";
import { Draws } from "../harness/draws.js";
import { readJson } from "../harness/repository.js";
import { headerOf, holderAnswers, keyOf, OWNER, ownerAnswers, setOf, sheetsResponseOf } from "./made-up.js";

const rules = readJson("docs/spec/vectors/sheet-rules-v1.json");
const passes = readJson("docs/spec/vectors/sheet-passes-v1.json");
const headers: Record<string, SheetHeader> = Object.fromEntries(Object.entries(rules.sheets).map(([name, one]) => [name, headerOf(one)]));
const KEY = keyOf("own");

const msOf = (date: Date | undefined) => date?.getTime() ?? null;

test.each<any>(rules.owner)("Owner_SharedScenario_SeesItsSheets: $name", ({ set = rules.usual_set, shown, expect: expected }) => {
  const answers = ownerAnswers(setOf(set), shown, headers);
  const unfinished = unfinishedSheets(answers, KEY, rules.now).map(({ reports }) => nodesIn(reports).join());

  const listed = ownSheets(answers, KEY).map((sheet) => {
    const live = shownIn(answers).find(({ header, reports }) => header.id === sheet.id && nodesIn(reports).join() === sheet.nodes.join());
    return {
      ...{ id: sheet.id, number: sheet.number, state: sheet.state, at: sheet.nodes.join(""), holds_key: sheet.holdsKey },
      ...{
        claimed: msOf(sheet.claimed),
        until: msOf(sheet.until),
        by_token: msOf(sheet.evaluatedByToken),
        by_login: msOf(sheet.evaluatedByLogin),
      },
      ...{ missing: live?.lacking.join("") ?? "", silent: live?.silent.join("") ?? "", disagree: sheet.disagreeing.length > 0 },
      ...{ cannot_be_held: !!live && !sheet.canBeHeld, should_be_replaced: sheet.shouldBeReplaced },
      ...{ margin: sheet.margin ?? null, stopped_in_effect: sheet.isStoppedInEffect, successor: sheet.successor ?? null },
      ...{ deserves_pass: !!live && deservesPass(live, answers, KEY), unfinished: unfinished.includes(sheet.nodes.join()) },
    };
  });

  expect({ sheets: listed, free_number: freeNumber(answers) ?? null, voids_pass: isVoid(passOf(headers.S!), answers) }).toEqual({
    ...expected,
    sheets: expected.sheets.map(({ sheet, ...fields }: any) => {
      return { ...rules.usual_listed, id: headers[sheet]!.id, number: rules.sheets[sheet].number, ...fields };
    }),
  });
});

test.each([
  ["is open for the same claim", { state: "open", claimed: 11 }, false],
  ["waits again", { state: "waiting", claimed: 90 }, true],
  ["is open for a later claim", { state: "open", claimed: 90 }, true],
])("Owner_OneNodeIsOpenAndWasUsed_SeesWhetherAnotherHasAnUnusedClaim: it %s", (_, other, hasUnusedClaim) => {
  const used = { sheet: "S", state: "open", claimed: 10, until: 500, by_token: 50 };
  const answers = ownerAnswers(setOf(rules.usual_set), { a: [used], b: [{ sheet: "S", until: 500, ...other }] }, headers);

  expect(ownSheets(answers, KEY)).toMatchObject([{ state: "open", hasUnusedClaim }]);
});

test.each([
  ["only the holder's opening", { own: 51 }, false, "holder"],
  ["an earlier opening", { own: 51, thief: 20 }, false, "anybody"],
  ["another opening at the same time", { thief: 50, own: 50 }, false, "anybody"],
  ["older entries that did not come", { own: 51 }, true, "anybody"],
  ["no entry for the last opening yet", { own: 49 }, false, "unlogged"],
  ["no opening", {}, false, "unlogged"],
])("WhoOpened_ByOneNodesLog_NamesTheHolderOnlyWithoutDoubt: it has %s", (_, times, isCutOff, who) => {
  for (const [way, event, report] of [
    ["token", "evaluatedByToken", { byTokenMs: 50, byLoginMs: 0 }],
    ["login", "evaluatedByLogin", { byTokenMs: 0, byLoginMs: 50 }],
  ] as const) {
    const entries = Object.entries(times).map(([blinded, ms]) => ({ event, record: headers.S!.id, blinded, ms }));

    expect(whoOpened({ header: headers.S, ...report } as any, { entries, isCutOff } as any, new Set(["own"]), way), way).toBe(who);
  }
});

test.each<any>(rules.without_pass)("WithoutPass_SharedScenario_NamesTheseSheets: $name", (scenario) => {
  const answers = ownerAnswers(setOf(scenario.set ?? rules.usual_set), scenario.shown, headers);
  const held = scenario.passes.map((name: string) => passOf(headers[name]!));

  expect(withoutPass(answers, KEY, held)).toEqual(scenario.expect.map((name: string) => headers[name]!.id));
});

test.each<any>(rules.deleted_in_effect)("DeletedInEffect_SharedScenario_NamesTheseSheets: $name", (scenario) => {
  const sheets = ownSheets(ownerAnswers(setOf(scenario.set ?? rules.usual_set), scenario.shown, headers));

  expect(sheets.map(({ state }) => state)).toEqual(["waiting"]);
  expect(sheets.filter(({ isDeletedInEffect }) => isDeletedInEffect).map(({ id }) => id)).toEqual(
    scenario.expect.map((name: string) => headers[name]!.id),
  );
});

test.each<any>(rules.holder)("Holder_SharedScenario_SeesItsState: $name", ({ set = rules.usual_set, shown, login, expect: expected }) => {
  const answers = holderAnswers(setOf(set), shown, headers);

  const sheet = heldSheet(answers);

  if (!sheet) {
    expect({ absent: absenceOf(answers).replace(/[A-Z]/g, (capital) => `_${capital.toLowerCase()}`) }).toEqual(expected);
    return;
  }
  const [{ state, untilMs }, willing] = [standingOf(sheet), wouldAnswer(sheet, login === "owner")];
  const evaluates = willing.length >= sheet.header.threshold ? willing.join("") : "";
  expect({ state, until: untilMs, claims: toClaim(sheet).join(""), evaluates, margin: marginOf(sheet) }).toEqual(expected);
});

test.each<any>(passes.scenarios)("Passes_SharedScenario_AreAddedAndRemovedSo: $name", ({ shown, holds_key, pass, expect: expected }) => {
  const nodes = "abcdefgh".slice(0, passes.nodes);
  const S = headerOf({ ...rules.sheets.S, participants: nodes, threshold: passes.threshold, key: holds_key ? "own" : "other" });
  const reportsOf = (state: string) => [{ sheet: "S", state }];
  const reports: any = {
    i: reportsOf("idle"),
    w: reportsOf("waiting"),
    s: reportsOf("stopped"),
    d: reportsOf("deleted"),
    ".": [],
    "?": null,
  };
  const asked = [...nodes].flatMap((node, at) => ("gu".includes(shown[at]) ? [] : [[node, reports[shown[at]]]]));
  const set = setOf({ ...passes, nodes: asked.map(([node]) => node), retired: "", gone: [...nodes].filter((_, at) => shown[at] === "g") });
  const answers = ownerAnswers(set, Object.fromEntries(asked), { S });
  const own = passOf(S);
  const held = { own: [own], other_key: [{ ...own, key: "other" }], other_set: [{ ...own, set: "other.sheet-1" }] }[pass as string] ?? [];

  expect({ add: missingPasses(answers, KEY, held).length > 0, remove: held.some((one) => isVoid(one, answers)) }).toEqual(expected);
});

test.each([
  ["sheet", { setId: "set" }, {}],
  ["sheet", { setId: "set.again-1" }, {}],
  ["sheet.claim_public_key", {}, { claimPublicKey: new Uint8Array(33) }],
  ["sheet.pass_public_key", {}, { passPublicKey: new Uint8Array() }],
  ["sheet.wait_s", {}, { waitS: 0 }],
  ["sheet.wait_s", {}, { waitS: 90 * 86_400 + 1 }],
  ["sheet.kind", {}, { kind: 3 }],
])("Header_WithAWrongSheet_IsRefusedForThatField: %s", (field, fields, terms) => {
  const header = headers.S!;

  expect(() => makeHeader({ ...header, ...fields, sheet: { ...header.sheet, ...terms } })).toThrow(
    expect.objectContaining({ field: `header.${field}` }),
  );
});

test("Answer_Mutated_IsFaultyOrGivesAListWithValidDates", () => {
  const [draws, set] = [new Draws("sheets"), setOf(rules.usual_set)];
  const reports = [
    { sheet: "S", state: "waiting", claimed: 10, until: 2 ** 62 },
    { sheet: "second", state: "deleted", by_token: 5 },
  ];
  const bytes = toBinary(SheetsResponseSchema, sheetsResponseOf("a", reports, headers));
  const ends = new Set<string>();
  for (let round = 0; round < 300; round++) {
    let answer;
    try {
      answer = fromBinary(SheetsResponseSchema, draws.mutate(bytes));
    } catch {
      continue;
    }

    const read = readSheets(answer, "a", set, OWNER);

    const sheets = "condition" in read ? undefined : ownSheets({ set, nodes: [read] });
    ends.add(sheets ? `${sheets.length} sheets` : "faulty");
    expect(sheets?.flatMap(Object.values).filter((value) => value instanceof Date && Number.isNaN(value.getTime())) ?? []).toEqual([]);
  }
  expect([...ends]).toEqual(expect.arrayContaining(["faulty", "1 sheets", "2 sheets"]));
});
