import { expect, test } from "vitest";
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
