// Stage: web-lines
/** The answer to each changing call is lost in turn. The person presses the button again, and the vault then has one result. */
import { once } from "node:events";
import { mkdir, mkdtemp, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { listSheets } from "../../sdk/src/entries/sheets.js";
import { VaultClient } from "../../sdk/src/entries/vault.js";
import { exportOf, viewOf } from "../../sdk/test/export/files.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { realm } from "../../sdk/test/harness/user.js";
import { opened } from "../../sdk/test/vault/opened.js";
import { contactFileBy, linkBy, tomorrow, WORDS } from "../../sdk/test/vault/people.js";
import { useApp } from "./harness/app.js";
import { Authenticator } from "./harness/authenticator.js";
import { choose, eventually, file, fromMenu, open } from "./harness/items.js";
import { type Loss, loseAnswer } from "./harness/lost-answer.js";
import { scriptMail } from "./harness/mail.js";
import { printSheet } from "./harness/sheets.js";
import type { Tab } from "./harness/tab.js";

const app = useApp();

const FACT = "text/plain; charset=utf-8";
const IN_DOUBT = "It may still have worked";
const BLAME = /another device|no longer there|version was stored meanwhile/i;

interface Retry extends Loss {
  /** What the screen says after the loss. */
  readonly failure?: string | RegExp;
  /** What the person does once the line is back. Default: the same again. */
  readonly again?: string | (() => Promise<unknown>);
}

/** Presses a button, loses the answer to its call, and presses it again. It waits for `done`, or else for the dialog to close. */
async function twice(tab: Tab, method: string, first: string | (() => Promise<unknown>), done: string | null, retry: Retry = {}) {
  const { failure = IN_DOUBT, again = first } = retry;
  const line = await loseAnswer(tab, method, retry);
  await (typeof first === "string" ? tab.press(first) : first());
  await line.lost();
  await tab.sees(failure);
  await (typeof again === "string" ? line.repairWith(() => tab.press(again)) : line.repair().then(again));
  await (done ? tab.sees(done) : tab.page.getByRole("dialog").waitFor({ state: "hidden" }));
  await tab.seesNoMore(failure);
  expect(await tab.page.locator("body").innerText()).not.toMatch(BLAME);
}

/** The app reads the vault, as it does when the device is back online. */
async function comeOnline({ page }: Tab): Promise<void> {
  await page.evaluate(() => dispatchEvent(new Event("online")));
}

/** Before the second press, the app has read the result of the first one, and shows it. */
function afterReading(tab: Tab, shown: RegExp, button: string): Retry {
  return {
    async again() {
      await comeOnline(tab);
      await tab.sees(shown);
      await tab.press(button);
    },
  };
}

async function annaAndBen() {
  const person = new Person("anna");
  const [anna, ben] = await Promise.all([person.settleIn(), new Person("ben").settleIn()]);
  const address = await anna.put("1 Mill Lane", { name: "Address", type: FACT });
  const toAnna = await ben.contacts.add("Anna", await anna.contacts.invitation());
  const readable = async () => (await ben.shares.sharedWithMe()).filter(({ isWithdrawn }) => !isWithdrawn).map(({ version }) => version);
  return { person, anna, ben, address, toAnna, readable };
}

test("Items_EachAnswerIsLost_ChangeOnce", async () => {
  const person = new Person();
  const vault = await person.settleIn();
  await vault.put("a scan", { name: "Scan", file: "scan.bin" });
  const tab = await (await app.newDevice()).enter(person);
  const items = async () => (await viewOf(vault)).items;
  const byItself: Retry = { again: () => comeOnline(tab) };

  await fromMenu(tab, "New folder");
  await tab.fill("Name of the folder", "Home");
  await twice(tab, "PutIndex", "Create", "Folder created");
  await fromMenu(tab, "Add a fact");
  await tab.fill("What is it?", "Door");
  await tab.fill("Details", "1234");
  await twice(tab, "Change", "Save", null, afterReading(tab, /^Door$/, "Save"));
  await open(tab, "Home");
  await fromMenu(tab, "Add a fact");
  await tab.fill("What is it?", "Safe");
  await tab.fill("Details", "1234");
  await twice(tab, "Change", "Save", null);
  expect(await items()).toEqual(["/Door = 1234", "/Scan = a scan", "Home/Safe = 1234"]);

  await open(tab, "Safe");
  await fromMenu(tab, "Edit");
  await tab.fill("Details", "5678");
  await twice(tab, "Change", "Save", null);
  // This time the person corrects the text before the second try.
  await fromMenu(tab, "Edit");
  await tab.fill("Details", "typo");
  await twice(tab, "Change", "Save", null, { again: () => tab.fill("Details", "9999").then(() => tab.press("Save")) });
  expect(await items()).toContain("Home/Safe = 1234, 5678, typo, 9999");
  await tab.press("Delete version 3");
  await twice(tab, "Change", "Delete", null, {
    async again() {
      await comeOnline(tab);
      await tab.seesNoMore(/^Version 3$/);
      await tab.press("Delete");
    },
  });
  await twice(
    tab,
    "Change",
    "Bring back version 1",
    "Version 1 is the newest again",
    afterReading(tab, /^Version 4$/, "Bring back version 1"),
  );
  expect(await items()).toContain("Home/Safe = 1234, 5678, 9999, 1234");

  await tab.press("My items");
  await open(tab, "Scan");
  await fromMenu(tab, "Rename");
  await tab.fill("Name", "Deed");
  await twice(tab, "PutIndex", "Save", null);
  await twice(tab, "Change", () => choose(tab, "New version", file("scan.bin", "a better scan")), "Version 1", byItself);
  await fromMenu(tab, "Move");
  await tab.press("Home");
  await twice(tab, "PutIndex", "Move here", "Moved");
  await tab.press("My items");
  await twice(tab, "Change", () => choose(tab, "Add files", file("note.txt", "once")), "The file is stored", byItself);
  await open(tab, "Home");
  await tab.press("Rename this folder");
  await tab.fill("Name of the folder", "House");
  await twice(tab, "PutIndex", "Save", null);
  await tab.seesHeading("House");
  expect(await viewOf(vault)).toEqual({
    folders: ["House"],
    items: ["/Door = 1234", "/note.txt = once", "House/Deed = a scan, a better scan", "House/Safe = 1234, 5678, 9999, 1234"],
  });

  await twice(tab, "PutIndex", "Delete this folder", "2 items moved to the trash");
  await tab.press("Trash (2)");
  await open(tab, "Deed", "Trash");
  await twice(tab, "PutIndex", "Restore", "1 item restored");
  await twice(tab, "PutIndex", () => fromMenu(tab, "Delete"), "1 item moved to the trash");
  await tab.visit("#/things/trash");
  await tab.press("Empty the trash");
  await twice(tab, "Change", "Delete for good", "Deleted for good");
  expect(await items()).toEqual(["/Door = 1234", "/note.txt = once"]);

  const folder = await mkdtemp(join(realm.folder, "export-"));
  for (const [path, text] of Object.entries(exportOf([{ text: "Will" }, { text: "Lease" }]))) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), text);
  }
  await tab.openTopic("Import an export");
  await choose(tab, "Choose an unpacked folder", folder);
  await twice(tab, "Change", "Import", "2 items imported");
  expect(await items()).toEqual(["/Door = 1234", "/Lease = Lease", "/Will = Will", "/note.txt = once"]);
});

