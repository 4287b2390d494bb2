// Stage: web-sheets
import { expect, test } from "vitest";
import { makeRoot } from "../../src/entries/new-key.js";
import { listSheets, type OwnSheet } from "../../src/entries/sheets.js";
import { Owner } from "../harness/owner.js";
import { holderOf, printSheet } from "../harness/sheet-owner.js";
import { Walker } from "../harness/walker.js";

async function withSheets(holder: "custodians" | "own") {
  const owner = await Owner.at(holder);
  const [custodians, vault] = [await owner.person.custody(), await owner.open()];
  const own = await printSheet({ custodians, vault, key: owner.root });
  return { owner, vault, own, other: await printSheet({ custodians, key: makeRoot("own") }) };
}

test("Walk_WithSheetsOfTheFormerKey_SaysSoFirstAndDeletesThemBeforeTheVaultChanges", async () => {
  const { owner, vault, own, other } = await withSheets("custodians");
  const declining = new Walker(owner);
  let named: readonly OwnSheet[] = [];

  await expect(declining.walk({}, { deleteSheets: (sheets) => ((named = sheets), false) })).rejects.toMatchObject({ obstacle: "declined" });
  expect([named.map(({ id }) => id), declining.asked]).toEqual([[own.id], ["present secret"]]);
  expect(await holderOf(own).check()).toMatchObject({ state: "idle" });

  const stop = new Error("the device has died");
  const onStep = (at: number, steps: readonly string[]) => {
    if (steps[at] === "addRoot") {
      throw stop;
    }
  };
  await expect(new Walker(owner).walk({ onStep })).rejects.toBe(stop);

  await expect(holderOf(own).check()).rejects.toMatchObject({ problem: "deleted" });
  expect((await listSheets(await owner.person.custody())).sheets).toMatchObject([{ id: other.id, state: "idle" }]);
  expect([await vault.passes.list(), await vault.passes.isSettled()]).toEqual([[], true]);
});

test("Walk_WhileANodeDoesNotDeleteASheet_GoesOnAndNamesWhatIsLeft", async () => {
  const { owner, own } = await withSheets("own");
  const walker = new Walker(owner);
  walker.line.cut(["node-4"], "Delete");
  const left: unknown[] = [];

  const root = await walker.walk({ onSheetsLeft: (...told) => left.push(...told) });

  expect(left).toMatchObject([[{ id: own.id }], ["node-4"]]);
  await owner.expectReplacedBy(root);
});
