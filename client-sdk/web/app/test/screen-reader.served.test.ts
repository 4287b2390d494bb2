// Stage: web-entrance
/** What the page gives to a screen reader, and what it takes for reading. orca.served.test.ts listens to a real one. */
import { expect, test } from "vitest";
import { makeRoot } from "../../sdk/src/entries/new-key.js";
import { beginSheet } from "../../sdk/src/entries/sheets.js";
import { Person } from "../../sdk/test/harness/person.js";
import { useApp } from "./harness/app.js";
import { choose, eventually, file, fromMenu, open } from "./harness/items.js";
import { pdfWithTexts } from "./harness/pdf.js";
import { giveCode, START } from "./harness/sheet-holder.js";
import type { Tab } from "./harness/tab.js";

const app = useApp();

const WARNING = "This page locks in a minute.";
const WHY = "This page locked itself after 15 minutes without use.";

const warningOf = ({ page }: Tab) => page.getByRole("alertdialog", { name: WARNING });

const liveTexts = async ({ page }: Tab) =>
  (await page.locator("[role=status], [role=alert], [aria-live], output").allTextContents()).map((text) => text.trim()).filter(Boolean);

/** Runs the page's own check of the time, as a tab does when it comes to the front. */
async function pass(tab: Tab, minutes: number): Promise<void> {
  await tab.moveClock(minutes);
  await tab.page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
}

/** Waits until the page has heard of the move. */
async function movingSelection({ page }: Tab, move: () => Promise<unknown>): Promise<void> {
  await page.evaluate("void (window.hasMoved = new Promise((end) => addEventListener('selectionchange', () => end(), true)))");
  await move();
  await page.evaluate("hasMoved");
}

async function inVault(fragment = ""): Promise<Tab> {
  const person = new Person();
  await person.settleIn();
  return (await app.newDevice()).enter(person, fragment);
}

test("IdleLock_OnlyTheCaretOrTheFocusMoves_CountsThatAsActivity", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await app.newDevice();
  // As with a screen reader, the keys have their effect, and the app hears none of them.
  await tab.page.addInitScript(() => addEventListener("keydown", (event) => event.stopImmediatePropagation(), true));
  await tab.enter(person, "#/protection/browser");
  await movingSelection(tab, () => tab.page.getByRole("heading", { name: "This browser" }).dblclick({ position: { x: 10, y: 10 } }));

  await pass(tab, 10);
  await movingSelection(tab, () => tab.page.keyboard.press("Shift+ArrowRight"));
  await pass(tab, 10);
  await tab.page.keyboard.press("Tab");
  await pass(tab, 13.5);

  expect([await tab.page.getByRole("navigation").count(), await warningOf(tab).count()]).toEqual([1, 0]);
});

test("IdleLock_OnlyTheAppMovesTheFocusAndTheSelection_LocksOnTimeAndSaysWhy", async () => {
  const tab = await inVault("#/protection/browser");
  const { page } = tab;
  const heading = page.getByRole("heading", { name: "This browser" });
  await page.locator("input").first().waitFor({ state: "attached" });
  await movingSelection(tab, () => heading.dblclick({ position: { x: 10, y: 10 } }));
  await pass(tab, 10);

  await page.evaluate("void (window.words = document.querySelector('h1').firstChild)");
  await movingSelection(tab, () => page.evaluate("getSelection().collapse(words, 3)"));
  await page.evaluate("words.data = 'Other words'");
  await movingSelection(tab, () => page.evaluate("getSelection().extend(words, 5)"));
  await page.evaluate("setTimeout(() => document.querySelector('nav a').focus())");
  await page.evaluate("Promise.resolve().then(() => document.querySelector('input').focus())");
  await page.evaluate("document.querySelector('nav a').click()");
  await tab.seesHeading("My items");
  await pass(tab, 4.1);
  await warningOf(tab).waitFor();
  await tab.inspect("lock-warning");
  await pass(tab, 1);

  await tab.seesHeading("Unlock your vault");
  await eventually(() => liveTexts(tab)).toEqual([`Unlock your vault. ${WHY}`]);
  await tab.inspect("locked-when-idle");
  await tab.unlock();
  await tab.press("Lock");
  await tab.seesHeading("Unlock your vault");
  await eventually(() => liveTexts(tab)).toEqual(["Unlock your vault."]);
});