test("Sharing_EachAnswerIsLost_ChangesOnce", async () => {
  const { person, anna, ben, toAnna, readable } = await annaAndBen();
  await anna.hybridKey.remove();
  const tab = await (await app.newDevice()).enter(person, "#/contacts");
  const contacts = () => anna.refresh().then(async () => (await anna.contacts.list()).map(({ name }) => name));

  await tab.press("Add a contact");
  await tab.fill("Their link or number", await ben.contacts.invitation());
  await tab.fill("Name", "Benjamin");
  await twice(tab, "Change", "Add", "Contact added");
  await tab.press("Rename Benjamin");
  await tab.fill("Name", "Ben");
  await twice(tab, "Change", "Rename", null);
  expect(await contacts()).toEqual(["Ben"]);

  await tab.press("My items");
  await open(tab, "Address");
  await tab.press("Share");
  await tab.page.getByLabel("With whom").selectOption({ label: "Ben" });
  await tab.fill("What for", "to send a parcel");
  await twice(tab, "Change", "Share", "You can stop it under Shared", {
    again: () => tab.inspect("share-in-doubt").then(() => tab.press("Share")),
  });
  expect(await readable()).toEqual([1]);
  await tab.press("Shared");
  await tab.press("Stop sharing");
  await twice(tab, "Change", "Stop sharing", "Sharing stopped");
  expect(await readable()).toEqual([]);

  await ben.asks.ask(toAnna, "passport", WORDS);
  await tab.press("With me");
  await comeOnline(tab);
  await tab.press("Decline");
  await twice(tab, "Dismiss", "Decline", null, { failure: "Your vault does not answer" });
  await ben.asks.ask(toAnna, "address", WORDS);
  await comeOnline(tab);
  await tab.press("Answer");
  await tab.page.getByLabel("Answer with").selectOption({ label: "Address" });
  await twice(tab, "Change", "Share", null);
  await tab.seesNoMore("Waiting for your answer");
  await anna.refresh();
  expect([await readable(), await anna.asks.list()]).toEqual([[1], []]);

  await twice(tab, "PutSlot", "Turn on", "Quantum-safe encryption is on");
  expect(await anna.hybridKey.isPublished()).toBe(true);
  await twice(tab, "RemoveSlot", "Turn off", "Quantum-safe encryption is off");
  expect(await anna.hybridKey.isPublished()).toBe(false);
  // If the app reads the result first, it must not ask for a second press, which would now undo the choice.
  await twice(tab, "PutSlot", "Turn on", "Quantum-safe encryption is on", { again: () => comeOnline(tab) });

  await tab.press("Contacts");
  await tab.press("Remove Ben");
  await twice(tab, "Change", "Remove", "Contact removed");
  expect([await contacts(), await readable()]).toEqual([[], []]);
});

