// Stage: web-sheets
/** The screens for somebody who has the code of a recovery sheet. The SDK makes the sheets. */
import { expect, test } from "vitest";
import { VaultFolders } from "../../sdk/src/entries/folders.js";
import { makeRoot } from "../../sdk/src/entries/new-key.js";
import { beginSheet, deleteSheet, listSheets, type SheetKind, stopSheet, tidySheets } from "../../sdk/src/entries/sheets.js";
import { VaultClient } from "../../sdk/src/entries/vault.js";
import { NEW_SECRET } from "../../sdk/test/harness/owner.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { APP } from "../../sdk/test/harness/servers.js";
import { holderOf } from "../../sdk/test/harness/sheet-owner.js";
import { realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { ALL_LEVELS, keyFile } from "./harness/levels.js";
import { downloadPlain, exportAll, giveCode, START } from "./harness/sheet-holder.js";
import { seesInActivity } from "./harness/sheets.js";
import type { Tab } from "./harness/tab.js";
import { choose, contentsOf, downloaded, eventually, open, rowsOf } from "./harness/items.js";

const app = useApp();

const WEEK_MS = 7 * 86_400_000;
const OPENED = "Somebody has opened your vault";
const ADDRESS = "<b>1 Main Street</b>";

/** Somebody with a vault that has an address, and with one sheet. */
async function ownerWithSheet(kind: SheetKind, waitMs: number, level: "custodians" | "own" = "custodians") {
  const [person, key] = [new Person(), makeRoot(level)];
  const vault = await (level === "own" ? VaultClient.open(key, await person.vaultOptions()) : person.settleIn(key));
  const address = await vault.put(ADDRESS, { name: "Address" });
  const owner = { custodians: await person.custody(), key, vault };
  const draft = await beginSheet({ ...owner, kind, waitMs });
  const [code, link] = [draft.code.format(), draft.code.link(`${APP}/`)];
  const sheet = await draft.finish(code.slice(-4));
  const state = async () => (await listSheets(owner.custodians)).sheets[0]!.state;
  return { ...owner, person, address, sheet, code, link, state };
}

async function atCodeForm(): Promise<Tab> {
  const tab = await app.newDevice();
  await tab.visit();
  await tab.press("I have a recovery sheet");
  await tab.seesHeading("Use a recovery sheet");
  return tab;
}

/** Keeps the browser from the nodes with these indexes, until `unrouteAll`. */
async function cut({ page }: Tab, ...nodes: number[]): Promise<void> {
  for (const at of nodes) {
    await page.context().route(`${realm.set.nodes[at]!.address}/**`, (route) => route.abort("connectionrefused"));
  }
}

/** All that the origin has stored, as text. */
async function storedBy({ page }: Tab): Promise<string> {
  const { origins } = await page.context().storageState({ indexedDB: true });
  const rest = await page.evaluate(`(async () => {
    const files = await Array.fromAsync((await navigator.storage.getDirectory()).keys());
    return [files, await caches.keys(), sessionStorage.getItem("return-to"), Object.keys(sessionStorage).filter((key) => key !== "unsaved")];
  })()`);
  const databases = origins.flatMap((origin) => (origin as { indexedDB?: { stores: { records: unknown[] }[] }[] }).indexedDB ?? []);
  const local = origins.flatMap(({ localStorage }) => localStorage.filter(({ name }) => name !== "language"));
  return JSON.stringify([databases.flatMap(({ stores }) => stores.flatMap(({ records }) => records)), local, rest]);
}

test("Holder_WithTheLinkAndNoLogin_WaitsReadsAndExportsAndLeavesNothing", async () => {
  const { key, vault, address, code, link, state } = await ownerWithSheet("trusted", 2000);
  await vault.putVersion(address.id, "2 Side Road", address.card);
  await (await VaultFolders.open(vault)).edit([{ kind: "makeFolder", path: "Will/Copies" }]);
  const tab = await app.newDevice();
  const sent: string[] = [];
  tab.page.context().on("request", (request) => sent.push(request.url(), JSON.stringify(request.headers()), request.postData() ?? ""));
  await tab.visit();
  await tab.sees("New here?");
  const before = await storedBy(tab);

  await tab.page.goto("about:blank");
  await tab.page.goto(link);
  await tab.seesHeading("Use a recovery sheet");
  expect(await tab.page.getByLabel("Code", { exact: true }).inputValue()).toBe(code);
  const { entries } = await (await tab.page.context().newCDPSession(tab.page)).send("Page.getNavigationHistory");
  expect(entries.at(-1)!.url).toBe(`${APP}/#/sheet`);
  await tab.inspect("holder-link");
  await tab.press("Check the sheet");
  await tab.seesHeading("This sheet works");
  await tab.inspect("holder-idle");
  expect(await state()).toBe("idle");

  await tab.press(START);
  await tab.seesHeading("The waiting time is over");
  await tab.inspect("holder-ready");
  await tab.page.context().route(`${realm.vault.address}/**`, (route) => route.abort("connectionrefused"));
  await tab.press("Open the sheet");
  await tab.seesHeading("You have the key, but the vault does not open");
  await tab.sees("vault does not answer");
  await tab.inspect("holder-vault-fails");
  expect((await downloaded(tab, "Download the key")).content).toEqual(Buffer.from(key));
  await tab.page.context().unrouteAll();
  await tab.press("Try again");
  await eventually(() => rowsOf(tab, "Stored items")).toEqual(["Will", "Address"]);
  await tab.inspect("holder-items");
  await open(tab, "Will", "Stored items");
  expect([await rowsOf(tab, "Stored items"), await tab.page.getByRole("main").getByRole("button").count()]).toEqual([["Copies"], 0]);
  await tab.page.goBack();
  await open(tab, "Address", "Stored items");
  await tab.sees("2 Side Road");
  await tab.inspect("holder-item");
  const offered = await tab.page
    .getByRole("main")
    .getByRole("button")
    .evaluateAll((all) => all.map((one) => one.ariaLabel ?? one.textContent));
  expect(offered).toEqual(["Copy", "Download", "Show version 1", "Download version 1"]);
  expect(String((await downloaded(tab, "Download version 1")).content)).toBe(ADDRESS);
  await tab.press("Download everything");
  await tab.inspect("holder-export");
  expect(await downloadPlain(tab)).toEqual({ "Address.txt": "2 Side Road" });
  expect((await downloaded(tab, "Download the key")).content).toEqual(Buffer.from(key));
  expect(await exportAll(tab)).toMatchObject({ "attributes/Address v2": "2 Side Road", "attributes/Address v1": ADDRESS });

  expect(await storedBy(tab)).toBe(before);
  expect(sent.filter((text) => text.replaceAll("-", "").includes(code.replaceAll("-", "")))).toEqual([]);

  await tab.moveClock(16);
  await tab.page.keyboard.press("Shift");
  await tab.sees("This page is locked");
  expect(await tab.page.getByLabel("Code", { exact: true }).inputValue()).toBe("");
  await tab.inspect("holder-locked");
});

test("Holder_MistypesAndMeetsCustodiansThatAreDown_GetsTheNextStepEachTime", async () => {
  const { custodians, key, vault, sheet, code } = await ownerWithSheet("drawer", WEEK_MS);
  app.settings.custodians = { ...realm.set, nodes: realm.set.nodes.map((node, at) => ({ ...node, operator: `Trust ${at + 1}` })) };
  const tab = await atCodeForm();
  const calls: string[] = [];
  tab.page.context().on("request", (request) => request.url().startsWith(APP) || calls.push(request.url()));
  for (const [typed, advice] of [
    [code.slice(0, -1), "seven groups of four"],
    [`${code.slice(0, -1)}U`, "never a U"],
    [`${code.slice(0, -1)}${code.endsWith("7") ? "8" : "7"}`, "There is a typing mistake"],
  ] as const) {
    await giveCode(tab, typed);
    await tab.sees(advice);
  }
  expect(calls).toEqual([]);
  await tab.inspect("holder-mistyped");
  await giveCode(tab, unknownCode());
  await tab.sees("No sheet with this code is known here");
  await tab.inspect("holder-unknown");

  await cut(tab, 0, 1, 2);
  await giveCode(tab, code.toLowerCase());
  await tab.sees("Too few custodians answer");
  await tab.page.context().unrouteAll();
  await cut(tab, 0, 1);
  await tab.page.getByLabel("Code", { exact: true }).press("Enter");
  await tab.sees("waiting time of 7 days");
  await tab.press(START);
  await tab.sees("No answer from Trust 1 and Trust 2");
  await tab.inspect("holder-waiting");
  const event = String((await downloaded(tab, "Download a calendar entry")).content).replaceAll("\r\n ", "");
  const { until } = await holderOf({ code }).check();
  expect(event).toContain(`DTSTART:${until!.toISOString().slice(0, 19).replace(/[-:]/g, "")}Z`);
  expect(event).toContain(`${APP}/#/sheet\r\n`);
  expect(event.replaceAll("-", "").toUpperCase()).not.toContain(code.replaceAll("-", ""));

  const later = await atCodeForm();
  await giveCode(later, code);
  await later.sees("The wait has not started at Trust 1 and Trust 2");
  await later.inspect("holder-unclaimed");
  await later.press("Start it there too");
  await later.seesNoMore("The wait has not started");
  await later.seesHeading("The waiting time has started");

  await stopSheet(custodians, sheet);
  await later.page.evaluate(() => dispatchEvent(new Event("focus")));
  await later.seesHeading("This sheet was stopped");
  await later.inspect("holder-stopped");
  await deleteSheet({ custodians, key, vault }, sheet);
  await later.press("Check again");
  await later.seesHeading("This sheet no longer works");
  await later.inspect("holder-deleted");
  await later.press("Close");
  await later.sees("New here?");
});

test("Owner_WithAStoppedSheetFromTheDrawer_SignsInResumesItAndChoosesANewSecret", async () => {
  const { person, custodians, key, vault, sheet, code } = await ownerWithSheet("drawer", WEEK_MS);
  await stopSheet(custodians, sheet);
  await tidySheets({ custodians, key, vault });
  const tab = await atCodeForm();
  await tab.fill("Code", code);
  await tab.signIn(person, "Sign in first");
  await tab.seesHeading("Use a recovery sheet");
  expect(await tab.page.getByLabel("Code", { exact: true }).inputValue()).toBe("");

  await giveCode(tab, code);
  await tab.press("Resume the sheet");
  await tab.seesHeading("This is your own sheet");
  await tab.inspect("holder-own");
  await tab.press("Open the sheet");
  await tab.page.getByLabel("New secret", { exact: true }).waitFor();
  await tab.inspect("holder-new-secret");
  await tab.chooseSecret(NEW_SECRET, "Save the new secret");

  await eventually(() => rowsOf(tab)).toEqual(["Address"]);
  expect(tab.page.url()).not.toContain("sheet");
  expect((await storedBy(tab)).replaceAll("-", "")).not.toContain(code.replaceAll("-", ""));
  await tab.visit("#/protection/sheets");
  await tab.sees("Opened with your sign-in");
  expect(await tab.page.getByText(OPENED).count()).toBe(0);
  await tab.press("Lock");
  await tab.unlock(NEW_SECRET);
});

test("Owner_WhoseSheetForTheDrawerAThiefOpensWithTheLogin_IsWarnedOfEachOpening", async () => {
  const { person, custodians, code } = await ownerWithSheet("drawer", WEEK_MS);
  const thief = holderOf({ code }, { login: custodians });
  await thief.open();
  const tab = await app.newDevice();
  await tab.visit();
  await tab.signIn(person);
  await tab.seesHeading("Unlock your vault");
  await tab.sees("It was opened with your sign-in");
  await tab.inspect("sheet-by-login-locked");

  await tab.unlock();
  await tab.visit("#/protection");
  await tab.control("Replace my key").waitFor();
  await tab.control(/^Recovery sheets.*Needs your attention/).waitFor();
  await tab.inspect("sheet-by-login");
  await tab.visit("#/protection/sheets");
  await eventually(() => tab.page.locator(".sheets .badge").allInnerTexts()).toEqual(["Opened"]);
  await tab.inspect("sheet-by-login-list");
  await tab.visit("#/protection");
  await tab.press("I know who it was");
  await tab.control(/^Recovery sheets.*Ready/).waitFor();
  await tab.seesNoMore(OPENED);

  await thief.open();
  await tab.comeBack();
  await tab.sees(OPENED);
});

/** The owner starts the wait, comes back after it, and chooses a new secret. A thief with the same code may take one step. */
async function getInAfterTheWait(theft?: "claims first" | "opens first" | "opens next") {
  const { person, code } = await ownerWithSheet("trusted", 1000);
  const [tab, thief] = [await app.newDevice(), holderOf({ code })];
  await tab.visit("#/sheet");
  await tab.signIn(person, "Sign in first");
  await giveCode(tab, code);
  await tab.seesHeading("This sheet works");
  await (theft === "claims first" ? thief.claim() : undefined);
  await tab.press(START);
  await tab.seesHeading("This is your own sheet");
  await tab.page.reload();
  await giveCode(tab, code);
  await (theft === "opens first" ? thief.open() : undefined);
  await tab.press("Open the sheet");
  await tab.page.getByLabel("New secret", { exact: true }).waitFor();
  await (theft === "opens next" ? thief.open() : undefined);
  await tab.chooseSecret(NEW_SECRET, "Save the new secret");
  await eventually(() => rowsOf(tab)).toEqual(["Address"]);
  return { tab, thief };
}

test("Owner_OpensTheirSheetAfterTheWait_IsWarnedOnlyOfEachLaterOpening", async () => {
  const { tab, thief } = await getInAfterTheWait();
  await tab.sees("Sheet 1 still opens without a wait");
  await tab.inspect("holder-back-in");
  await seesInActivity(tab, "Your vault was created");
  await tab.inspect("holder-activity");
  expect(await tab.page.getByText("got new keys").count()).toBe(0);
  await tab.visit("#/protection/sheets");
  await tab.sees("Whoever has it can open it until");
  expect(await tab.page.locator(".notice.danger").allInnerTexts()).toEqual([]);

  await thief.open();
  await tab.comeBack();
  await tab.press("I know who it was");
  await thief.open();
  await tab.press("Lock");
  await tab.seesHeading("Unlock your vault");
  await tab.sees(OPENED);
});

test.each([
  ["claims first", "Somebody is using your recovery sheet"],
  ["opens first", OPENED],
  ["opens next", OPENED],
] as const)("Owner_OpensTheirSheetAfterTheWait_IsWarnedOfAThief: who %s", async (theft, warning) => {
  const { tab } = await getInAfterTheWait(theft);

  await tab.visit("#/protection/sheets");
  await tab.control("Delete: Sheet 1").waitFor();

  await tab.sees(warning);
});

test("Holder_SignedInWithAVaultOfTheirOwn_OnlyReadsTheSheetsVaultAndKeepsTheirs", async () => {
  const { link } = await ownerWithSheet("drawer", 1000);
  const brother = new Person();
  await (await brother.settleIn()).put("mine", { name: "Diary" });
  const tab = await (await app.newDevice()).enter(brother);
  await eventually(() => rowsOf(tab)).toEqual(["Diary"]);

  await tab.page.goto(link);
  await tab.press("Check the sheet");
  await tab.press(START);
  await tab.press("Open the sheet");
  await tab.sees("Read only");
  await eventually(() => rowsOf(tab, "Stored items")).toEqual(["Address"]);

  await tab.press("Lock");
  await tab.press("Back");
  await tab.unlock();
  await eventually(() => rowsOf(tab)).toEqual(["Diary"]);
  expect(await contentsOf(await brother.recover())).toEqual({ Diary: "mine" });
});

test("Back_AfterALinkThatCameWhileTheWorkerChanged_LeadsToThePlaceBeforeAndNotToTheCode", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await (await app.newDevice()).enter(person, "#/shared");

  // A browser changes the address at once, and sends "hashchange" later. This lock falls between the two.
  await tab.control("Lock").evaluate((lock: HTMLElement, link) => {
    location.assign(link);
    lock.click();
  }, `#sheet=${unknownCode()}`);
  await tab.sees("The code from your sheet is filled in");
  await tab.press("Back");

  await tab.unlock();
  expect(tab.page.url()).toBe(`${APP}/#/shared`);
});

