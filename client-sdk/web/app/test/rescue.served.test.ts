// Stage: web-entrance
import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { makeRoot } from "../../sdk/src/entries/new-key.js";
import { VaultClient } from "../../sdk/src/entries/vault.js";
import { Line } from "../../sdk/test/harness/line.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { isCall } from "./harness/calls.js";
import type { Tab } from "./harness/tab.js";

const NEW_SECRET = "pebble harbour violet drum";

const app = useApp();

async function arrive(person: Person): Promise<Tab> {
  const tab = await app.newDevice();
  await tab.visit();
  await tab.signIn(person);
  return tab;
}

async function chooseKeyFile({ page }: Tab, key: Uint8Array): Promise<void> {
  await page.locator("input[type=file]").setInputFiles({ name: "private.key", mimeType: "text/plain", buffer: Buffer.from(key) });
}

test("CantGetIn_AllAttemptsAreUsedAndTheKeyFileIsThere_MakesAFreshStartAndKeepsEverything", async () => {
  const [person, root] = [new Person(), makeRoot("custodians")];
  const custody = await person.custody({ maxAttempts: 1 });
  await custody.enroll(root, SECRET);
  await (await VaultClient.open(root, await person.vaultOptions())).put("Oslo", { name: "Place of birth" });
  await expect(custody.recover("a thief's guess")).rejects.toThrow("wrong");

  const tab = await arrive(person);
  await tab.seesHeading("Your secret no longer works");
  await tab.inspect("exhausted");
  await tab.press(/I have my key as a file/);
  await chooseKeyFile(tab, makeRoot("custodians"));
  await tab.sees("That file does not open your vault");
  await chooseKeyFile(tab, root);
  await tab.page.getByLabel("Number of this fresh start").selectOption("3");
  await tab.inspect("fresh-start");
  await tab.chooseSecret(NEW_SECRET, "Save the new secret");
  await tab.sees("Place of birth");
  await tab.page.reload();
  await tab.seesHeading("Unlock your vault");

  const other = await arrive(person);
  await other.press(/^I have made none/);
  await other.press(/I have made a fresh start before/);
  await other.sees("Fresh start 3");
  await other.inspect("other-keys");
  await other.press(/Fresh start 3/);
  await other.unlock(NEW_SECRET);
  await other.sees("Place of birth");
});

test("Unlock_AfterTheBrowserClearedItsStorage_ListsTheFreshStartsAndTriesOnlyTheChosenOne", async () => {
  const [person, root] = [new Person(), makeRoot("custodians")];
  await person.settleIn(root);
  const first = await person.custody();
  const [own, ofThief] = [first.forRestart(3), first.forRestart(5)];
  await own.enroll(root, NEW_SECRET);
  await ofThief.enroll(makeRoot("custodians"), NEW_SECRET);
  const tab = await arrive(person);
  await tab.press(/^Fresh start 3/);
  await tab.unlock(NEW_SECRET);
  await tab.press("Lock");
  await tab.sees("Type the secret of fresh start 3");

  await tab.clearSite();
  const tried: string[] = [];
  tab.page.context().on("request", (request) => isCall(request, "Evaluate") && tried.push(request.postData()!));
  await tab.signIn(person);

  await tab.control(/^Fresh start 5 Stored on \d/).waitFor();
  expect(await tab.page.locator("input").count()).toBe(0);
  await tab.inspect("choose-start");
  await tab.press(/^Fresh start 3/);
  await tab.unlock(NEW_SECRET);
  expect(new Set(tried.map((body) => /test-set(\.again-\d)?/.exec(body)![0]))).toEqual(new Set(["test-set.again-3"]));
  expect([(await first.describe()).attemptsLeft, (await ofThief.describe()).attemptsLeft]).toEqual([10, 10]);

  // A later fresh start on another device may have a lower number.
  await first.forRestart(1).enroll(root, SECRET);
  await tab.press("Lock");
  await tab.trySecret(SECRET);
  await tab.control(/^Fresh start 1, of \d/).waitFor();
});