test("StopSharing_OfAnItemThatIsSharedSeveralTimes_EndsThatVersionAndNamesTheOther", async () => {
  const { person, anna, ben, address, readable } = await annaAndBen();
  const toBen = await anna.contacts.add("Ben", await ben.contacts.invitation());
  const share = (item: typeof address, purpose: string) => anna.shares.share(item, toBen, { ...WORDS, purpose }, tomorrow());
  await share(address, "first");
  await share(address, "second");
  await share(await anna.putVersion(address.id, "2 Dock Road", address.card), "newer");
  const tab = await (await app.newDevice()).enter(person, "#/shared");
  const stop = (purpose: string) =>
    tab.page.getByRole("listitem").filter({ hasText: purpose }).getByRole("button", { name: "Stop sharing" }).click();

  await stop("first");
  await tab.sees("Those shares end too");
  await tab.sees("They can still read another version, until you stop that too");
  await tab.inspect("stop-duplicates");
  await share(address, "from a device that the app has not heard of");
  await tab.press("Stop sharing");
  await tab.sees("Stopped. They can still read another version.");
  expect(await readable()).toEqual([2]);

  await stop("newer");
  await tab.sees("From now on, they can no longer read:");
  await tab.press("Stop sharing");
  await tab.sees("Sharing stopped");
  expect(await readable()).toEqual([]);
});

test("Request_EachAnswerIsLost_StoresAndAnswersOnce", async () => {
  const [shop, person] = [await opened(), new Person()];
  const site = createServer(async (_, response) => response.setHeader("Access-Control-Allow-Origin", "*").end(await contactFileBy(shop)));
  await once(site.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void site.close());
  const domain = `localhost:${(site.address() as AddressInfo).port}`;
  const vault = await person.settleIn();
  const tab = await app.newDevice();
  await tab.visit(new URL(await linkBy(shop, { domain, return: undefined, items: [{ kind: "name" }] })).hash);
  await tab.signIn(person);
  await tab.trySecret(SECRET);
  await tab.page.getByRole("group", { name: "Name" }).getByRole("textbox").fill("Anna");

  // The first Change stores the name, and the second one is the answer.
  await twice(tab, "Change", "Agree and share", "Your answer is shared", {
    again: () => twice(tab, "Change", "Agree and share", "Your answer is shared"),
  });
  expect((await viewOf(vault)).items).toEqual(["/Name = Anna"]);
  expect(await vault.shares.list()).toHaveLength(1);
});

