// Stage: web-rest
import { execFileSync } from "node:child_process";
import { mkdtemp, readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { makeRoot } from "../../sdk/src/entries/new-key.js";
import { type VaultClient, VaultReceipt } from "../../sdk/src/entries/vault.js";
import { eventually, VAULT_KEYS } from "../../sdk/test/harness/logs.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { APP } from "../../sdk/test/harness/servers.js";
import { realm } from "../../sdk/test/harness/user.js";
import { publishForeignKey, sharedText, tomorrow, WORDS } from "../../sdk/test/vault/people.js";
import { useApp } from "./harness/app.js";
import type { Tab } from "./harness/tab.js";

const app = useApp();

const MARKUP = `<img src=x onerror="throw 1">`;
const HOSTILE = `${MARKUP}\u202e${"W".repeat(90)}`;

/** Anna is the one in the browser. Ben needs only a vault. */
async function annaAndBen() {
  const person = new Person("anna");
  const [anna, ben] = await Promise.all([person.settleIn(), new Person("ben").settleIn()]);
  const address = await anna.put("1 Mill Lane", { name: "Address", type: "text/plain; charset=utf-8" });
  return { person, anna, ben, address };
}

async function meet(one: VaultClient, name: string, other: VaultClient) {
  return one.contacts.add(name, await other.contacts.invitation());
}

async function saved(tab: Tab) {
  const [download] = await Promise.all([tab.page.waitForEvent("download"), tab.press("Download")]);
  await tab.press("Close");
  return { name: download.suggestedFilename(), text: await readFile(await download.path(), "utf8") };
}

async function scan(tab: Tab): Promise<string> {
  const path = join(await mkdtemp(join(realm.folder, "code-")), "code.png");
  await tab.page.emulateMedia({ colorScheme: "dark" });
  await tab.page.getByRole("img", { name: "Your link as a QR code" }).screenshot({ path });
  return execFileSync("zbarimg", ["--quiet", "--raw", "--nodbus", path], { encoding: "utf8" }).trim();
}

async function choose(tab: Tab, label: string, option: string): Promise<void> {
  await tab.page.getByLabel(label, { exact: true }).selectOption({ label: option });
}

async function beginSharing(tab: Tab): Promise<void> {
  await tab.press("My items");
  await tab.page.getByText("Address", { exact: true }).click();
  await tab.press("Share");
}

test("Sharing_FromALinkToItsEnd_LetsTheContactReadOnlyMeanwhile", async () => {
  const { person, anna, ben } = await annaAndBen();
  const tab = await app.newDevice({ permissions: ["clipboard-read", "clipboard-write"] });

  // Ben's link survives the sign-in, and adds nobody by itself.
  await tab.visit(`#/contacts/add/${await ben.contacts.invitation()}`);
  await tab.signIn(person);
  await tab.trySecret(SECRET);
  await tab.sees("The link does not say whose it is");
  await tab.inspect("contact-link");
  await anna.refresh();
  expect(await anna.contacts.list()).toEqual([]);
  await tab.fill("Name", "Ben");
  await tab.press("Add");
  await tab.sees("Ben must add you too");
  await tab.inspect("contacts");
  expect(tab.page.url()).toBe(`${APP}/#/contacts`);

  const link = await scan(tab);
  expect(link).toBe(`${APP}/#/contacts/add/${await anna.contacts.invitation()}`);
  await tab.control("Copy my link").last().click();
  await tab.sees("Link copied");
  expect(await tab.page.evaluate(() => navigator.clipboard.readText())).toBe(link);
  await ben.contacts.add("Anna", link);

  await tab.press("Shared");
  await tab.sees("You share nothing right now");
  await beginSharing(tab);
  await choose(tab, "With whom", "Ben");
  await tab.fill("What for", "to send a parcel");
  await choose(tab, "How long", "Until a day that I choose");
  await tab.fill("Last day", "2020-01-31");
  await tab.sees("Choose today or a later day");
  await tab.fill("Last day", "2099-01-31");
  await tab.sees("Ben must add you too");
  await tab.inspect("share-dialog");
  const sentence = await tab.page.getByText("until the end of 31 January 2099").innerText();
  await tab.press("Share");
  await tab.sees("You can stop it under Shared");

  // The list does not wait for the history.
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await tab.page.context().route(`${realm.vault.address}/*/History`, (route) => released.then(() => route.continue()));
  await tab.press("Shared");
  await tab.sees("to send a parcel");
  await tab.sees("Looking up when it was read");
  release();
  await tab.sees("Not read");

  const [given] = await ben.shares.sharedWithMe();
  expect(given).toMatchObject({ until: new Date(2099, 1, 1), consent: { purpose: "to send a parcel" } });
  expect(given!.consent.text).toContain(sentence);
  expect(await sharedText(ben)).toBe("1 Mill Lane");
  await anna.refresh();
  await eventually(
    () => anna.history(),
    ({ lastRead }) => lastRead.size > 0,
  );
  await tab.press("With me");
  await tab.sees("Nothing is shared with you");
  await tab.press("By me");
  await tab.sees("Last read");
  await tab.inspect("shared-by-me");

  await tab.press("Stop sharing");
  await tab.sees("Copies that they have already made stay with them");
  await tab.press("Stop sharing");
  await tab.seesHeading("Ended");
  await expect(ben.shares.getShared(given!)).rejects.toMatchObject({ failure: "grantEnded" });

  await tab.press("Receipt for Address");
  const receipt = await VaultReceipt.verify((await saved(tab)).text, VAULT_KEYS);
  expect(receipt).toMatchObject({ signed: { grant: given!.id }, confirmation: { withdrawn: expect.any(Date) } });
});

test("Contacts_ByOneLinkAndItsNumber_HearOfASharedItemByNameAndOfAnAsk", async () => {
  const { person, anna } = await annaAndBen();
  const other = new Person("ben");
  const ben = await other.settleIn();
  const tab = await (await app.newDevice()).enter(person, `#/contacts/add/${await ben.contacts.invitation()}`);
  await tab.fill("Name", "Ben");
  await tab.press("Add");
  const number = await tab.page.getByText(/^\d{4} \d{4}$/).innerText();

  const bens = await (await app.newDevice()).enter(other);
  await bens.sees("Somebody wants to be your contact");
  await bens.inspect("introduction");
  await bens.press("Enter their number");
  await bens.fill("Name", "Anna");
  await bens.fill("Their link or number", number.slice(1));
  await bens.press("Add");
  await bens.sees("Nobody has sent you this number");
  await bens.inspect("contact-number");
  await bens.fill("Their link or number", number);
  await bens.press("Add");
  await bens.seesNoMore("Somebody wants to be your contact");

  await beginSharing(tab);
  await choose(tab, "With whom", "Ben");
  await tab.fill("What for", "to send a parcel");
  await tab.press("Share");
  await tab.sees("You can stop it under Shared");
  await anna.refresh();
  await anna.asks.ask((await anna.contacts.list())[0]!, "passport", WORDS);
  await bens.page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  await bens.sees("Anna shares “Address” with you.");
  await bens.sees("Anna asks you for “Passport”.");
  expect(await bens.page.getByText("must add you too").count()).toBe(0);
  await bens.inspect("arrivals");
  await bens.press("Show me");
  await bens.page.getByRole("listitem").getByText("Address", { exact: true }).waitFor();
  await bens.inspect("named-share");

  // Only the ask that comes afterwards is new, also after a reload.
  await bens.press("My items");
  await bens.seesNoMore("New for you");
  await anna.asks.ask((await anna.contacts.list())[0]!, "birthdate", WORDS);
  await bens.page.reload();
  await bens.unlock();
  await bens.sees("Anna asks you for “Date of birth”.");
  expect(await bens.page.getByText(/Anna (shares|asks)/).count()).toBe(1);
  await bens.press("Dismiss");
  await bens.seesNoMore("New for you");
});

test("Receiving_HostileTextsAndAnHtmlFile_StayTextAndADownload_AndAsksAreSettled", async () => {
  const { person, anna, ben } = await annaAndBen();
  const [, toAnna] = await Promise.all([meet(anna, "Ben", ben), meet(ben, "Anna", anna)]);
  const page = await ben.put(`<h1>Inside the file</h1>${MARKUP}`, { name: HOSTILE, type: "text/html", file: "page.html" });
  const note = await ben.put(`The door code is ${MARKUP}`, { name: "Note", type: "text/plain" });
  await ben.shares.share(page, toAnna, { purpose: HOSTILE, controller: HOSTILE, text: `${HOSTILE}\n`.repeat(30) }, tomorrow());
  await ben.shares.share(note, toAnna, { ...WORDS, purpose: "to water the plants" }, tomorrow());
  await ben.asks.ask(toAnna, "address", { ...WORDS, text: `Please!\nWhat for: ${MARKUP}` });
  await ben.asks.ask(toAnna, HOSTILE, { ...WORDS, purpose: "out of curiosity" });

  const tab = await (await app.newDevice()).enter(person, "#/shared/with-me");
  const press = (button: string, card: string) =>
    tab.page.getByRole("listitem").filter({ hasText: card }).getByRole("button", { name: button }).last().click();
  await tab.sees("to water the plants");
  await tab.sees("out of curiosity");
  await tab.inspect("shared-with-me");
  await press("Open", "to water the plants");
  await tab.sees(`The door code is ${MARKUP}`);
  expect((await saved(tab)).name).toBe("Note.txt");
  await press("Open", MARKUP);
  await tab.sees("HTML files cannot be shown here");
  await tab.inspect("received-item");
  expect(await tab.page.locator("img, iframe, object, embed").count()).toBe(0);
  expect(await tab.page.getByText("Inside the file").count()).toBe(0);
  expect(await saved(tab)).toEqual({
    name: `_img src=x onerror=_throw 1___${"W".repeat(90)}.html`,
    text: `<h1>Inside the file</h1>${MARKUP}`,
  });

  await press("Decline", "out of curiosity");
  await tab.press("Decline");
  await tab.seesNoMore("out of curiosity");
  await tab.press("Answer");
  await choose(tab, "Answer with", "Address");
  await tab.inspect("answer-an-ask");
  await tab.press("Share");
  await tab.seesNoMore("Waiting for your answer");
  expect(await sharedText(ben)).toBe("1 Mill Lane");
  expect((await ben.shares.sharedWithMe()).map(({ consent }) => consent.text)).toEqual([expect.stringContaining("\n> What for: <img")]);
  await anna.refresh();
  expect(await anna.asks.list()).toEqual([]);
});

test("Contacts_AfterNewKeys_GetNothingUntilTheirOwnLinkConfirmsThem", async () => {
  const { person, anna, ben } = await annaAndBen();
  const cleo = await new Person("cleo").settleIn();
  await meet(anna, "Ben", ben);
  await anna.replaceKeys();
  await ben.asks.ask(await meet(ben, "Anna", anna), "address", WORDS);

  const tab = await (await app.newDevice()).enter(person, "#/shared");
  await tab.sees("A thief may be asking");
  expect(await tab.control("Answer").count()).toBe(0);
  await beginSharing(tab);
  await tab.sees("you have confirmed no contact since");
  await tab.press("Go to Contacts");
  await tab.sees("Not confirmed");

  await tab.press("Add a contact");
  await tab.fill("Name", " BEN");
  for (const [link, objection] of [
    [(await cleo.contacts.invitation()).slice(0, -20), "not one whole contact link"],
    [await anna.contacts.invitation(), "your own link"],
    [`Hello, add me: ${await cleo.contacts.invitation()} Love, Cleo`, "Another contact has this name"],
  ] as const) {
    await tab.fill("Their link or number", link);
    await tab.press("Add");
    await tab.sees(objection);
  }
  await tab.fill("Name", "Cleo");
  await tab.press("Add");
  await tab.press("Rename Ben");
  await tab.fill("Name", "Ben Miller");
  await tab.press("Rename");
  await tab.control("Confirm Ben Miller").waitFor();
  await tab.inspect("unconfirmed-contact");
  await beginSharing(tab);
  await choose(tab, "With whom", "Cleo");
  expect(await tab.page.locator("option:disabled").allTextContents()).toEqual(["Ben Miller"]);
  await tab.press("Cancel");

  await tab.visit("#/contacts");
  await tab.press("Confirm Ben Miller");
  await tab.fill("Their link or number", await cleo.contacts.invitation());
  await tab.press("Confirm");
  await tab.sees("belongs to another account");
  await tab.fill("Their link or number", await ben.contacts.invitation());
  await tab.press("Confirm");
  await tab.seesNoMore("Not confirmed");
  await tab.press("Remove Cleo");
  await tab.press("Remove");
  await tab.sees("Contact removed");
  await anna.refresh();
  expect(await anna.contacts.list()).toMatchObject([{ name: "Ben Miller" }]);
  expect(await anna.contacts.unconfirmed()).toEqual([]);
});

test("HybridKey_OfAnOlderVault_IsOfferedOnceAndCanBeTurnedOnAndOff", async () => {
  const { person, anna, ben } = await annaAndBen();
  const offer = "Protect what others share with you for longer";
  await anna.hybridKey.remove();
  await meet(anna, "Ben", ben);
  const tab = await (await app.newDevice()).enter(person);
  await tab.press("Shared");
  await tab.sees(offer);
  await tab.inspect("hybrid-offer");
  await tab.press("No, thanks");
  await tab.seesNoMore(offer);
  expect(await anna.hybridKey.isPublished()).toBe(false);

  await tab.press("With me");
  await tab.press("Turn on");
  await tab.sees("is on for new shares");
  await ben.shares.share(await ben.put("2 Hill Road", { name: "Address" }), await meet(ben, "Anna", anna), WORDS, tomorrow());
  await tab.press("Turn off");

  await tab.sees("encryption is off");
  await tab.sees("Sent to you with quantum-safe encryption");
  await tab.inspect("hybrid-share");
  expect(await anna.hybridKey.isPublished()).toBe(false);
});

test("HybridKey_TurningOnFailsAfterNoThanks_SaysSo", async () => {
  const { person, anna } = await annaAndBen();
  await anna.hybridKey.remove();
  const tab = await (await app.newDevice()).enter(person, "#/shared/with-me");
  await tab.press("No, thanks");
  await tab.sees("encryption is off");
  await tab.page.context().route(/\/PutSlot$/, (route) => route.abort());

  await tab.press("Turn on");

  await tab.sees("Protect what others share with you for longer");
  await tab.sees("It may still have worked");
  expect(await anna.hybridKey.isPublished()).toBe(false);
});

test("HybridKey_Foreign_IsReplacedAfterAWarningOfItsUnreadableShare", async () => {
  const [person, root] = [new Person("anna"), makeRoot("custodians")];
  const [anna, ben] = await Promise.all([person.settleIn(root), new Person("ben").settleIn()]);
  const [, toAnna] = await Promise.all([meet(anna, "Ben", ben), meet(ben, "Anna", anna)]);
  await publishForeignKey(root, await person.vaultOptions());
  await ben.shares.share(await ben.put("2 Hill Road", { name: "Address" }), toAnna, WORDS, tomorrow());

  const tab = await (await app.newDevice()).enter(person, "#/shared/with-me");

  await tab.sees("Ben shares something that you cannot open");
  await tab.inspect("hybrid-foreign");
  await tab.press("Turn on");
  await tab.sees("is on for new shares");
  expect(await anna.hybridKey.isPublished()).toBe(true);
});

test("Sharing_ReadersHybridKeyIsGone_AsksEachTime_AndTheVersionIsNoLongerCalledSafe", async () => {
  const { person, anna, ben, address } = await annaAndBen();
  const [toBen, toAnna] = await Promise.all([meet(anna, "Ben", ben), meet(ben, "Anna", anna), ben.hybridKey.publish()]);
  await anna.shares.share(address, toBen, WORDS, tomorrow());
  await ben.hybridKey.remove();
  await ben.asks.ask(toAnna, "address", WORDS);
  const tab = await (await app.newDevice()).enter(person, "#/shared");
  await tab.sees(/^Quantum-safe encryption$/);
  async function shareAfterTheQuestion(sharesBefore: number): Promise<void> {
    await tab.press("Share");
    await tab.sees("no longer available for this reader");
    await tab.inspect(`hybrid-downgrade-${sharesBefore}`);
    expect(await ben.shares.sharedWithMe()).toHaveLength(sharesBefore);
    await tab.page.getByLabel("Share with standard encryption this time").check();
    await tab.press("Share");
    await tab.seesNoMore("no longer available for this reader");
  }

  await tab.press("Answer");
  await choose(tab, "Answer with", "Address");
  await shareAfterTheQuestion(1);
  await beginSharing(tab);
  await choose(tab, "With whom", "Ben");
  await tab.fill("What for", "to send a letter");
  await shareAfterTheQuestion(2);

  expect(await ben.shares.sharedWithMe()).toMatchObject([{ isHybrid: false }, { isHybrid: false }, { isHybrid: true }]);
  await tab.press("Shared");
  await tab.sees("the same version was also shared with standard encryption");
  await tab.inspect("hybrid-mixed");
});
