// Stage: web-orca
/** What Debian's Orca says in Chromium. Playwright only prepares a screen, fills in the provider's forms, and moves the clock. */
import { expect, test } from "vitest";
import { makeRoot } from "../../sdk/src/entries/new-key.js";
import { beginSheet } from "../../sdk/src/entries/sheets.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { useApp } from "./harness/app.js";
import { open } from "./harness/items.js";
import { useOrca } from "./harness/orca.js";
import { pdfWithTexts } from "./harness/pdf.js";
import { START } from "./harness/sheet-holder.js";
import { printSheet } from "./harness/sheets.js";
import type { Tab } from "./harness/tab.js";

const orca = useOrca();
const app = useApp({}, orca.launch);

const WARNING = "This page locks in a minute";
const WHY = "This page locked itself after 15 minutes without use";

async function atFirstScreen(): Promise<Tab> {
  const tab = await app.newDevice();
  await tab.visit();
  await tab.sees("New here?");
  await orca.turnToApp();
  await orca.says("Your documents, safe even if you lose your phone");
  return tab;
}

async function inVault(person: Person): Promise<Tab> {
  const tab = await atFirstScreen();
  await tab.signIn(person);
  await orca.says("Unlock your vault");
  await tab.unlock();
  await orca.says("My items");
  return tab;
}

async function fill({ page }: Tab, label: string, text: string): Promise<void> {
  await orca.tabTo(page.getByLabel(label, { exact: true }));
  await orca.says(new RegExp(`${label} (entry|password text)`));
  await orca.type(text);
}

async function choose(tab: Tab, control: string): Promise<void> {
  await orca.tabTo(tab.control(control));
  await orca.says(control);
  await orca.press("Return");
}

test("Orca_SignUpIdleLockAndUnlock_SaysEachScreenTheWarningAndEachMistake", async () => {
  const tab = await atFirstScreen();
  await tab.signIn(new Person());
  await orca.says("Choose your secret");
  await fill(tab, "New secret", SECRET);
  await fill(tab, "Type the secret once more", `${SECRET}x\n`);
  await orca.says("That is not the same");
  await orca.press("BackSpace");
  await orca.press("Return");
  await orca.says("My items");

  await tab.moveClock(14.1);
  await orca.says(WARNING);
  await orca.says("Keep it open");
  // Orca reacts to the warning by itself. If that counted as reading, the page would now stay open.
  await tab.moveClock(1);
  await orca.says(`Unlock your vault. ${WHY}`);

  await orca.press("Tab");
  await orca.says("Show the secret");
  await orca.press("shift+Tab");
  await orca.says("Your secret password text");
  await orca.type("not my secret\n");
  await orca.says("That is not your secret");
  await orca.type(`${SECRET}\n`);
  await orca.says("My items");
});

test("Orca_ReadsTheCodeOfASheetForHalfAnHour_KeepsTheVaultOpen", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await inVault(person);
  await tab.openTopic("Recovery sheets");
  await tab.press("Make a recovery sheet");
  const code = await printSheet(tab, "drawer");
  await orca.tabTo(tab.control("I have printed it"));
  await orca.says("I have printed it");
  await orca.readTo(code.slice(0, 4));

  for (const character of code.slice(1, 4)) {
    await tab.moveClock(10);
    await tab.page.evaluate("void (window.hasMoved = new Promise((end) => addEventListener('selectionchange', () => end(), true)))");
    await orca.press("Right");
    await orca.says(character);
    await tab.page.evaluate("hasMoved");
  }

  await tab.moveClock(14.1);
  await orca.says(WARNING);
  await orca.says("Keep it open");
  await orca.press("Return");
  await tab.seesNoMore(WARNING);
  expect(await tab.page.locator(".sheet-code").textContent()).toBe(code);
});

test("Orca_WhileADialogIsOpen_SaysTheWarningAndReturnsToTheDialog", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await inVault(person);
  await choose(tab, "Add");
  await tab.page.locator("[role=menuitem]:focus").waitFor();
  await orca.press("End");
  await orca.says("New folder");
  await orca.press("Return");

  await tab.moveClock(14.1);
  await orca.says(WARNING);
  await orca.says("Keep it open");
  await orca.press("Return");

  await orca.says("Name of the folder entry");
});

test("Orca_AnHeirWaitsAndOpensAPdf_SaysThatTheWaitIsOverAndReadsEveryPage", async () => {
  const [person, key] = [new Person(), makeRoot("custodians")];
  const vault = await person.settleIn(key);
  const clauses = ["one", "two", "three", "four", "five", "six"].map((number) => `Clause ${number}`);
  await vault.put(pdfWithTexts(clauses), { name: "Will", type: "application/pdf" });
  const draft = await beginSheet({ custodians: await person.custody(), key, vault, kind: "trusted", waitMs: 5000 });
  const code = draft.code.format();
  await draft.finish(code.slice(-4));
  const tab = await atFirstScreen();

  await choose(tab, "I have a recovery sheet");
  await orca.says("Use a recovery sheet");
  await fill(tab, "Code", `${code}\n`);
  await orca.says("This sheet works");
  await choose(tab, START);
  await orca.says("The waiting time has started");
  await orca.says("The waiting time is over");
  await choose(tab, "Open the sheet");
  await orca.says("Stored items");
  expect(await orca.allSaid()).not.toContain("Sign in, and give the code again");

  await tab.sees("Will");
  await open(tab, "Will", "Stored items");
  await tab.sees("Clause six");
  await orca.tabTo(tab.control("Zoom in"));
  await orca.says("Zoom in");
  expect((await orca.readTo("Clause six")).match(/Clause \w+/g)).toEqual(clauses);
  await orca.tabTo(tab.control("Help"));
  await orca.says("Help link");
});
