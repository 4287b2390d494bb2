// Stage: web-rest
/** What a person sees of the operator's commands. */
import { expect, test } from "vitest";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { APP } from "../../sdk/test/harness/servers.js";
import { useApp } from "./harness/app.js";
import { ownVault } from "./harness/own-vault.js";
import { choose, file } from "./harness/items.js";

const app = useApp();

test("Operator_SuspendsResumesAndErases_TheAppSaysSo_AndThePersonBeginsAgain", async () => {
  const { account } = await ownVault(app, "operated", [APP]);
  delete app.settings.log_keys;
  const [person, tab] = [new Person(), await app.newDevice()];
  await tab.visit();
  await tab.signIn(person);
  await tab.chooseSecret(SECRET, "Create my vault");
  await choose(tab, "Add files", file("notes.txt", "some notes"));
  await tab.sees("The file is stored");

  await account(person, "suspend");
  await tab.press("Lock");
  await tab.trySecret(SECRET);
  await tab.sees("The operator has suspended your vault");
  await tab.inspect("suspended");
  await account(person, "resume");
  await tab.press("Try again");
  await tab.sees("notes.txt");

  await account(person, "show");
  await account(person, "destroy", "--yes");
  await tab.press("Lock");
  await tab.trySecret(SECRET);
  await tab.sees("Your vault was deleted");
  await tab.press("Begin an empty vault");
  await tab.page.getByRole("dialog").getByRole("button", { name: "Begin an empty vault" }).click();
  await tab.seesHeading("My items");

  await tab.press("Activity");
  // A history ends with the vault's newest checkpoint.
  while ((await tab.page.getByText("The operator erased your vault").count()) === 0) {
    await tab.press("Refresh");
    await tab.sees("Your key was stored under a secret");
  }
  expect(await tab.page.getByText(/^The operator /).count()).toBe(4);
  await tab.inspect("activity-of-operator");
});

test("ClosingDate_WestOfGreenwich_ShowsThatDayBeforeAndAfterUnlocking_AndLeadsToTheDownload", async () => {
  app.settings.closing_date = "2040-12-31";
  const notice = "Acme Vault closes on 31 December 2040";
  const tab = await app.newDevice({ timezoneId: "America/Los_Angeles" });

  await tab.visit();
  await tab.sees(notice);
  await tab.inspect("closing-sign-in");
  await tab.signIn(new Person());
  await tab.seesHeading("Choose your secret");
  await tab.sees(notice);
  await tab.chooseSecret(SECRET, "Create my vault");
  await tab.seesHeading("My items");
  await tab.sees(notice);
  await tab.inspect("closing-vault");
  await tab.press("Download everything");
  await tab.control("Save the documents").waitFor();
  await tab.press("Lock");
  await tab.seesHeading("Unlock your vault");
  await tab.sees(notice);
});
