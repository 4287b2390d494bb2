// Stage: web-rest
import { expect, test } from "vitest";
import { makeRoot } from "../../sdk/src/entries/new-key.js";
import { VaultClient, VaultPlace } from "../../sdk/src/entries/vault.js";
import { eventually } from "../../sdk/test/harness/logs.js";
import { Person } from "../../sdk/test/harness/person.js";
import { APP } from "../../sdk/test/harness/servers.js";
import { opened } from "../../sdk/test/vault/opened.js";
import { contactFileBy, linkBy, sharedText, tomorrow, WORDS } from "../../sdk/test/vault/people.js";
import { agreement } from "../src/texts/en/sharing.js";
import { useApp } from "./harness/app.js";
import { ownVault } from "./harness/own-vault.js";
import type { Tab } from "./harness/tab.js";

const app = useApp();

const NUMBER = /^\d{4} \d{4}$/;
const TEXT = "text/plain; charset=utf-8";

const card = ({ page }: Tab, text: string) => page.locator("li.share").filter({ hasText: text });
const readers = ({ page }: Tab) => page.locator("li.share h3").allTextContents();
const disabledOption = ({ page }: Tab, why: string) => page.locator(`optgroup[label="${why}"] option:disabled`).textContent();

/** The words that the app's dialog would store. */
const wordsFor = (who: string, what: string) => ({ ...WORDS, controller: who, text: agreement.sentence(who, what, "tomorrow") });

async function settled(name: string) {
  const [person, root] = [new Person(name), makeRoot("custodians")];
  return { name, person, root, vault: await person.settleIn(root) };
}

type Settled = Awaited<ReturnType<typeof settled>>;

async function meet({ vault }: Pick<Settled, "vault">, other: Pick<Settled, "name" | "vault">) {
  return vault.contacts.add(other.name, await other.vault.contacts.invitation());
}

/** Two contacts. Anna has stored her address. */
async function annaAndBen() {
  const [anna, ben] = await Promise.all([settled("Anna"), settled("Ben")]);
  const [toBen, toAnna] = await Promise.all([meet(anna, ben), meet(ben, anna)]);
  return { anna, ben, toBen, toAnna, address: await anna.vault.put("1 Mill Lane", { name: "Address", type: TEXT }) };
}

/** Anna has answered bank.example with her name and her address. */
async function annaAndBank() {
  const [anna, bank] = await Promise.all([settled("Anna"), opened()]);
  const fetchContactFile = async () => ({ status: 200, body: await contactFileBy(bank) });
  const vault = await VaultClient.open(anna.root, { ...(await anna.person.vaultOptions()), fetchContactFile });
  const [name, address] = [await vault.put("Anna Example", { name: "Who I am" }), await vault.put("1 Mill Lane", { name: "Address" })];
  await vault.requests.answer(await vault.requests.open(await linkBy(bank)), [name, null, address], []);
  return { person: anna.person, vault, name, address, toBank: (await vault.contacts.list())[0]! };
}

async function enter({ person }: Pick<Settled, "person">, fragment = ""): Promise<Tab> {
  return (await app.newDevice()).enter(person, fragment);
}

async function add(tab: Tab, name: string, linkOrNumber: string): Promise<void> {
  await tab.visit("#/contacts/add");
  await tab.fill("Their link or number", linkOrNumber);
  await tab.fill("Name", name);
  await tab.press("Add");
  await tab.page.getByRole("dialog").waitFor({ state: "hidden" });
}

async function remove(tab: Tab, name: string): Promise<void> {
  await tab.press("Contacts");
  await tab.press(`Remove ${name}`);
  await tab.sees("Shared and Activity keep what they have read");
  await tab.press("Remove");
  await tab.control(`Remove ${name}`).waitFor({ state: "detached" });
}

async function beginSharing(tab: Tab, item: { id: string }, reader?: string): Promise<void> {
  await tab.visit(`#/things/${item.id}`);
  await tab.press("Share");
  if (reader) {
    await tab.page.getByLabel("With whom").selectOption({ label: reader });
    await tab.fill("What for", "to send a letter");
  }
}

/** The log shows an event a moment after it happened. */
async function untilLogged(vault: VaultClient, readings: number): Promise<void> {
  await eventually(
    () => vault.refresh().then(() => vault.history()),
    ({ events }) => events.filter(({ event }) => event === "read").length >= readings,
  );
}

