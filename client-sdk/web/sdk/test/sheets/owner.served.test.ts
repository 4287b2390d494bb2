// Stage: web-sheets
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { randomBytes } from "../../src/base/bytes.js";
import { CustodianLogKeys } from "../../src/entries/custody.js";
import { makeRoot } from "../../src/entries/new-key.js";
import {
  beginSheet,
  deleteSheet,
  deleteSheets,
  listSheets,
  readSheetHistory,
  resumeSheet,
  stopSheet,
  tidySheets,
} from "../../src/entries/sheets.js";
import { VAULT } from "../harness/line.js";
import { ScriptedNotices } from "../harness/scripted-notices.js";
import { ALL, claimAndOpen, holderOf, SheetOwner, SHORT } from "../harness/sheet-owner.js";
import { PATIENT, realm } from "../harness/user.js";

const DAY_MS = 86_400_000;

async function begun(owner: SheetOwner) {
  const draft = await beginSheet({ ...owner, kind: "drawer" });
  return { draft, code: draft.code.format(), group: draft.code.format().slice(-4) };
}

const unknownCall = () => Promise.resolve(new Response(null, { headers: { "content-type": "application/grpc-web", "grpc-status": "12" } }));

test("Making_UntilTheLastGroupIsTyped_StoresNothing", async () => {
  const owner = await SheetOwner.withVault();
  // A new vault has stored its hybrid key in a slot.
  const slotsOfOpening = owner.line.sent("PutSlot").length;
  const { draft, code, group } = await begun(owner);

  await expect(draft.finish(group === "2222" ? "3333" : "2222")).rejects.toMatchObject({ problem: "wrongGroup" });
  await expect(holderOf({ code }).check()).rejects.toMatchObject({ problem: "unknown" });
  expect([owner.line.sent("Prepare"), owner.line.sent("PutSlot").slice(slotsOfOpening)]).toEqual([[], []]);
  expect(draft).toMatchObject({ number: 1, waitMs: 7 * DAY_MS, notTelling: ALL });

  const made = await draft.finish(` ${group.toLowerCase()} `);

  expect(made).toMatchObject({ number: 1, state: "idle", kind: "drawer", holdsKey: true, nodes: ALL });
  expect([await owner.sheets(), await owner.passes()]).toEqual([[made], ["test-set.sheet-1"]]);
});

test("Making_ThatFailsAtANodeAndThenAtTheVault_IsFinishedWithTheSameCode", async () => {
  const owner = await SheetOwner.withVault();
  const { draft, code, group } = await begun(owner);

  owner.line
    .cut(["node-1"], "Deposit")
    .on(["node-2"], "Deposit", async (_, send) => send().then(() => Promise.reject(new TypeError("lost"))));
  await expect(draft.finish(group)).rejects.toMatchObject({ problem: "notStored", missing: ["node-1", "node-2"] });
  owner.line.repair();
  owner.line.cut([VAULT], "PutSlot");
  await expect(draft.finish(group)).rejects.toMatchObject({ failure: "unavailable" });
  owner.line.repair();
  await draft.finish(group);
  await draft.finish(group);

  expect([await owner.sheets(), await owner.passes()]).toMatchObject([[{ nodes: ALL }], ["test-set.sheet-1"]]);
  expect((await holderOf({ code }, { login: owner.custodians }).open()).key).toEqual(owner.key);
});

test("Making_GivenUp_DeletesWhatWasStored", async () => {
  const owner = new SheetOwner();
  const { draft, code, group } = await begun(owner);
  owner.line.cut(["node-5"], "Deposit");
  await expect(draft.finish(group)).rejects.toMatchObject({ problem: "notStored" });
  owner.line.repair();

  expect(await draft.giveUp()).toMatchObject({ isComplete: true });

  await expect(holderOf({ code }).check()).rejects.toMatchObject({ problem: "deleted" });
  await expect(draft.finish(group)).rejects.toThrow("given up");
  expect(await owner.sheets()).toEqual([]);
  expect(await owner.print()).toMatchObject({ number: 1, nodes: ALL });
});