test("Owner_WithASheetOfAnotherKey_GetsNoNewSecretAndNoVault", async () => {
  const person = new Person();
  await person.settleIn();
  const draft = await beginSheet({ custodians: await person.custody(), key: makeRoot("custodians"), kind: "drawer" });
  const code = draft.code.format();
  await draft.finish(code.slice(-4));
  const tab = await app.newDevice();
  await tab.visit();
  await tab.signIn(person);
  await tab.press("I can't get in");
  await tab.press(/^I have a recovery sheet/);
  await giveCode(tab, code);
  await tab.press("Open the sheet");

  await tab.sees("The vault does not let this sheet in");
  await tab.press("Close");
  await tab.unlock(SECRET);
});

test("Owner_WhoOnlyReadsWithASheetWithoutAPass_GetsInByTheLogin", async () => {
  const [person, key] = [new Person(), makeRoot("custodians")];
  await (await person.settleIn(key)).put(ADDRESS, { name: "Address" });
  const draft = await beginSheet({ custodians: await person.custody(), key, kind: "drawer" });
  const code = draft.code.format();
  await draft.finish(code.slice(-4));
  const tab = await app.newDevice();
  await tab.visit("#/sheet");
  await tab.signIn(person, "Sign in first");
  await giveCode(tab, code);
  await tab.press("Open the sheet");
  expect((await downloaded(tab, "Download the key")).content).toEqual(Buffer.from(key));
  await tab.press("Only read my items");

  await eventually(() => rowsOf(tab)).toEqual(["Address"]);
});