test("Protection_EachAnswerIsLost_ChangesOnce", async () => {
  const person = new Person();
  const vault = await person.settleIn();
  const tab = await app.newDevice();
  const [authenticator, mail] = [await Authenticator.of(tab), await scriptMail(tab)];
  await tab.enter(person);
  const slots = async () => (await vault.slots.list()).map(({ name }) => name);
  const sheets = async () => [
    (await listSheets(await person.custody())).sheets.map(({ state }) => state),
    (await vault.passes.list()).length,
  ];

  // The banners listen for the device to come online. They are drawn with the list, and so later than the navigation.
  await tab.sees("Your vault is ready");
  await VaultClient.reset(await person.vaultOptions());
  await comeOnline(tab);
  await twice(tab, "Change", "Cancel the reset", null);
  expect((await VaultClient.describe(await person.vaultOptions())).resetTime).toBeUndefined();

  await tab.openTopic("Passkeys");
  await tab.press(/^Add a passkey/);
  await tab.trySecret(SECRET, "Continue");
  await tab.fill("Name of the passkey", "Phone");
  const line = await loseAnswer(tab, "PutSlot");
  await tab.press("Create the passkey");
  await tab.sees(IN_DOUBT);
  // A try before the line is back must not discard the passkey.
  await tab.press("Use the new passkey");
  await tab.seesNoMore(IN_DOUBT);
  await tab.sees("Your vault does not answer");
  await line.repair();
  await tab.press("Use the new passkey");
  await tab.sees("Your passkey is ready");
  expect([await slots(), (await authenticator.passkeys()).length]).toEqual([["Phone"], 1]);
  for (const [method, from, to] of [
    ["PutSlot", "Phone", "Tablet"],
    ["RemoveSlot", "Tablet", "Laptop"],
  ] as const) {
    await tab.press(`Rename ${from}`);
    await tab.fill("Name of the passkey", to);
    await twice(tab, method, "Rename", null);
    expect(await slots()).toEqual([to]);
  }
  await tab.press("Remove Laptop");
  await twice(tab, "RemoveSlot", "Remove", null);
  expect(await slots()).toEqual([]);

  const addresses = () => [...realm.set.nodes, realm.vault].map(({ address }) => mail.at(address).asked);
  const atScript: Retry = {
    deliver: (call) => mail.fetch(call.url(), { method: "POST", headers: call.headers(), body: new Uint8Array(call.postDataBuffer()!) }),
    failure: "Not every server has taken the change",
    again: "Try again",
  };
  await tab.openTopic("Email alerts");
  await tab.press("Add an address");
  await tab.fill("Email address", "anna@example.com");
  await twice(tab, "SetAddresses", "Save the address", null, atScript);
  await tab.press("Remove: anna@example.com");
  await twice(tab, "SetAddresses", "Remove", null, atScript);
  await eventually(addresses).toEqual(Array(6).fill([["anna@example.com"], []]));

  await tab.openTopic("Recovery sheets");
  await tab.press("Make a recovery sheet");
  const code = await printSheet(tab, "drawer");
  await tab.press("I have printed it");
  await tab.fill("Last group of the code", code.slice(-4));
  let button = "Finish";
  for (const method of ["Deposit", "PutSlot"]) {
    const broken = await loseAnswer(tab, method);
    await tab.press(button);
    await broken.lost();
    await tab.page.getByRole("alert").waitFor();
    await broken.repair();
    button = "Try again";
  }
  await tab.press("Try again");
  await tab.seesHeading("Your sheet works");
  await tab.press("Done");
  expect(await sheets()).toEqual([["idle"], 1]);
  // The app repeats a Stop by itself.
  await twice(tab, "Stop", "Stop: Sheet 1", null, { failure: "Keep this page open", again: async () => {} });
  await eventually(sheets).toEqual([["stopped"], 0]);
  await tab.press("Resume: Sheet 1");
  await twice(tab, "Resume", "Resume", null, { failure: /Not every custodian|does not answer/ });
  await eventually(sheets).toEqual([["idle"], 1]);
  await tab.press("Delete: Sheet 1");
  await twice(tab, "Delete", "Delete", "Sheet 1 is deleted", { failure: /Not every custodian|does not answer/ });
  expect(await sheets()).toEqual([[], 0]);

  await tab.visit("#/protection/delete");
  await tab.trySecret(SECRET, "Continue");
  await tab.page.getByLabel("I understand").check();
  await twice(tab, "Change", "Delete everything", "Close and sign out", {
    again: () => twice(tab, "Delete", "Delete everything", "Close and sign out", { failure: "Too few custodians answer" }),
  });
  expect((await VaultClient.describe(await person.vaultOptions())).hasAccount).toBe(false);
  expect(await (await person.custody()).describe()).toMatchObject({ absence: { name: "RecordNotFoundError" }, leftovers: [] });
});