test("LockWarning_WhileADialogIsOpen_LetsThePersonStayByKeyAndByMouse", async () => {
  const tab = await inVault();
  await fromMenu(tab, "New folder");
  await tab.fill("Name of the folder", "Tax");

  for (const stay of [() => tab.page.keyboard.press("Enter"), () => tab.press("Keep it open")]) {
    await pass(tab, 14.1);
    await warningOf(tab).waitFor();
    expect(await tab.page.locator(":focus").textContent()).toBe("Keep it open");
    await stay();
    await warningOf(tab).waitFor({ state: "hidden" });
  }

  await tab.page.keyboard.type("es");
  expect(await tab.page.getByLabel("Name of the folder", { exact: true }).inputValue()).toBe("Taxes");
});

test.each(["the time is over", "another tab has locked"])("LockWarning_DuringAnUpload_LetsNobodyStayOnce: %s", async (event) => {
  const tab = await inVault();
  const other = await app.beside(tab);
  await other.visit();
  await other.unlock();
  await tab.page.context().route(/\/Upload$/, () => undefined);
  await Promise.all([tab.page.waitForRequest(/\/Upload$/), choose(tab, "Add files", file("letter.txt", "Dear"))]);
  await pass(tab, 14.1);
  await warningOf(tab).waitFor();

  await (event === "the time is over" ? pass(tab, 1) : other.press("Lock"));
  await warningOf(tab).waitFor({ state: "hidden" });
  await tab.page.keyboard.press("Enter");

  await tab.seesHeading("Unlock your vault");
  await tab.sees(event === "the time is over" ? WHY : "This page was locked from another tab.");
});

test("Pdf_ThatNobodyScrolls_HasTheTextOf200PagesAndSaysHowToGetTheRest", async () => {
  const person = new Person();
  const texts = Array.from({ length: 210 }, (_, at) => (at === 3 ? "" : `Clause ${at + 1}`));
  await (await person.settleIn()).put(pdfWithTexts(texts), { name: "Lease", type: "application/pdf" });
  const tab = await (await app.newDevice()).enter(person);
  const read = () => tab.page.getByRole("document", { name: "Lease" }).getByRole("group").allTextContents();
  const spoken = texts.map((text) => text || "This page has no text that can be read aloud. It may be a scan.");

  await open(tab, "Lease");

  await eventually(read).toEqual([...spoken.slice(0, 200), ...Array(10).fill("Scroll to this page to load its text.")]);
  expect(await tab.page.locator("canvas").count()).toBeLessThan(5);
  await tab.page.getByRole("group", { name: "Page 210" }).scrollIntoViewIfNeeded();
  await tab.sees("Clause 210");
});

test("Holder_WhoseWaitEnds_HearsOnlyThatAndHasTheHelpAndTheWarning", async () => {
  const [person, key] = [new Person(), makeRoot("custodians")];
  const vault = await person.settleIn(key);
  const draft = await beginSheet({ custodians: await person.custody(), key, vault, kind: "trusted", waitMs: 2000 });
  const code = draft.code.format();
  await draft.finish(code.slice(-4));
  const tab = await app.newDevice();
  await tab.visit("#/sheet");
  await giveCode(tab, code.slice(1));
  await eventually(() => tab.page.getByRole("alert").allInnerTexts()).toEqual([expect.stringContaining("seven groups")]);
  await giveCode(tab, code);

  await tab.press(START);

  await tab.seesHeading("The waiting time is over");
  await eventually(() => liveTexts(tab)).toEqual(["The waiting time is over."]);
  await tab.press("Open the sheet");
  await tab.sees("This vault is empty");
  expect(await tab.control("Help").getAttribute("href")).toBe("help/index.html");
  await tab.inspect("holder-help");
  await pass(tab, 14.1);
  await tab.press("Keep it open");
  await pass(tab, 14.1);
  await warningOf(tab).waitFor();
  await pass(tab, 1);
  await eventually(() => liveTexts(tab)).toEqual([`Use a recovery sheet. ${WHY}`]);
  await tab.inspect("holder-locked-when-idle");
});
