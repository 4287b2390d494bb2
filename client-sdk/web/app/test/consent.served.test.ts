// Stage: web-rest
import { expect, onTestFinished, test, vi } from "vitest";
import { VaultFolders } from "../../sdk/src/entries/folders.js";
import { ItemKey } from "../../sdk/src/vault/formats/item.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { opened } from "../../sdk/test/vault/opened.js";
import { tomorrow, WORDS } from "../../sdk/test/vault/people.js";
import { useApp } from "./harness/app.js";
import { startBank } from "./harness/bank.js";
import type { Tab } from "./harness/tab.js";

const app = useApp();

const FACTS = { Name: "Anna Lindqvist", "Date of birth": "1990-04-17", Address: "1 Mill Lane\nLeeds" };
const SCAN = "%PDF-1.7 the passport of Anna";

const question = ({ page }: Tab, name: string) => page.getByRole("group", { name, exact: true });

/** Anna has stored all that the sample bank asks for, and has begun an application there. */
async function applying(passport: string) {
  const person = new Person();
  const [bank, vault, tab] = await Promise.all([startBank(), person.settleIn(), app.newDevice()]);
  onTestFinished(bank.stop);
  for (const [name, text] of Object.entries(FACTS)) {
    await vault.put(text, { name, type: "text/plain" });
  }
  await vault.put(passport, { name: "Passport", file: "Passport.pdf" });
  await tab.page.goto(bank.address);
  await tab.press("Begin");
  return { person, bank, vault, tab };
}

test("Request_AnsweredInAnotherBrowser_ShowsTheCodeThatOpensTheAccountInTheFirst", async () => {
  const { person, tab } = await applying(SCAN);
  const other = await app.newDevice();
  await other.page.goto((await tab.control("Open my app").getAttribute("href"))!);
  await other.signIn(person);
  await other.trySecret(SECRET);

  await other.press("Agree and share");

  await other.seesHeading("Your answer is shared");
  await other.inspect("request-return");
  await tab.page.getByRole("textbox", { name: "The code" }).fill(await other.page.locator(".code").innerText());
  await tab.press("Open my account");
  await tab.seesHeading("Welcome, Anna Lindqvist");
  await other.press(/^Continue at/);
  await other.sees("This browser has begun no application");
});

test("Request_AfterTheBankRefusedAnAnswer_ReplacesItAndIsProposedNextTime", async () => {
  const { person, bank, vault, tab } = await applying("no scan");
  await tab.press("Open my app");
  await tab.signIn(person);
  await tab.trySecret(SECRET);
  await tab.press("Agree and share");
  await tab.press(/^Continue at/);
  await tab.sees("Passport: This is no JPEG, PNG, WebP or PDF file.");
  // The bank has the same version of an item for another purpose too.
  await vault.refresh();
  const [refused] = await vault.shares.list();
  const other = await vault.shares.share({ id: refused!.attribute, version: refused!.version }, refused!.reader, WORDS, tomorrow());

  await tab.press("Open my app");
  await tab.trySecret(SECRET);
  await question(tab, "Passport").getByRole("button", { name: "Change" }).click();
  await question(tab, "Passport")
    .locator("input[type=file]")
    .setInputFiles({ name: "scan.pdf", mimeType: "application/pdf", buffer: Buffer.from(SCAN) });
  await tab.sees("The reader sees it under the name of its question");
  await tab.inspect("request-replacing");
  await tab.press("Agree and share");
  await tab.press(/^Continue at/);
  await tab.seesHeading("Welcome, Anna Lindqvist");

  const stoppedOfEachAnswer = async () => {
    await vault.refresh();
    return (await vault.requests.answers()).map(({ shares }) => shares.filter(({ withdrawn }) => withdrawn).length);
  };
  expect(await stoppedOfEachAnswer()).toEqual([0, 4]);
  expect((await vault.shares.list()).filter(({ withdrawn }) => !withdrawn).map(({ id }) => id)).toContain(other.id);

  // Another application replaces nothing.
  await tab.page.goto(bank.address);
  await tab.press("Begin");
  await tab.press("Open my app");
  await tab.trySecret(SECRET);
  await tab.sees("From my items: Passport (2)");
  await tab.press("Agree and share");
  await tab.seesHeading("Your answer is shared");
  expect(await stoppedOfEachAnswer()).toEqual([0, 0, 4]);
});

test("Consent_ForARenamedItemWithAnotherFileName_ShowsBothNamesThatTheReaderSees", async () => {
  const [{ person, vault, tab }, ben] = await Promise.all([applying(SCAN), opened()]);
  // Earlier versions stored the name of the file beside any title.
  const sealing = vi.spyOn(ItemKey.prototype, "sealCard").mockImplementationOnce(function (this: ItemKey, card) {
    sealing.mockRestore();
    return this.sealCard({ ...card, file: "clinic.pdf" });
  });
  const letter = await vault.put(SCAN, { name: "Letter" });
  await (await VaultFolders.open(vault)).edit([{ kind: "rename", item: letter.id, name: "My passport" }]);
  await vault.contacts.add("Ben", await ben.vault.contacts.invitation());
  await ben.vault.asks.ask(await ben.vault.contacts.add("Anna", await vault.contacts.invitation()), "passport", WORDS);
  async function seesBothNames(): Promise<void> {
    await tab.sees("The reader sees its former name: Letter");
    await tab.sees("The reader also sees the file name: clinic.pdf");
  }

  await tab.press("Open my app");
  await tab.signIn(person);
  await tab.trySecret(SECRET);
  await seesBothNames();
  await tab.press("Decline");

  await tab.press(/^My passport/);
  await tab.press("Share");
  await seesBothNames();
  await tab.inspect("share-names");
  await tab.press("Cancel");

  await tab.visit("#/shared");
  await tab.press("Answer");
  await tab.page.getByLabel("Answer with").selectOption("My passport");
  await seesBothNames();
});