test("Owner_WhoHasLostTheKeyFile_GetsANewOneFromTheSheet", async () => {
  Object.assign(app.settings, ALL_LEVELS);
  const { person, code } = await ownerWithSheet("drawer", WEEK_MS, "own");
  const tab = await app.newDevice();
  await tab.visit("#/sheet");
  await tab.signIn(person, "Sign in first");
  await giveCode(tab, code);
  await tab.press("Open the sheet");
  const { content } = await downloaded(tab, "Download the key");
  await tab.inspect("holder-key-file");
  await tab.press("Open my vault");
  await eventually(() => rowsOf(tab)).toEqual(["Address"]);

  await tab.press("Lock");
  await choose(tab, "Choose the key file", keyFile(content));
  await eventually(() => rowsOf(tab)).toEqual(["Address"]);
});

test("Holder_InAnAppWithoutAVault_DownloadsTheKey", async () => {
  delete app.settings.vault;
  const { key, code } = await ownerWithSheet("trusted", 1000);
  const tab = await atCodeForm();
  await giveCode(tab, code);
  await tab.press(START);
  await tab.press("Open the sheet");

  expect((await downloaded(tab, "Download the key")).content).toEqual(Buffer.from(key));
  await tab.inspect("holder-bare-key");
});

test("Holder_WithAWrongClock_IsToldToSetIt", async () => {
  const { code } = await ownerWithSheet("trusted", WEEK_MS);
  const tab = await app.newDevice();
  const started = tab.page.waitForEvent("worker");
  await tab.visit("#/sheet");
  await (await started).evaluate("{ const now = Date.now; Date.now = () => now() - 185 * 60_000; }");
  await giveCode(tab, code);

  await tab.sees("This device's clock is wrong");
  await tab.sees("It is about 3 hours behind.");
});

/** A code with a right checksum, which no sheet has. */
function unknownCode(): string {
  const alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
  const check = Number((1021n - (32n ** 27n % 1021n)) % 1021n);
  return `1${"0".repeat(25)}${alphabet[check >> 5]}${alphabet[check % 32]}`;
}