test("Making_WhoseNumberAnotherDeviceHasTaken_LeavesThatSheetAlone", async () => {
  const owner = new SheetOwner();
  const { draft, group } = await begun(owner);
  const other = await owner.print({ custodians: owner.custodians.forRestart(2) });

  await expect(draft.finish(group)).rejects.toMatchObject({ problem: "numberTaken" });
  await draft.giveUp();

  expect(await owner.sheets()).toMatchObject([{ id: other.id, nodes: ALL }]);
});

test("Making_WithAddresses_EndsOnlyWhenTheyAreSet", async () => {
  const [owner, mail] = [new SheetOwner(), new ScriptedNotices()];
  const servers = realm.set.nodes.map(({ address }) => mail.at(address));
  servers[0]!.state.mail = false;
  const custodians = owner.user.device({
    fetch: (url, request) => (/Notices|Addresses/.test(String(url)) ? mail.fetch : fetch)(url, request),
  });
  const draft = await beginSheet({ ...owner, custodians, kind: "trusted", addresses: { add: ["anna@mail.example"] } });
  const group = draft.code.format().slice(-4);
  expect([draft.notTelling, servers[1]!.present]).toEqual([["node-1"], []]);

  servers[4]!.isDown = true;
  await expect(draft.finish(group)).rejects.toMatchObject({ problem: "notStored", missing: ["node-5"] });
  servers[4]!.isDown = false;
  await draft.finish(group);

  expect(servers.slice(1).map(({ present }) => present)).toEqual(Array(4).fill(["anna@mail.example"]));
});

test("Making_WithABadKeyOrWaitOrNode_IsRefusedBeforePrinting", async () => {
  const owner = await SheetOwner.withVault();
  const alone = { vault: undefined, key: randomBytes(32) };

  await expect(owner.print(alone)).rejects.toMatchObject({ problem: "keyNotRandom" });
  await expect(owner.print({ ...alone, key: randomBytes(31), isKeyRandom: true })).rejects.toMatchObject({ problem: "keyNotRandom" });
  await expect(owner.print({ key: makeRoot("own") })).rejects.toMatchObject({ failure: "wrongRoot" });
  for (const waitMs of [0, 1500, 91 * DAY_MS, NaN]) {
    await expect(owner.print({ waitMs })).rejects.toThrow("waitMs should");
  }
  await expect(owner.print({ addresses: { add: ["no address"] } })).rejects.toMatchObject({ field: "add[0]" });
  owner.line.lie(["node-3"], "Sheets", (answer) => (answer.shortestWaitS = 86_400));
  await expect(owner.print({ waitMs: 60_000 })).rejects.toMatchObject({ problem: "waitTooShort", missing: ["node-3"] });
  owner.line.cut(["node-1"]);
  await expect(owner.print()).rejects.toMatchObject({ name: "TooFewNodesError", needed: 5, answered: 4 });
  owner.line.on(["node-2"], "Sheets", unknownCall);
  expect(await listSheets(owner.custodians)).toMatchObject({ silent: ["node-1", "node-2"], shortestWaitMs: DAY_MS });
  expect(owner.line.sent("Prepare")).toEqual([]);
});

test("Making_WithAKeyFileThatAnEditorHasChanged_KeepsTheSpellingThatOpensTheVault", async () => {
  const owner = await SheetOwner.withVault();
  const key = new TextEncoder().encode(new TextDecoder().decode(owner.key).replaceAll("\n", "\r\n"));

  const sheet = await owner.print({ key, kind: "drawer" });

  expect((await holderOf(sheet, { login: owner.custodians }).open()).key).toEqual(owner.key);
});

test("Claim_AtOneNodeAlone_ShowsWithTheLoginAloneAndOneCallANode", async () => {
  const owner = new SheetOwner();
  const sheet = await owner.print();
  owner.line.cut(ALL.slice(1), "Claim");
  await expect(holderOf(sheet, { fetch: owner.line.fetch }).claim()).rejects.toMatchObject({ name: "TooFewNodesError", answered: 1 });
  owner.line.calls.length = 0;

  const [shown] = (await listSheets(owner.custodians)).sheets;

  expect(shown).toMatchObject({ state: "waiting", holdsKey: undefined });
  expect(shown!.until!.getTime() - shown!.claimed!.getTime()).toBe(30 * DAY_MS);
  expect(owner.line.calls).toHaveLength(5);
});

