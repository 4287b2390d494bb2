import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { VaultClient } from "../../sdk/src/vault/index.js";
import { realm } from "../../sdk/test/harness/user.js";
import { makeRoot } from "../../sdk/src/new-key/index.js";
import { useApp } from "./harness/app.js";
import { longTest } from "./harness/long.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import type { Tab } from "./harness/tab.js";
import { beginAgain, breakWalk, NEW_SECRET, THIRD_SECRET, typeSecret, Victim } from "./harness/theft.js";
import { unzip } from "./harness/zip.js";

const app = useApp();

/** Does something, and returns the path of the file that this downloads. */
async function downloaded({ page }: Tab, act: () => Promise<void>): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent("download"), act()]);
  return download.path();
}

longTest("Protection_RenewalSecretAndSpareKey_KeepTheSameKey", async () => {
  const person = new Person();
  const root = makeRoot("custodians");
  const nodes = realm.set.nodes.map((node, at) => ({ ...node, operator: `Trust company ${at + 1}`, region: `Region ${at + 1}` }));
  app.settings.custodians = { ...realm.set, nodes };
  await (await person.custody({}, { ...realm.set, nodes: realm.set.nodes.slice(0, -1) })).enroll(root, SECRET);
  await VaultClient.open(root, await person.vaultOptions());
  const tab = await (await app.newDevice()).enter(person, "#/protection");
  await tab.sees("Has no part");
  await tab.inspect("protection");
  await tab.visit("#/protection/renew");
  await tab.trySecret(SECRET, "Renew the key");
  await tab.sees("Your key is renewed");
  expect((await (await person.custody()).describe()).missingAt).toEqual([]);

  await tab.press(/^Change the secret/);
  await tab.sees("You have 10 attempts");
  await tab.trySecret(NEW_SECRET, "Continue");
  await tab.sees("9 of 10 attempts left");
  await tab.inspect("change-secret");
  await tab.trySecret(SECRET, "Continue");
  await tab.fill("New secret", SECRET);
  await tab.sees("That is your present secret");
  await tab.chooseSecret(NEW_SECRET, "Change my secret");
  await tab.sees("Your secret is changed");
  await tab.press("Done");

  await tab.press(/^Keep a spare key/);
  await tab.sees("You have 10 attempts");
  await tab.inspect("spare-key");
  expect(new Uint8Array(await readFile(await downloaded(tab, () => tab.trySecret(NEW_SECRET, "Download my key"))))).toEqual(root);
  await expect(person.recover(SECRET)).rejects.toMatchObject({ name: "WrongSecretError" });
});

test("ExportAndDelete_WithBreaks_GiveEverythingAndLeaveNothing", async () => {
  const person = new Person();
  const vault = await person.settleIn();
  const large = "0123456789".repeat(120_000);
  const { id } = await vault.put("Old Street 1", { name: "Address" });
  await vault.putVersion(id, "New Street 2", { name: "Address" });
  await vault.put(large, { name: "../Scan", file: "scan.pdf" });
  const files = {
    "My things/Address.txt": "New Street 2",
    "My things/_Scan.pdf": large,
    "Earlier versions/Address v1.txt": "Old Street 1",
  };
  const tab = await (await app.newDevice()).enter(person, "#/protection/export");
  const profile = tab.page.context();
  await tab.sees("The file is not encrypted");
  await tab.inspect("export");

  await tab.page.evaluate("window.showSaveFilePicker = undefined");
  await profile.route("**/Read", (route) => route.abort());
  await downloaded(tab, () => tab.press("Save the zip file"));
  await tab.sees("3 files are missing in your export");
  await tab.sees("Address, version 1: Your vault does not answer");
  await tab.inspect("export-incomplete");
  await profile.unrouteAll();
  const zip = await downloaded(tab, () => tab.press("Save the zip file"));
  expect(await unzip(zip)).toEqual({ ...files, "contents.json": expect.stringContaining('"name": "../Scan"') });

  await tab.page.evaluate(`navigator.storage.getDirectory().then(async (folder) => {
    window.picked = await folder.getFileHandle("picked", { create: true });
    window.showSaveFilePicker = async () => picked;
  })`);
  await tab.press("Save the zip file");
  const sizeOfPicked = "picked.getFile().then(({ size }) => size, () => 0)";
  await expect.poll(() => tab.page.evaluate(sizeOfPicked), { timeout: 200_000 }).toBe((await readFile(zip)).length);

  await tab.visit("#/protection/delete");
  await tab.trySecret(SECRET, "Continue");
  await tab.page.getByLabel("I understand").check();
  await profile.route(`${realm.set.nodes[0]!.address}/**`, (route) => route.abort());
  await tab.press("Delete everything");
  await tab.sees("Too few custodians answer");
  expect((await VaultClient.describe(await person.vaultOptions())).hasAccount).toBe(true);
  await tab.inspect("delete");
  await profile.unrouteAll();
  await profile.route("**/Delete", (route) => route.abort());
  await tab.press("Delete everything");
  await tab.seesNoMore("Too few custodians answer");
  await tab.sees("Too few custodians answer");
  expect((await VaultClient.describe(await person.vaultOptions())).hasAccount).toBe(false);
  await profile.unrouteAll();

  await tab.page.reload();
  await tab.trySecret(SECRET);
  await tab.press("Begin an empty vault");
  await tab.trySecret(SECRET, "Continue");
  await tab.page.getByLabel("I understand").check();
  await tab.press("Delete everything");
  await tab.press("Close and sign out");
  await tab.sees("New here?");
  expect((await VaultClient.describe(await person.vaultOptions())).hasAccount).toBe(false);
  expect(await (await person.custody()).describe()).toMatchObject({ absence: { name: "RecordNotFoundError" }, leftovers: [] });
  const { origins } = await profile.storageState({ indexedDB: true });
  expect(JSON.stringify(origins)).toContain("custodian-vault");
  expect(JSON.stringify(origins)).not.toContain(person.name);
});

