// Stage: web-rest
/** The app in browsers that lack something, and with servers or connections that hang or break. */
import { expect, test } from "vitest";
import { CustodianSet, ServiceCustody } from "../../sdk/src/entries/custody.js";
import { makeRoot } from "../../sdk/src/entries/new-key.js";
import { VaultClient } from "../../sdk/src/entries/vault.js";
import { Owner } from "../../sdk/test/harness/owner.js";
import { Person } from "../../sdk/test/harness/person.js";
import { PATIENT, realm } from "../../sdk/test/harness/user.js";
import { tomorrow, WORDS } from "../../sdk/test/vault/people.js";
import { useApp } from "./harness/app.js";
import { ALL_LEVELS, enterAs, SERVICE_LINE } from "./harness/levels.js";
import { downloaded, eventually } from "./harness/items.js";

const app = useApp();

test.each(["throws", "loses it"])("SignIn_IndexedDbTakesNoCryptoKey_OpensTheVault: it %s", async (fault) => {
  const [person, tab] = [new Person(), await app.newDevice()];
  await (await person.settleIn()).put("1 Mill Lane", { name: "Address" });
  await tab.page.addInitScript((fault) => {
    const { put } = IDBObjectStore.prototype;
    const hasKey = (value: unknown): boolean =>
      value instanceof CryptoKey || (value instanceof Object && Object.values(value).some(hasKey));
    IDBObjectStore.prototype.put = function (value, name) {
      if (hasKey(value) && fault === "throws") {
        throw new DOMException("The object can not be cloned.", "DataCloneError");
      }
      return put.call(this, hasKey(value) ? null : value, name);
    };
  }, fault);

  await tab.enter(person);

  await tab.sees("Address");
});

test("SignIn_UsualBrowser_StoresOnlyAKeyThatCannotBeExported", async () => {
  const tab = await app.newDevice();
  await tab.visit();
  await tab.signIn(new Person());
  await tab.page.getByLabel("New secret", { exact: true }).waitFor();

  const stored = await tab.page.evaluate(async () => {
    const resultOf = (request: IDBRequest) => new Promise<any>((resolve) => (request.onsuccess = () => resolve(request.result)));
    const all = await resultOf((await resultOf(indexedDB.open("custodian-login"))).transaction("logins").objectStore("logins").getAll());
    return all.map(({ present }: any) => [present.key.privateKey instanceof CryptoKey, present.key.privateKey.extractable]);
  });

  expect(stored).toEqual([[true, false]]);
});

test("OpenWithService_OneNodeHangs_DoesNotWaitForIt", async () => {
  Object.assign(app.settings, ALL_LEVELS);
  const [mover, tab] = await Promise.all([Owner.at("service"), app.newDevice()]);
  await tab.page.context().route(`${realm.service.nodes[2]!.address}/**`, () => undefined);

  await enterAs(mover, tab);

  await tab.sees("Date of birth");
});

test("OpenWithService_OneNodeLacksTheRecord_RenewsItAfterwards", async () => {
  const [person, root, tab] = [new Person(), makeRoot("service"), await app.newDevice()];
  const service = { ...realm.service, threshold: 3, nodes: realm.set.nodes };
  const fewer = CustodianSet.parse({ ...service, nodes: service.nodes.slice(0, -1) }, { trust: "browser" });
  await new ServiceCustody(fewer, { ...(await person.tokens()).forNodes(), ...PATIENT }).enroll(root);
  await VaultClient.open(root, await person.vaultOptions());
  Object.assign(app.settings, ALL_LEVELS, { service });
  await tab.visit();
  await tab.signIn(person);

  await tab.press("Open my vault");

  await tab.sees(SERVICE_LINE);
  const client = await person.custody({}, service);
  await eventually(async () => (await client.describe()).missingAt).toEqual([]);
});

test("Received_LargeFile_ShowsItsCardAndComesOnlyWhileItsDialogIsOpen", async () => {
  const person = new Person("anna");
  const [anna, ben, tab] = await Promise.all([person.settleIn(), new Person("ben").settleIn(), app.newDevice()]);
  await anna.contacts.add("Ben", await ben.contacts.invitation());
  const film = await ben.put(new Uint8Array(33 * 1024 * 1024), { name: "Film", file: "film.mp4" });
  await ben.shares.share(film, await ben.contacts.add("Anna", await anna.contacts.invitation()), WORDS, tomorrow());
  await tab.enter(person, "#/shared/with-me");
  await tab.page.evaluate("window.showSaveFilePicker = undefined");
  const profile = tab.page.context();
  await tab.press("Open");
  await tab.sees("Film.mp4");

  await profile.route("**/Read", () => undefined);
  await Promise.all([profile.waitForEvent("request", (request) => request.url().endsWith("/Read")), tab.press("Download")]);
  await tab.sees("Close this window to cancel");
  await tab.inspect("received-large");
  const [cancelled] = await Promise.all([profile.waitForEvent("requestfailed"), tab.press("Close")]);
  expect(cancelled.url()).toMatch(/Read$/);

  await profile.unrouteAll();
  await tab.press("Open");
  const { name, content } = await downloaded(tab, "Download");
  expect([name, content.length]).toEqual(["Film.mp4", film.size]);
});

test.each([
  ["Protection", /split among 5 custodians/],
  ["Activity", /Your key was stored under a secret/],
  [/^Passport number/, /C01X00T47/],
])("Offline_%s_SaysSoBlamesNobodyAndLoadsWhenTheDeviceIsBack", async (place, content) => {
  const person = new Person();
  await (await person.settleIn()).put("C01X00T47", { name: "Passport number" });
  const tab = await (await app.newDevice()).enter(person);
  await tab.sees("Passport number");
  await eventually(async () => (await (await person.custody()).history()).events.map(({ kind }) => kind)).toContain("recovered");
  // The inspection below needs the German texts, which cannot be loaded offline.
  await tab.inspect("before-offline");

  await tab.page.context().setOffline(true);
  await tab.sees("You are offline");
  await tab.press(place);
  await tab.sees("This will load once you are back online");
  expect(await tab.page.getByRole("main").innerText()).not.toMatch(/Nothing yet|answer|Try again/);
  await tab.inspect(`offline-${/\w+/.exec(String(place))}`);

  await tab.page.context().setOffline(false);
  await tab.sees(content);
  await tab.seesNoMore("You are offline");
});