test("SignIn_OnlyAFreshStartHasTheKey_ListsItAndDoesNotSayThatThereIsNone", async () => {
  const [person, root] = [new Person(), makeRoot("custodians")];
  await VaultClient.open(root, await person.vaultOptions());
  await (await person.custody()).forRestart(1).enroll(root, SECRET);

  const tab = await arrive(person);

  await tab.press(/^Fresh start 1/);
  await tab.unlock();
});

test("SignIn_AVaultWithoutAKeptKey_MakesNoRootAndOffersAReset", async () => {
  const person = new Person();
  await VaultClient.open(makeRoot("custodians"), await person.vaultOptions());

  const tab = await arrive(person);
  await tab.seesHeading("The custodians keep no key for your vault");
  await tab.press(/I have neither secret nor key file/);
  await tab.press("Ask for a new vault");
  await tab.sees("You can begin again on");
  await tab.inspect("lost-both");
  expect((await VaultClient.describe(await person.vaultOptions())).resetTime).toBeInstanceOf(Date);

  await tab.page.context().route(`${realm.vault.address}/**`, (route) => route.abort());
  await tab.page.reload();
  await tab.sees("Your vault does not answer");
  await tab.inspect("unknown");
  expect((await (await person.custody()).describe()).record).toBeUndefined();
});

test("Unlock_TheVaultHidesTheAccount_AsksBeforeAnEmptyOneBegins", async () => {
  const person = new Person();
  const vault = await person.settleIn();
  const tab = await (await app.newDevice()).enter(person);
  await vault.deleteAccount();

  await tab.press("Lock");
  await tab.press("I can't get in");
  await tab.seesHeading("Let's get you in");
  await tab.inspect("cant-get-in");
  await tab.press("Back");
  await tab.trySecret(SECRET);
  await tab.sees("Your vault was deleted");
  await tab.inspect("vault-not-open");
  expect((await VaultClient.describe(await person.vaultOptions())).hasAccount).toBe(false);

  await tab.press("Begin an empty vault");
  await tab.page.getByRole("dialog").getByRole("button", { name: "Begin an empty vault" }).click();
  await tab.seesHeading("My items");
});

test("KeepKey_InAnAppWithoutAVault_ComesBackByteForByte", async () => {
  delete app.settings.vault;
  const [person, key] = [new Person(), crypto.getRandomValues(new Uint8Array(20))];
  const tab = await arrive(person);
  await tab.seesHeading("Keep a key");
  await tab.inspect("keep-key");
  await chooseKeyFile(tab, key);
  await tab.chooseSecret(SECRET, "Keep my key");
  await tab.seesHeading("Your key is here");

  await tab.page.reload();
  await tab.trySecret(SECRET, "Get my key back");
  const [download] = await Promise.all([tab.page.waitForEvent("download"), tab.press("Download my key")]);
  expect(new Uint8Array(await readFile(await download.path()))).toEqual(key);
  await tab.inspect("key-is-back");
});

/** Somebody deletes their key while these nodes do not answer, and then begins anew. */
async function beginBesideRemainsAt(nodes: string[]): Promise<Tab> {
  const person = new Person();
  const custody = await person.custody({ fetch: new Line().cut(nodes, "Delete").fetch });
  await custody.enroll(makeRoot("custodians"), SECRET);
  expect((await custody.delete(await custody.recover(SECRET))).remaining).toEqual(nodes);
  const tab = await arrive(person);
  await tab.chooseSecret(NEW_SECRET, "Create my vault");
  return tab;
}

test("FirstUse_AfterADeletionThatMissedOneNode_NeedsNoFreshStart", async () => {
  const tab = await beginBesideRemainsAt(["node-5"]);

  await tab.press("Lock");
  await tab.unlock(NEW_SECRET);
});

test("FirstUse_AfterADeletionThatMissedTwoNodes_MakesAFreshStartBesideTheRemains", async () => {
  const tab = await beginBesideRemainsAt(["node-4", "node-5"]);

  await tab.seesHeading("Remains of an earlier key are in the way");
  await tab.press(/I have neither secret nor key file/);
  await tab.press("Begin again");
  await tab.chooseSecret(NEW_SECRET, "Create my vault");
  await tab.press("Lock");
  await tab.sees("Type the secret of fresh start 1");
});