test("Stop_WhileNodesAreDownOrLie_NamesThemUntilAllHaveStopped", async () => {
  const owner = new SheetOwner();
  const sheet = await owner.print();
  await holderOf(sheet).claim();
  owner.line.cut(["node-5"]).lie(["node-4"], "Stop", (answer) => (answer.state = 2));

  expect(await stopSheet(owner.custodians, sheet)).toMatchObject({ isComplete: false, missing: ["node-4", "node-5"] });
  expect(await owner.sheets()).toMatchObject([{ state: "waiting", disagreeing: ["node-5"], stoppedAt: ALL.slice(0, 4) }]);
  owner.line.repair();
  expect(await stopSheet(owner.custodians, sheet)).toMatchObject({ isComplete: true });
  expect(await owner.sheets()).toMatchObject([{ state: "stopped", disagreeing: [] }]);
  await expect(holderOf(sheet).claim()).rejects.toMatchObject({ problem: "stopped" });

  expect(await resumeSheet(owner.custodians, sheet)).toMatchObject({ isComplete: true });
  expect(await holderOf(sheet).check()).toMatchObject({ state: "idle" });
  await stopSheet(owner.custodians, sheet);
  expect(await resumeSheet(owner.custodians, sheet)).toMatchObject({ missing: ALL, retryAfterMs: expect.any(Number) });
});

test("List_WithAHeaderThatThisClientRefuses_StillShowsTheClaimsOfOtherSheets", async () => {
  const owner = await SheetOwner.withVault();
  const [, claimed] = [await owner.print(), await owner.print()];
  await holderOf(claimed).claim();
  owner.line.lie(ALL, "Sheets", ({ accounts }) => (accounts[0].records[0].header = Uint8Array.of(8, 2)));

  expect(await tidySheets(owner)).toMatchObject({ sheets: [{ number: 2, state: "waiting" }], silent: [], freeNumber: 3 });
  expect(await owner.passes()).toHaveLength(2);
});

test("Sheet_OfAnotherKey_IsShownAsSuchAndIsNeitherStoppedNorDeleted", async () => {
  const owner = await SheetOwner.withVault();
  const former = await owner.print({ vault: undefined, key: randomBytes(32), isKeyRandom: true });
  await owner.print();

  await expect(deleteSheet(owner, former)).rejects.toMatchObject({ problem: "otherKey" });
  expect(await deleteSheets(owner)).toMatchObject({ isComplete: true, left: [] });

  expect((await tidySheets(owner)).sheets).toMatchObject([{ id: former.id, state: "idle", holdsKey: false }]);
  expect(await owner.passes()).toEqual([]);
});

test("Delete_WhileANodeIsDown_NamesItAndKeepsTheOpeningInTheList", async () => {
  const owner = await SheetOwner.withVault();
  const sheet = await owner.print({ kind: "drawer" });
  await holderOf(sheet, { login: owner.custodians }).open();
  owner.line.cut(["node-2"]);

  expect(await deleteSheets(owner)).toMatchObject({ isComplete: false, missing: ["node-2"], left: [{ id: sheet.id }] });
  expect(await owner.passes()).toEqual([]);
  expect(await owner.sheets()).toMatchObject([{ nodes: ["node-2"], canBeHeld: false }]);
  owner.line.repair();
  expect(await deleteSheet(owner, sheet)).toMatchObject({ isComplete: true });

  expect(await owner.sheets()).toMatchObject([{ state: "deleted", holdsKey: true, evaluatedByLogin: expect.any(Date) }]);
});

test("Tidying_OnTheWordOfAThresholdAndOutsideAWalk_MakesThePassesMatch", async () => {
  const owner = await SheetOwner.withVault();
  const [stopped] = [await owner.print(), await owner.print({ vault: undefined })];
  await stopSheet(owner.custodians, stopped);

  await tidySheets({ ...owner, isWalking: true });
  owner.line.cut(ALL.slice(2));
  await tidySheets(owner);
  owner.line.repair();
  owner.line.cut([VAULT]);
  expect(await tidySheets(owner)).toMatchObject({
    sheets: [{ holdsKey: true }, { holdsKey: true }],
    vaultError: { failure: "unavailable" },
  });
  owner.line.repair();
  expect(await owner.passes()).toEqual(["test-set.sheet-1"]);

  await tidySheets(owner);
  owner.line.lie(ALL.slice(3), "Sheets", (answer) => (answer.accounts = []));
  await tidySheets(owner);
  expect(await owner.passes()).toEqual(["test-set.sheet-2"]);

  await resumeSheet(owner.custodians, stopped);
  await owner.vault.changeRoot(makeRoot("custodians"));
  await tidySheets(owner);
  expect(await owner.passes()).toEqual(["test-set.sheet-2"]);
  await expect(owner.print()).rejects.toMatchObject({ failure: "rootIsChanging" });
});

