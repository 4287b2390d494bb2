// Stage: web-sheets
/** While custodians are down, the app warns only of what may have happened. And each way into the vault leads to a new secret. */
import { expect, test } from "vitest";
import { canChangeForgottenSecret } from "../../sdk/src/entries/new-key.js";
import { listSheets } from "../../sdk/src/entries/sheets.js";
import { NEW_SECRET, Owner } from "../../sdk/test/harness/owner.js";
import { type Person, SECRET } from "../../sdk/test/harness/person.js";
import { holderOf, printSheet } from "../../sdk/test/harness/sheet-owner.js";
import { realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { choose, eventually } from "./harness/items.js";
import { ALL_LEVELS, keyFile } from "./harness/levels.js";
import { NAMED_CUSTODIANS, withPasskey } from "./harness/passkey-owner.js";
import type { Tab } from "./harness/tab.js";
import { typeSecret } from "./harness/theft.js";

const app = useApp({ ...NAMED_CUSTODIANS, ...ALL_LEVELS });

async function cutCustodians({ page }: Tab, count: number): Promise<void> {
  for (const { address } of realm.set.nodes.slice(-count)) {
    await page.context().route(`${address}/**`, (route) => route.abort());
  }
}

async function untilOwnerKeyIsKept(person: Person, root: Uint8Array): Promise<void> {
  const servers = { custodians: await person.custody(), vault: await person.vaultOptions() };
  await eventually(() => canChangeForgottenSecret({ ...servers, root })).toBe(true);
}

test("Theft_ACustodianMissesTheDeletionOfAClaimedSheet_RaisesNoAlarmAndIsFinishedAtTheNextUnlock", async () => {
  const owner = await Owner.at("custodians");
  const { person, root } = owner;
  const keepers = async () => (await listSheets(await person.custody())).sheets.flatMap(({ nodes }) => nodes);
  await holderOf(await printSheet({ custodians: await person.custody(), vault: await owner.open(), key: root })).claim();
  const tab = await (await app.newDevice()).enter(person, "#/protection/stolen");
  await cutCustodians(tab, 1);
  await typeSecret(tab, SECRET);
  await tab.press("Delete them and go on");
  await tab.chooseSecret(NEW_SECRET, "Replace my key");
  await tab.sees("Not every custodian has deleted these sheets: 1");
  await tab.seesHeading("The stolen key no longer works");
  await tab.inspect("stolen-done-sheet-left");
  person.signInAgain();

  const other = await (await app.newDevice()).enter(person, "#/protection/sheets", NEW_SECRET);
  await other.control("Make a recovery sheet").waitFor();
  expect(await other.page.getByText(/sheet 1/i).allInnerTexts()).toEqual([]);
  await other.visit("#/protection");
  expect(await other.control(/^Recovery sheets/).innerText()).not.toContain("Needs your attention");
  expect(await keepers()).toEqual(["node-5"]);

  await tab.page.context().unrouteAll();
  await tab.page.reload();
  await tab.unlock(NEW_SECRET);
  await eventually(keepers).toEqual([]);
});

test("ChangeSecret_WithTwoCustodiansDown_SaysSoFirstAndLeavesNoDoubtAboutTheSecret", async () => {
  const { person } = await Owner.at("custodians");
  const tab = await (await app.newDevice()).enter(person);
  await cutCustodians(tab, 2);

  await tab.openTopic("Change the secret");
  await tab.sees("This needs more of them than unlocking does");
  await tab.inspect("change-secret-too-few");
  await tab.trySecret(SECRET, "Continue");
  await tab.chooseSecret(NEW_SECRET, "Change my secret");

  await tab.sees("Your new secret was not stored");
  expect(await tab.page.getByText(/Keep both secrets|Check your connection/).allInnerTexts()).toEqual([]);
  await tab.inspect("change-secret-not-begun");

  await tab.page.context().unrouteAll();
  await tab.page.context().route("**/Deposit", (route) => route.fetch().then(() => route.abort()));
  await tab.press("Change my secret");
  await tab.sees("Keep both secrets for now");
  expect(await tab.page.getByText("Your new secret was not stored").count()).toBe(0);
});

test("DeleteEverything_WithACustodianDown_WarnsOnlyOnceItHasBegun", async () => {
  const { person } = await Owner.at("custodians");
  const tab = await (await app.newDevice()).enter(person);
  const profile = tab.page.context();
  await tab.openTopic("Delete my vault");
  await tab.trySecret(SECRET, "Continue");
  await tab.page.getByLabel("I understand").check();
  await cutCustodians(tab, 1);

  await tab.press("Delete everything");
  await tab.sees("Too few custodians answer");
  expect(await tab.page.getByText("Your items may be gone already").count()).toBe(0);
  await tab.sees("This try has deleted nothing");
  await tab.inspect("delete-not-begun");

  await profile.unrouteAll();
  await profile.route("**/Delete", (route) => route.abort());
  await tab.press("Delete everything");
  await tab.sees("Your items may be gone already");
  expect(await tab.page.getByText("This try has deleted nothing").count()).toBe(0);

  await profile.unrouteAll();
  await tab.press("Delete everything");
  await tab.seesHeading("Your vault is deleted");
});

test("ForgottenSecret_InAVaultThatASpareKeyHasOpened_IsReplacedUnderProtection", async () => {
  const { person, root } = await Owner.at("custodians");
  const tab = await (await app.newDevice()).enter(person);
  await untilOwnerKeyIsKept(person, root);
  await tab.press("Lock");
  await tab.press("I have a key file");
  await choose(tab, "Choose the key file", keyFile(root));

  await tab.openTopic("I forgot my secret");
  await choose(tab, "Choose the key file", keyFile(root));
  await tab.chooseSecret(NEW_SECRET, "Save the new secret");

  await tab.sees("Your new secret is stored");
  await person.recover(NEW_SECRET);
});

test("ForgottenSecret_AtTheLockedVault_OffersThePasskeyAndThenTakesASpareKeyToo", async () => {
  const { tab, person, root, authenticator } = await withPasskey(await app.newDevice());
  await untilOwnerKeyIsKept(person, root);
  await tab.press("Lock");
  await tab.press("Use my secret instead");
  await tab.press("I can't get in");
  await tab.press(/^I forgot my secret/);
  await tab.control(/^I have a passkey/).waitFor();
  await tab.inspect("forgot-secret-ways-with-passkey");

  await tab.press(/^I have a passkey/);
  await tab.sees("At the end, your device asks for your passkey");
  await tab.sees("The former secret stops working");
  await tab.inspect("forgot-secret-passkey-or-file");
  await authenticator.deletePasskeys();
  await choose(tab, "Use my spare key instead", keyFile(root));
  await tab.seesNoMore("At the end, your device asks for your passkey");
  await tab.chooseSecret(NEW_SECRET, "Save the new secret");

  await tab.sees("Your new secret is stored");
  await person.recover(NEW_SECRET);
});
