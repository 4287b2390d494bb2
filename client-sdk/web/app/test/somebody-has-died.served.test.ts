// Stage: web-sheets
/** Follows docs/help/somebody-has-died.md where the pass is missing, at each level. The heir never has the owner's secret. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { VaultFolders } from "../../sdk/src/entries/folders.js";
import { makeRoot, type RootHolder } from "../../sdk/src/entries/new-key.js";
import { beginSheet } from "../../sdk/src/entries/sheets.js";
import { VaultClient, VaultPlace } from "../../sdk/src/entries/vault.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { APP } from "../../sdk/test/harness/servers.js";
import { realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { ALL_LEVELS, keyFile } from "./harness/levels.js";
import { ownVault } from "./harness/own-vault.js";
import { downloadPlain, giveCode, START } from "./harness/sheet-holder.js";
import type { Tab } from "./harness/tab.js";
import { choose, downloaded, eventually, rowsOf } from "./harness/items.js";

const app = useApp();

const PAGE = readFileSync(new URL("../../../../docs/help/somebody-has-died.md", import.meta.url), "utf8");
const DOCUMENTS = { "Papers/Passport.jpg": "a photo", "Bank account.txt": "DE89 3704" };

/** The name of a button, which the page must have in bold. */
function named(button: string): string {
  expect(PAGE).toContain(`**${button}**`);
  return button;
}

async function ownerAt(level: RootHolder, place: object) {
  const [person, key] = [new Person(), makeRoot(level)];
  const custodians = await person.custody();
  if (level !== "own") {
    await (level === "service" ? (await person.service()).enroll(key) : custodians.enroll(key, SECRET));
  }
  const login = (await person.tokens()).forVault(VaultPlace.parse(place, { trust: "browser" }));
  const vault = await VaultClient.open(key, { ...(await person.vaultOptions()), ...login });
  const scan = await vault.put("a photo", { name: "Passport", file: "scan.jpg", type: "image/jpeg" });
  await vault.put("DE89 3704", { name: "Bank account" });
  await (await VaultFolders.open(vault)).edit([{ kind: "move", items: [scan.id], to: "Papers" }]);
  return { person, key, custodians, vault };
}

async function withSheet(owner: Awaited<ReturnType<typeof ownerAt>>) {
  const { custodians, key, vault } = owner;
  const draft = await beginSheet({ custodians, key, vault, kind: "trusted", waitMs: 1000 });
  const code = draft.code.format();
  await draft.finish(code.slice(-4));
  return { ...owner, code };
}

/** The page's steps up to the saved key. */
async function saveKey({ person, code }: { person: Person; code: string }) {
  const holder = await app.newDevice();
  await holder.visit();
  await holder.press(named("I have a recovery sheet"));
  await giveCode(holder, code);
  await holder.press(named(START));
  await holder.press(named("Open the sheet"));
  await holder.seesHeading(named("Download the key first"));
  await holder.sees(realm.provider);
  await holder.sees(person.name);
  return { holder, saved: keyFile((await downloaded(holder, named("Download the key"))).content) };
}

/** The provider has given the heir the owner's login. */
async function signedInAs(person: Person): Promise<Tab> {
  const tab = await app.newDevice();
  await tab.visit();
  await tab.signIn(person);
  return tab;
}

async function documentsIn(tab: Tab): Promise<Record<string, string>> {
  await tab.page
    .getByRole("navigation")
    .getByRole("link", { name: named("Protection") })
    .click();
  await tab.press(new RegExp(`^${named("Download everything")}`));
  named("Save the documents");
  return downloadPlain(tab);
}

test("Heir_WhosePassARestoreHasLost_SavesTheKeySignsInAsTheOwnerAndGetsTheDocuments", async () => {
  const { place, backUp, restore } = await ownVault(app, "inherited", [APP]);
  delete app.settings.log_keys;
  const owners = await Promise.all([ownerAt("custodians", place), ownerAt("own", place), ownerAt("service", place)]);
  await backUp();
  const [anna, ben, carl] = await Promise.all([withSheet(owners[0]), withSheet(owners[1]), withSheet(owners[2])]);
  await restore();

  // Custodians keep Anna's key, and her app offers no other level.
  const { holder, saved } = await saveKey(anna);
  await holder.inspect("holder-no-pass");
  const heir = await signedInAs(anna.person);
  await heir.press(named("I can't get in"));
  await heir.press(new RegExp(`^${named("I have my key as a file")}`));
  await choose(heir, named("Choose the key file"), saved);
  await heir.page.getByLabel("New secret", { exact: true }).waitFor();
  await heir.inspect("heir-key-file");
  await heir.press(named("Open it without a new secret"));
  await eventually(() => rowsOf(heir)).toEqual(["Papers", "Bank account"]);
  await heir.inspect("heir-inside");
  expect(await documentsIn(heir)).toEqual(DOCUMENTS);

  // The visit has added the pass, and has left the secret as it was.
  await eventually(async () => {
    await holder
      .control("Try again")
      .click({ timeout: 1000 })
      .catch(() => undefined);
    return holder.page.getByText("Read only").count();
  }).toBe(1);
  const recovered = await anna.custodians.recover(SECRET);
  await recovered.settlement;
  expect(recovered.privateKey).toEqual(anna.key);

  Object.assign(app.settings, ALL_LEVELS);
  const [ofBen, ofCarl] = await Promise.all([saveKey(ben), saveKey(carl)]);
  const withFile = await signedInAs(ben.person);
  await choose(withFile, "Choose the key file", ofBen.saved);
  expect(await documentsIn(withFile)).toEqual(DOCUMENTS);

  const withService = await signedInAs(carl.person);
  await withService.press(named("Open my vault"));
  expect(await documentsIn(withService)).toEqual(DOCUMENTS);
  expect(ofCarl.saved.buffer).toEqual(Buffer.from(carl.key));
});
