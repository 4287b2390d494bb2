// Stage: web-sheets
/** A node that has missed the deletion of a sheet causes no warning, and gets its Delete later, when the device no longer has the key. */
import { expect, test } from "vitest";
import { makeRoot } from "../../src/entries/account.js";
import { listSheets } from "../../src/entries/sheets.js";
import { Player } from "../account/player.js";
import { ALL, holderOf, printSheet } from "../harness/sheet-owner.js";

async function withClaimedSheet() {
  const player = new Player();
  await player.newDevice();
  const { account, line, user } = player;
  const unlocked = await account.createWithKey(makeRoot("own"));
  const sheet = await printSheet({ custodians: user.device(), vault: unlocked.vault, key: unlocked.key });
  await holderOf(sheet).claim();
  await unlocked.idle();
  const keepers = async () => (await listSheets(user.device())).sheets.flatMap(({ nodes }) => nodes);
  return { account, line, unlocked, sheet, keepers };
}

test("DeleteEverything_ANodeMissesASheet_WarnsOfNothingInTheNextVaultAndDeletesTheRest", async () => {
  const { account, line, unlocked, keepers } = await withClaimedSheet();
  line.cut(["node-5"]);
  expect(await unlocked.deleteEverything()).toMatchObject({ missing: ["node-5"] });

  line.repair();
  line.cut(["node-5"], "Delete");
  const next = await account.createWithKey(makeRoot("own"));
  await next.idle();
  expect((await next.attention()).filter(({ sheet }) => sheet)).toEqual([]);
  expect(await keepers()).toEqual(["node-5"]);

  line.repair();
  expect(await next.sheets.list()).toMatchObject({ sheets: [], freeNumber: 1 });
  line.calls.length = 0;
  await next.sheets.list();
  expect([line.sent("Delete"), line.sent("Sheets")]).toEqual([[], ALL]);
});

test("DeleteSheet_ANodeIsDownUntilTheKeyIsGone_IsStillFinished", async () => {
  const { account, line, unlocked, sheet, keepers } = await withClaimedSheet();
  line.cut(["node-5"]);
  expect(await unlocked.sheets.delete(sheet)).toMatchObject({ isComplete: false, isInEffect: true });
  await unlocked.deleteEverything();

  line.repair();
  await (await account.createWithKey(makeRoot("own"))).idle();

  expect(await keepers()).toEqual([]);
});

test("DeleteSheet_FailsAndThePersonKeepsTheSheet_IsNotFinishedUnasked", async () => {
  const { line, unlocked, sheet, keepers } = await withClaimedSheet();
  line.cut(ALL, "Delete");
  expect(await unlocked.sheets.delete(sheet)).toMatchObject({ isInEffect: false });

  line.repair();
  await unlocked.sheets.list();

  expect(await keepers()).toEqual(ALL);
  expect(await unlocked.attention()).toContainEqual(expect.objectContaining({ kind: "claim" }));
});