test("Contacts_AfterARemoval_ReconnectByLinkAndNumber_AndSharesWaitUntilThen", async () => {
  const { anna, ben, toBen, toAnna } = await annaAndBen();
  await ben.vault.contacts.introduce(toAnna);
  await anna.vault.refresh();
  await anna.vault.contacts.introduce(toBen);
  await anna.vault.shares.share(anna.vault.list()[0]!, toBen, WORDS, tomorrow());
  await ben.vault.shares.share(await ben.vault.put("4711", { name: "Door code" }), toAnna, wordsFor("Anna", "Door code"), tomorrow());
  await anna.vault.contacts.remove(toBen);

  const bens = await enter(ben, "#/shared");
  await bens.sees("If they cannot find it, add their link again");
  await add(bens, "Anna", await anna.vault.contacts.invitation());
  const number = await bens.page.getByText(NUMBER).innerText();
  await bens.press("Shared");
  await bens.sees("They see it only after they have added you");
  expect(await bens.page.getByText("Can read until").count()).toBe(0);
  await bens.inspect("share-waits");

  const annas = await enter(anna);
  await annas.sees("Somebody wants to be your contact");
  await add(annas, "Ben", number);
  await annas.sees("Ben shares “Door code” with you.");
  await bens.press("My items");
  await bens.press("Shared");
  await bens.sees("Can read until");
});

test("Number_OfANewContact_ShowsOnEachDeviceUntilItIsUsedOrHidden", async () => {
  const [anna, ben, cleo] = await Promise.all([settled("Anna"), settled("Ben"), settled("Cleo")]);
  const address = await anna.vault.put("1 Mill Lane", { name: "Address" });
  const first = await enter(anna);
  await add(first, "Ben", await ben.vault.contacts.invitation());
  const number = await first.page.getByText(NUMBER).innerText();
  await beginSharing(first, address, "Ben");
  await first.sees(number);

  const second = await enter(anna, "#/contacts");
  await second.sees(number);
  await add(second, "Cleo", await cleo.vault.contacts.invitation());
  await second.sees("Cleo must add you too");
  await second.inspect("contact-numbers");
  await ben.vault.contacts.introduce(await ben.vault.contacts.add("Anna", await ben.vault.contacts.invitationOf(number)));
  await second.page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  await second.seesNoMore(number);
  await second.press("They have added me");
  await second.seesNoMore(NUMBER);
});

test("Record_AfterContactsAndTheItemAreRemoved_StillSaysWhoReadWhat", async () => {
  const { anna, ben, toBen, address } = await annaAndBen();
  const cleo = await settled("Cleo");
  const [, toAnna] = await Promise.all([meet(anna, cleo), meet(cleo, anna)]);
  await anna.vault.shares.share(address, toBen, wordsFor("Ben", "Address"), tomorrow());
  // Cleo chooses the controller of her ask, and poses as Ben.
  await cleo.vault.asks.ask(toAnna, "address", wordsFor("Ben", "Address"));
  await anna.vault.refresh();
  await anna.vault.asks.answer((await anna.vault.asks.list())[0]!, address, tomorrow());
  await Promise.all([sharedText(ben.vault), sharedText(cleo.vault)]);
  await untilLogged(anna.vault, 2);

  const tab = await enter(anna);
  await remove(tab, "Ben");
  await remove(tab, "Cleo");
  await tab.visit(`#/things/${address.id}`);
  await tab.press("More");
  await tab.page.getByRole("menuitem", { name: "Delete" }).click();
  await tab.control("Restore").or(tab.control("Undo")).first().waitFor();
  await tab.visit(`#/things/${address.id}`);
  await tab.press("Delete for good");
  await tab.sees("Shared and Activity then keep only the name in your consent");
  await tab.press("Delete for good");
  await tab.page.getByRole("dialog").waitFor({ state: "hidden" });

  await tab.press("Shared");
  await tab.sees("A deleted item (“Address” in the consent)");
  expect(await readers(tab)).toEqual([2, 1].map((number) => `A removed contact (no. ${number}, “Ben” in the consent)`));
  await tab.inspect("removed-contacts");
  await tab.press("Activity");
  for (const number of [1, 2]) {
    await tab.sees(`Read by a removed contact (no. ${number}, “Ben” in the consent): a deleted item (“Address” in the consent)`);
  }
});

test("Activity_OfAReader_NamesTheItemAndItsOwner", async () => {
  const { anna, ben, toBen, address } = await annaAndBen();
  await anna.vault.shares.share(address, toBen, wordsFor("Ben", "Address"), tomorrow());
  await sharedText(ben.vault);
  await untilLogged(ben.vault, 1);

  await (await enter(ben, "#/activity")).sees("You read “Address”, which Anna shared with you");
});

test("Business_ThatWasRenamed_IsOneReader_AndIsOfferedNoShare", async () => {
  const { person, vault, address, toBank } = await annaAndBank();
  await vault.shares.share(address, await vault.contacts.rename(toBank, "My bank"), { ...WORDS, purpose: "unasked" }, tomorrow());

  const tab = await enter({ person }, "#/shared");
  await card(tab, "unasked").getByText("a business sees only your answers to its requests").waitFor();
  await card(tab, WORDS.purpose).getByText("Can read until").waitFor();
  expect(await readers(tab)).toEqual(["My bank (bank.example)", "My bank (bank.example)"]);
  await beginSharing(tab, address);
  expect(await disabledOption(tab, "Businesses get only answers to their requests")).toBe("My bank");
});

