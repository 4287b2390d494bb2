import { expect, onTestFinished, test, vi } from "vitest";
import { stopSheet, tidySheets } from "../../src/entries/sheets.js";
import { Line } from "../harness/line.js";
import { ALL, claimAndOpen, holderOf, openVaultBy, SheetOwner, SHORT } from "../harness/sheet-owner.js";

test("Sheets_OneStoppedAndOneClaimedWithTwoNodesDown_LetOnlyTheSecondHolderRead", async () => {
  const anna = await SheetOwner.withVault();
  const passport = await anna.vault.put("P1234567", { name: "Passport" });
  const [stolen, brothers] = [await anna.print(), await anna.print(SHORT)];

  expect(await holderOf(stolen).claim()).toMatchObject({ state: "waiting", canOpen: false });
  expect(await anna.sheets()).toMatchObject([{ state: "waiting" }, { state: "idle" }]);
  expect(await stopSheet(anna.custodians, stolen)).toMatchObject({ isComplete: true });
  await tidySheets(anna);
  await expect(holderOf(stolen).open()).rejects.toMatchObject({ problem: "stopped" });

  const opened = await claimAndOpen(holderOf(brothers, { fetch: new Line().cut(ALL.slice(3)).fetch }));
  const vault = await openVaultBy(opened);
  opened.dispose();

  expect(opened).toMatchObject({ number: 2, subject: anna.user.subject, isOwn: false });
  expect(await (await vault.get(passport.id)).data.text()).toBe("P1234567");
  expect(await anna.passes()).toEqual(["test-set.sheet-2"]);
  expect(await anna.sheets()).toMatchObject([
    { state: "stopped", evaluatedByToken: undefined },
    { state: "open", evaluatedByToken: expect.any(Date), evaluatedByLogin: undefined },
  ]);
});

/** Makes and opens a sheet, and then sets this device's clock ahead. */
async function sheetWithClockAhead(minutes: number) {
  const anna = await SheetOwner.withVault();
  const sheet = await anna.print({ kind: "drawer" });
  const opened = await holderOf(sheet, { login: anna.custodians }).open();
  const { now } = Date;
  const clock = vi.spyOn(Date, "now").mockImplementation(() => now() + minutes * 60_000);
  onTestFinished(() => clock.mockRestore());
  return { holder: holderOf(sheet), opened };
}

test.each([5, -4])("Holder_WhoseClockIsOffByMinutes_ReachesTheNodesAndTheVault: %i", async (minutes) => {
  const { holder, opened } = await sheetWithClockAhead(minutes);

  expect.soft(await holder.check().catch(String)).toMatchObject({ state: "idle" });
  expect((await openVaultBy(opened)).list()).toEqual([]);
});

test.each([
  [20, /this device's clock is 2\d minutes ahead/],
  [-20, /this device's clock is (19|20) minutes behind/],
])("Holder_WhoseClockIsFarOff_IsToldByHowMuch: %i", async (minutes, words) => {
  const { holder, opened } = await sheetWithClockAhead(minutes);

  await expect(holder.check()).rejects.toThrow(words);
  await expect(openVaultBy(opened)).rejects.toThrow(words);
});