test("Walk_WhoseNewRootIsLost_BeginsAgainAfterAReload", async () => {
  const victim = await Owner.at("custodians");
  const tab = await (await app.newDevice()).enter(victim.person, "#/protection/stolen");
  await tab.sees("for up to 12 hours");
  await tab.inspect("stolen");
  await typeSecret(tab, SECRET);
  await breakWalk(tab, "Deposit");
  await tab.sees("Go on with your former secret");
  await tab.inspect("stolen-broken");

  await tab.visit("#/protection");
  await tab.page.reload();
  await tab.unlock();
  await tab.press("Finish now");
  await typeSecret(tab, SECRET);
  await tab.fill("New secret", SECRET);
  await tab.sees("The thief may know this secret");
  await beginAgain(tab);
  await tab.sees("Confirm each contact anew");
  await tab.inspect("stolen-done");

  await victim.expectSafe(THIRD_SECRET);
  await tab.visit("#/things");
  await tab.sees("Date of birth");
  expect(await tab.control("Finish now").count()).toBe(0);
});

longTest("Walk_OfAKeyFromElsewhere_SavesItFirstAndGoesOnInAFreshProfile", async () => {
  const victim = await Owner.at("custodians", crypto.getRandomValues(new Uint8Array(32)));
  const first = await (await app.newDevice()).enter(victim.person, "#/protection/stolen");
  await typeSecret(first, SECRET);
  await first.seesHeading("Save your former key");
  expect(await first.control("Continue").count()).toBe(0);
  expect(new Uint8Array(await readFile(await downloaded(first, () => first.press("Download the former key"))))).toEqual(victim.root);
  await first.inspect("stolen-keep");
  await first.page.getByLabel("I have the file").check();
  await first.press("Continue");
  await breakWalk(first, "Change 3");
  await first.sees("Go on with your new secret");

  const tab = await (await app.newDevice()).enter(victim.person, "", SECRET);
  await tab.press("Finish now");
  await typeSecret(tab, SECRET);
  await tab.seesHeading("The custodians keep another key of yours");
  await tab.inspect("stolen-other-key");
  await tab.press("Type the other secret");
  await tab.trySecret(NEW_SECRET, "Continue");
  await tab.seesHeading("Did you choose this secret after the theft?");
  await tab.inspect("stolen-question");
  await tab.press("Yes, go on from there");
  await tab.press("Download the former key");
  await tab.fill("Your secret from before the theft", SECRET);
  expect(new Uint8Array(await readFile(await downloaded(tab, () => tab.press("Download the former key"))))).toEqual(victim.root);
  await tab.page.getByLabel("I have the file").check();
  await tab.press("Continue");
  await tab.press("Finish");
  await tab.seesHeading("The stolen key no longer works");

  await victim.expectSafe(NEW_SECRET);
});

longTest("Unlock_WithAStolenKeyThatIsBeingReplaced_BeginsNoVault", async () => {
  const person = new Person();
  const client = await person.custody();
  await client.enroll(makeRoot("custodians"), SECRET);
  await client.replace(await client.recover(SECRET), makeRoot("custodians"), NEW_SECRET, { keepFormerRecord: true });
  const tab = await app.newDevice();
  await tab.visit();
  await tab.signIn(person);
  await tab.trySecret(SECRET);

  await tab.sees("An earlier change did not finish");
  expect((await VaultClient.describe(await person.vaultOptions())).hasAccount).toBe(false);
});