test("Business_AfterItAndAnAnswerAreRemoved_KeepsItsDomainAndWhatItAskedFor", async () => {
  const { person, vault, name, toBank } = await annaAndBank();
  await vault.contacts.remove(toBank);
  await vault.remove(name.id);
  await eventually(
    () => vault.history(),
    ({ events }) => events.some(({ event }) => event === "removed"),
  );

  const tab = await enter({ person }, "#/shared");
  await card(tab, "bank.example").getByText("A deleted item (“Name” in the consent)").waitFor();
  await tab.press("Activity");
  await tab.sees("You shared a deleted item (“Name” in the consent) with bank.example");
});

test("Contact_WhoDeletedTheirVault_CannotRead_GetsNoShare_AndLeavesReceipts", async () => {
  const { anna, ben, toBen, toAnna, address } = await annaAndBen();
  await anna.vault.shares.share(address, toBen, WORDS, tomorrow());
  await ben.vault.shares.share(await ben.vault.put("4711", { name: "Door code" }), toAnna, wordsFor("Anna", "Door code"), tomorrow());
  const tab = await enter(anna);
  const checked = tab.page.waitForResponse(/\/GetKeys$/);
  await beginSharing(tab, address, "Ben");
  await checked;
  await ben.vault.deleteAccount();

  await tab.press("Share");
  await tab.sees("This contact's vault no longer exists");
  await tab.press("Cancel");
  await tab.press("Shared");
  await tab.sees("Cannot read it, because their vault no longer exists");
  expect(await tab.page.getByText("Can read until").count()).toBe(0);
  await tab.press("With me");
  await card(tab, "Door code").getByText("Its owner's vault was deleted").waitFor();
  expect(await tab.control("Open").count()).toBe(0);
  await tab.inspect("owner-gone");
  await tab.press("Receipt");
  await Promise.all([tab.page.waitForEvent("download"), tab.press("Download")]);
  await tab.press("Close");
  await beginSharing(tab, address);
  expect(await disabledOption(tab, "Their vault no longer exists")).toBe("Ben");
  await tab.press("Cancel");

  // With the same login, Ben begins again. The share was for his former keys.
  await VaultClient.open(makeRoot("custodians"), await ben.person.vaultOptions());
  await tab.press("Shared");
  await tab.sees("They have new keys");
});

test("Open_OfAShareThatHasJustEnded_UpdatesItsCard", async () => {
  const { anna, ben, toBen, address } = await annaAndBen();
  const share = await anna.vault.shares.share(address, toBen, WORDS, tomorrow());
  const tab = await enter(ben, "#/shared/with-me");
  await tab.sees("You can read it until");
  // The share ends while the reading is on its way, so no refresh can update the card first.
  await tab.page.context().route(/\/Read$/, (route) => anna.vault.shares.endAccess(share.id).then(() => route.continue()));

  await tab.press("Open");
  await tab.sees("This is no longer shared");
  await tab.press("Close");

  await tab.sees(/^No longer shared$/);
  expect(await tab.control("Open").count()).toBe(0);
});

test("Shares_AfterARestore_AreCalledPausedInEachList", async () => {
  const { place, backUp, restore } = await ownVault(app, "paused-shares", [APP]);
  async function settledThere(name: string) {
    const { person, root } = await settled(name);
    const there = (await person.tokens()).forVault(VaultPlace.parse(place, { trust: "browser" }));
    return { name, person, vault: await VaultClient.open(root, { ...(await person.vaultOptions()), ...there }) };
  }
  const [anna, ben] = await Promise.all([settledThere("Anna"), settledThere("Ben")]);
  const [toBen] = await Promise.all([meet(anna, ben), meet(ben, anna)]);
  const address = await anna.vault.put("1 Mill Lane", { name: "Address", type: TEXT });
  await anna.vault.shares.share(address, toBen, WORDS, tomorrow());
  await anna.vault.putVersion(address.id, "2 Hill Road", address.card);
  await backUp();
  await restore();

  const bens = await enter(ben, "#/shared/with-me");
  await bens.press("Open");
  await bens.sees("This is no longer shared");
  await bens.press("Close");
  await bens.sees("You cannot read it right now");

  const tab = await enter(anna, "#/shared");
  await card(tab, "Ben")
    .getByText(/^Paused.*The sharing ends on/)
    .waitFor();
  expect(await tab.page.getByText("Can read until").count()).toBe(0);
  await tab.visit(`#/things/${address.id}`);
  await tab.sees("Sharing is paused, so nobody can read it right now");
  await tab.sees(/^Paused$/);

  await tab.page.getByRole("link", { name: "Check your shares" }).click();
  await tab.press("Resume the shares below");
  await tab.page.getByText("Your vault was restored from a backup").waitFor({ state: "detached" });
  const [shared] = await ben.vault.shares.sharedWithMe();
  expect(await (await ben.vault.shares.getShared(shared!)).data.text()).toBe("1 Mill Lane");
});