test("Tidying_ThatCannotAddAPass_NamesTheSheetAndTheCause", async () => {
  const owner = await SheetOwner.withVault();
  const [, { id }] = [await owner.print(), await owner.print({ vault: undefined })];

  expect(await tidySheets({ ...owner, isWalking: true })).toMatchObject({ withoutPass: [id], vaultError: undefined });
  owner.line.cut([VAULT], "PutSlot");
  expect(await tidySheets(owner)).toMatchObject({ withoutPass: [id], vaultError: { failure: "unavailable" } });
  owner.line.repair();
  expect(await tidySheets(owner)).toMatchObject({ withoutPass: [], vaultError: undefined });
});

test("Sheet_WithALabel_ShowsItOnlyToItsKeyAndOpensAsEver", async () => {
  const owner = new SheetOwner();
  await expect(owner.print({ label: "x".repeat(49) })).rejects.toThrow(/^label should/);

  const sheet = await owner.print({ kind: "drawer", label: " For\nErik " });

  expect([sheet.label, (await owner.sheets())[0]!.label]).toEqual(["For Erik", "For Erik"]);
  expect((await listSheets(owner.custodians, { key: randomBytes(32) })).sheets).toMatchObject([{ label: undefined }]);
  expect((await holderOf(sheet, { login: owner.custodians }).open()).key).toEqual(owner.key);
});

test("SheetHistory_OfTwoSheetsUnderOneNumber_HasEachEventOnceAndLeavesALiarOut", async () => {
  const owner = new SheetOwner();
  expect(await readSheetHistory(owner.custodians)).toMatchObject({ events: [], signedBy: [] });
  const first = await owner.print(SHORT);
  await claimAndOpen(holderOf(first));
  await stopSheet(owner.custodians, first);
  await deleteSheet(owner, first);
  const second = await owner.print();
  const isAtAll = async () => (await readSheetHistory(owner.custodians)).events.find(({ id }) => id === second.id)?.nodes.length;
  await expect.poll(isAtAll, { timeout: PATIENT.patienceMs, interval: 250 }).toBe(ALL.length);
  owner.line.lie(["node-1"], "History", ({ entries }) => entries.splice(1, 1));
  const logKeys = CustodianLogKeys.parse(await readFile(join(realm.folder, "log-keys.json"), "utf8"));

  const { events, nodes, signedBy } = await readSheetHistory(owner.user.device({ fetch: owner.line.fetch, logKeys }));

  const kindsOf = (sheet: { id: string }) => events.flatMap(({ id, kind }) => (id === sheet.id ? kind : [])).sort();
  expect([kindsOf(first), kindsOf(second)]).toEqual([["claimed", "deleted", "made", "openedByToken", "stopped"], ["made"]]);
  expect([nodes.get("node-1")?.condition, events[0]!.nodes.toSorted(), signedBy]).toEqual(["faulty", ALL.slice(1), ALL.slice(1)]);
});

test("Tidying_OfASheetThatADeviceLeftAtTwoNodes_DeletesItAfterAQuarterOfAnHour", async () => {
  const owner = new SheetOwner();
  owner.line.cut(ALL.slice(2), "Deposit");
  await expect(owner.print()).rejects.toMatchObject({ problem: "notStored" });
  owner.line.repair();
  expect((await tidySheets(owner)).sheets).toMatchObject([{ canBeHeld: false }]);

  const clock = vi.spyOn(Date, "now").mockReturnValue(Date.now() + 16 * 60_000);
  const { sheets } = await tidySheets(owner).finally(() => clock.mockRestore());

  expect(sheets).toEqual([]);
});
