// Stage: web-entrance
import { readFile, writeFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { makeRoot } from "../../sdk/src/entries/new-key.js";
import { VaultClient } from "../../sdk/src/entries/vault.js";
import { NEW_SECRET } from "../../sdk/test/harness/owner.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { APP } from "../../sdk/test/harness/servers.js";
import { realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import type { Tab } from "./harness/tab.js";
import { unzip } from "./harness/zip.js";

const app = useApp();

/** Does something, and returns the path of the file that this downloads. */
async function downloaded({ page }: Tab, act: () => Promise<void>): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent("download"), act()]);
  return download.path();
}

test("Protection_RenewalSecretAndSpareKey_KeepTheSameKey", async () => {
  const person = new Person();
  const root = makeRoot("custodians");
  const nodes = realm.set.nodes.map((node, at) => ({ ...node, operator: `Trust company ${at + 1}`, region: `Region ${at + 1}` }));
  app.settings.custodians = { ...realm.set, nodes };
  await (await person.custody({}, { ...realm.set, nodes: realm.set.nodes.slice(0, -1) })).enroll(root, SECRET);
  await VaultClient.open(root, await person.vaultOptions());
  const tab = await (await app.newDevice()).enter(person, "#/protection");
  await tab.sees("Your key is split among 5 custodians");
  await tab.inspect("protection-status");
  await tab.press("Who keeps my key");
  await tab.sees("Keeps a part");
  expect((await (await person.custody()).describe()).missingAt).toEqual([]);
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

test("CalendarReminder_FromAnEmptyVaultAndFromProtection_IsTheSameEvent", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await (await app.newDevice()).enter(person);
  const save = async () => readFile(await downloaded(tab, () => tab.press("Download a calendar entry")), "utf8");
  const event = `UID:practice@${new URL(APP).host}\r\nRRULE:`;

  await tab.press("Get calendar reminders");
  expect(await save()).toContain(event);
  await tab.inspect("calendar-reminder");
  await tab.openTopic("Get calendar reminders");
  expect(await save()).toContain(event);
});

test("Reminder_AfterASpareKey_StillRecommendsASheetAndSaysWhy", async () => {
  const person = new Person();
  await (await person.settleIn(makeRoot("custodians"))).put("Old Street 1", { name: "Address" });
  const tab = await (await app.newDevice()).enter(person);

  await tab.press("Keep a spare key");
  await downloaded(tab, () => tab.trySecret(SECRET, "Download my key"));
  await tab.seesHeading("Protection");
  await tab.inspect("protection-without-sheet");
  await tab.press("My items");

  await tab.sees("Your spare key needs your sign-in");
  expect(await tab.page.getByRole("region", { name: "Reminder" }).getByRole("link").allInnerTexts()).toEqual(["Print a recovery sheet"]);
  await tab.inspect("sheet-offer-after-spare-key");
});

test("ExportAndDelete_WithBreaks_GiveEverythingAndLeaveNothing", async () => {
  const person = new Person();
  const vault = await person.settleIn();
  const large = "0123456789".repeat(120_000);
  const { id } = await vault.put("Old Street 1", { name: "Address" });
  await vault.putVersion(id, "New Street 2", { name: "Address" });
  await vault.put(large, { name: "../Scan", file: "scan.pdf" });
  const whole = {
    "attributes/Address v2": "New Street 2",
    "attributes/_Scan v1.pdf": large,
    "attributes/Address v1": "Old Street 1",
    "history.txt": expect.stringContaining("Put"),
    "list.json": expect.stringContaining('"name":"../Scan"'),
  };
  const tab = await (await app.newDevice()).enter(person, "#/protection/export");
  const profile = tab.page.context();
  await tab.sees("The file is not encrypted");
  await tab.inspect("export");

  await tab.page.evaluate("window.showSaveFilePicker = undefined");
  await profile.route("**/Read", (route) => route.abort());
  await downloaded(tab, () => tab.press("Save the export"));
  await tab.sees("3 files are missing in your zip file");
  await tab.sees("Address, version 1: Your vault does not answer");
  await tab.inspect("export-incomplete");
  const lacking = await unzip(await downloaded(tab, () => tab.press("Save the documents")));
  await tab.sees("2 files are missing in your zip file");
  await tab.sees("Its file MISSING.txt lists");
  expect(lacking).toEqual({ "MISSING.txt": expect.stringMatching(/\nAddress\.txt: .*\n_Scan\.pdf: /) });
  await profile.unrouteAll();
  const plain = await unzip(await downloaded(tab, () => tab.press("Save the documents")));
  expect(plain).toEqual({ "Address.txt": "New Street 2", "_Scan.pdf": large });
  const zip = await downloaded(tab, () => tab.press("Save the export"));
  expect(await unzip(zip)).toEqual(whole);

  await tab.page.evaluate(`navigator.storage.getDirectory().then(async (folder) => {
    window.picked = await folder.getFileHandle("picked", { create: true });
    window.showSaveFilePicker = async () => picked;
  })`);
  await tab.press("Save the export");
  const sizeOfPicked = "picked.getFile().then(({ size }) => size, () => 0)";
  await expect.poll(() => tab.page.evaluate(sizeOfPicked), { timeout: 200_000 }).toBeGreaterThan(0);
  const picked = "picked.getFile().then(async (file) => (await file.bytes()).toBase64())";
  await writeFile(zip, await tab.page.evaluate<string>(picked), "base64");
  expect(await unzip(zip)).toEqual(whole);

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

test("Unlock_WithAStolenKeyThatIsBeingReplaced_BeginsNoVault", async () => {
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
