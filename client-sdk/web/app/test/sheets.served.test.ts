// Stage: web-sheets
/** The owner's side of recovery sheets, at real servers. Holders act through the SDK. */
import { execFileSync } from "node:child_process";
import { mkdtemp } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { lockOut, makeRoot } from "../../sdk/src/entries/new-key.js";
import { listSheets, type NewSheetOptions } from "../../sdk/src/entries/sheets.js";
import { VaultClient } from "../../sdk/src/entries/vault.js";
import { NEW_SECRET } from "../../sdk/test/harness/owner.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { APP } from "../../sdk/test/harness/servers.js";
import { claimAndOpen, holderOf, openVaultBy, printSheet as printWithSdk, SHORT } from "../../sdk/test/harness/sheet-owner.js";
import { realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { giveCode } from "./harness/sheet-holder.js";
import { makeSheet, printSheet, seesInActivity, typeLastGroup } from "./harness/sheets.js";
import type { Tab } from "./harness/tab.js";
import { seesAmongChanges, typeSecret } from "./harness/theft.js";
import { choose, eventually, file } from "./harness/items.js";

const OPERATORS = ["Alder Trust", "Birch Notaries", "Cedar Bank", "Dogwood Cooperative", "Elm University"];

const CONTACT = "help@acme.example, +44 20 7946 0000, Acme <b>Vault</b> Limited, Customer Care, 100 Long Example Street, London EC1A 1AA";

const app = useApp({
  // The printed page must have room for these.
  contact: CONTACT,
  help: "https://support.acme.example/vault",
  extension: {
    chromium: `https://chromewebstore.google.com/detail/${"a".repeat(32)}`,
    firefox: "https://addons.mozilla.org/firefox/addon/acme-vault/",
  },
  custodians: {
    ...realm.set,
    nodes: realm.set.nodes.map((node, at) => ({ ...node, operator: OPERATORS[at], region: `Region ${at + 1}` })),
  },
});

const ELM = realm.set.nodes[4]!.address;

async function settle() {
  const [person, key] = [new Person("anna"), makeRoot("custodians")];
  const vault = await person.settleIn(key);
  return {
    person,
    vault,
    print: async (options: Partial<NewSheetOptions> = {}) => printWithSdk({ custodians: await person.custody(), key, vault }, options),
    states: async () => (await listSheets(await person.custody())).sheets.map(({ number, state }) => `${number} ${state}`),
    passes: async () => (await vault.passes.list()).length,
  };
}

/** Changes the app's set file. */
function leave(leavers: Record<number, "retired" | "gone">, newcomers: string[] = []): void {
  const nodes = app.settings.custodians.nodes.map((node: any, at: number) =>
    leavers[at] ? { ...node, retired: true, ...(leavers[at] === "gone" && { address: `https://${node.node_id}.invalid` }) } : node,
  );
  const added = newcomers.map((id) => ({ node_id: id, region: id, operator: id, address: `https://${id}.localhost` }));
  app.settings = { ...app.settings, custodians: { ...app.settings.custodians, nodes: [...nodes, ...added] } };
}

/** Prints the screen on both papers, and gives what a camera reads from its QR code. */
async function printAndScan({ page }: Tab): Promise<string> {
  const folder = process.env.SCREENSHOTS ?? (await mkdtemp(join(realm.folder, "sheet-")));
  await page.emulateMedia({ media: "print", colorScheme: "dark" });
  for (const language of ["de", "en"]) {
    await page.locator(".language select").selectOption(language, { force: true });
    await page.locator(`html[lang=${language}]`).waitFor();
    for (const format of ["A4", "Letter"]) {
      const pdf = await page.pdf({ format, path: join(folder, `sheet.${format}.${language}.pdf`) });
      expect(pdf.toString("latin1").match(/\/Type \/Page\b/g), `${format} ${language}`).toHaveLength(1);
    }
  }
  expect(await page.locator("body").innerText()).toBe(await page.locator(".sheet-page").innerText());
  await page.screenshot({ path: join(folder, "sheet.png") });
  await page.emulateMedia({ media: null, colorScheme: "light" });
  return execFileSync("zbarimg", ["--quiet", "--raw", "--nodbus", join(folder, "sheet.png")], { encoding: "utf8" }).trim();
}

/** A tab that shows a sheet's page. */
async function atPage(): Promise<{ tab: Tab; code: string }> {
  const tab = await (await app.newDevice()).enter((await settle()).person, "#/protection/new-sheet");
  await tab.fill("Label", "W".repeat(48));
  return { tab, code: await printSheet(tab, "drawer") };
}

test.each(["with", "without"])("Sheet_InABrowserThatAddsItsOwnMargins_PrintsOnOnePage: %s an extension", async (how) => {
  app.settings.extension = how === "with" ? app.settings.extension : undefined;
  const { page } = (await atPage()).tab;
  // Safari before 18.2 ignores @page, and prints a pixel as 0.8 pt instead of 0.75 pt.
  await page.evaluate(() => {
    for (const sheet of document.styleSheets) {
      const at = [...sheet.cssRules].findIndex((rule) => rule instanceof CSSPageRule);
      void (at >= 0 && sheet.deleteRule(at));
    }
  });
  const margin = { top: "20mm", right: "20mm", bottom: "20mm", left: "20mm" };
  await page.locator(".language select").selectOption("de");
  await page.locator("html[lang=de]").waitFor();
  // Real host names are longer than 127.0.0.1.
  await page.locator(".sheet-fallback li").evaluateAll((custodians) => custodians.forEach((one) => one.append(".custodian.example")));

  for (const format of ["A4", "Letter"]) {
    const path = process.env.SCREENSHOTS && join(process.env.SCREENSHOTS, `sheet.${format}.margins.pdf`);
    const pdf = await page.pdf({ format, margin, scale: 0.8 / 0.75, path });
    expect(pdf.toString("latin1").match(/\/Type \/Page\b/g), format).toHaveLength(1);
  }
});

test("Sheet_WithAFoldThroughItsQrCode_CanStillBeScanned", async () => {
  const { tab, code } = await atPage();
  const square = tab.page.locator(".qr-code");
  const path = join(await mkdtemp(join(realm.folder, "sheet-")), "folded.png");

  // The fold has worn off the ink of a tenth of the height.
  await square.evaluate((svg: SVGElement) => {
    svg.style.width = "400px";
    svg.insertAdjacentHTML("beforeend", '<rect y="55%" width="100%" height="10%" fill="#fff" />');
  });
  await square.screenshot({ path });

  const read = execFileSync("zbarimg", ["--quiet", "--raw", "--nodbus", path], { encoding: "utf8" });
  expect(read.trim()).toBe(`${APP}/#sheet=${code.replaceAll("-", "")}`);
});

test("Sheet_InAWebViewThatDoesNotPrint_SaysWhatToDo", async () => {
  const { tab } = await atPage();
  await tab.page.evaluate("window.print = () => {}; 0");

  await tab.press("Print");

  await tab.sees("Did nothing happen? Some apps cannot print");
  await tab.inspect("sheet-not-printed");
});

test("MakeSheet_AfterTheFirstItem_PrintsOnOnePageAndIsStoredOnlyAfterTheLastGroup", async () => {
  const { person, states, passes } = await settle();
  const tab = await (await app.newDevice()).enter(person);
  const sent: string[] = [];
  tab.page.context().on("request", (request) => sent.push(request.url(), request.postDataBuffer()?.toString("latin1") ?? ""));
  await choose(tab, "Add files", file("Passport.txt", "C01X00T47"));
  await tab.sees("What if you cannot get in one day?");
  await tab.inspect("sheet-offer");
  await tab.press("Print a recovery sheet");
  await tab.sees("Who is it for?");
  await tab.fill("Label", "é".repeat(25));
  await tab.press("Continue");
  await tab.sees("Choose a shorter label");
  await tab.fill("Label", " In the <b>red</b>  folder ");
  await tab.inspect("sheet-choices");
  await tab.press("Continue");
  await tab.trySecret(SECRET, "Continue");
  await tab.sees(/will not warn you: Alder Trust, .* Elm University/);
  await tab.inspect("sheet-untold");
  await tab.press("Continue without warnings");
  const code = (await tab.page.locator(".sheet-code").textContent())!;
  await tab.inspect("sheet-print");
  const paper = await tab.page.locator(".sheet-page").innerText();
  for (const words of [
    "In the <b>red</b> folder",
    "own drawer",
    CONTACT,
    "Never tell them the code",
    realm.set.set_id,
    `--from ${APP}/setup/custodians.json`,
    `Elm University (Region 5), ${new URL(ELM).hostname}`,
    "If that address is gone, ask a custodian",
  ]) {
    expect(paper).toContain(words);
  }
  expect(await printAndScan(tab)).toBe(`${APP}/#sheet=${code.replaceAll("-", "")}`);

  await typeLastGroup(tab, code.endsWith("0000") ? "1111" : "0000");
  await tab.sees("That is not the last group");
  await tab.inspect("sheet-check");
  expect(await states()).toEqual([]);
  await tab.fill("Last group of the code", code.slice(-4).toLowerCase());
  await tab.press("Finish");
  await tab.seesHeading("Your sheet works");
  await tab.inspect("sheet-done");

  expect([await holderOf({ code }).check(), await passes()]).toMatchObject([{ state: "idle", kind: "drawer", ...SHORT }, 1]);
  const stored = await tab.page.evaluate(() => JSON.stringify([location.href, { ...sessionStorage }, { ...localStorage }]));
  const everything = [...sent, stored, JSON.stringify(await tab.page.context().storageState({ indexedDB: true }))].join();
  expect(everything.replaceAll("-", "")).not.toContain(code.replaceAll("-", ""));
  expect(sent.join()).not.toContain("<b>red</b>");
  await tab.press("Done");
  await tab.sees("Sheet 1 “In the <b>red</b> folder”");

  await tab.press("My items");
  await tab.sees("Set up a passkey");
  await tab.press("Hide");
  await tab.seesNoMore("Set up a passkey");
  await tab.press("Protection");
  await tab.control("Recovery sheets Ready").waitFor();
  await tab.control("Passkeys Still to do").waitFor();
  await tab.inspect("safety-card");
});

test("MakeSheet_TheVaultFailsAndThePersonGivesUp_DeletesItAndCallsThePageVoid", async () => {
  const { person, states } = await settle();
  const tab = await (await app.newDevice()).enter(person, "#/protection/sheets");
  await tab.sees("You have no recovery sheet");
  await tab.inspect("sheets-none");
  await tab.press("Make a recovery sheet");
  const code = await printSheet(tab, "trusted");
  await tab.page.context().route(/\/PutSlot$/, (route) => route.abort());
  await typeLastGroup(tab, code);
  await tab.seesHeading("The page does not work yet");
  await tab.inspect("sheet-failed");
  expect(await states()).toEqual(["1 idle"]);

  await tab.press("Give up");
  await tab.sees("The page that you began is void");
  await tab.sees("You have no recovery sheet");
  await tab.inspect("sheet-void");
  expect(await states()).toEqual([]);
});

test("Claim_BeforeUnlocking_ShowsAfterOneCallAndIsStoppedEverywhereAndThenDeleted", async () => {
  const { person, print, states, passes } = await settle();
  await holderOf(await print()).claim();
  const tab = await app.newDevice();
  const [profile, calls] = [tab.page.context(), [] as string[]];
  profile.on("request", (request) => request.url().endsWith("/Sheets") && calls.push(new URL(request.url()).origin));
  await tab.visit();
  await tab.signIn(person);
  await tab.sees("Somebody is using your recovery sheet 1");
  await tab.seesHeading("Unlock your vault");
  expect(calls.sort()).toEqual(realm.set.nodes.map(({ address }) => new URL(address).origin).sort());
  await tab.inspect("sheet-claim");

  await profile.route(`${ELM}/**`, (route) => route.abort());
  await tab.press("Stop it");
  await tab.sees("Keep this page open until the app has reached Elm University");
  await tab.sees("Sheet 1 is almost stopped");
  await tab.inspect("sheet-claim-partly");
  await profile.unrouteAll();
  await tab.sees("Nobody can use it now");
  expect(await states()).toEqual(["1 stopped"]);

  await tab.unlock();
  await eventually(passes).toBe(0);
  await tab.control("Delete the sheet").waitFor();
  await tab.inspect("sheet-stopped");
  await tab.press("Delete the sheet");
  await tab.press("Delete");
  await tab.sees("Sheet 1 is deleted");
  expect(await states()).toEqual([]);
});

test("Claim_WhileTheVaultIsOpen_ShowsWithItsLabelAndStaysInActivity", async () => {
  const { person, print } = await settle();
  const sheet = await print({ label: "For Erik" });
  const tab = await (await app.newDevice()).enter(person, "#/protection/sheets");
  await tab.sees("Sheet 1 “For Erik”");
  await tab.press("My items");

  await holderOf(sheet).claim();
  await tab.comeBack();
  await tab.sees("Somebody is using your recovery sheet 1 “For Erik”");
  await tab.inspect("sheet-claim-open-tab");

  // Custodians that do not answer take no claim back.
  await tab.page.context().route("**/Sheets", (route) => route.abort());
  await tab.visit("#/protection/sheets");
  await tab.sees("No answer came from Alder Trust");
  await tab.sees("Somebody is using your recovery sheet 1");
  await tab.page.context().unrouteAll();

  await tab.page.reload();
  await tab.seesHeading("Unlock your vault");
  await tab.sees("Somebody is using your recovery sheet 1 “For Erik”");
  await tab.press("Stop it");
  await tab.sees("Nobody can use it now");
  await tab.unlock();
  for (const line of ["Stopped:", "Somebody started the waiting time of", "Made:"]) {
    await seesInActivity(tab, `${line} recovery sheet 1 “For Erik”`);
  }
  await tab.inspect("sheet-activity");
});

test("OpenTab_WhoseLoginIsTooOld_StaysUnlockedAndSaysThatItSeesNoClaims", async () => {
  const { person, vault, print } = await settle();
  await vault.put("C01X00T47", { name: "Passport" });
  await print();
  const tab = await (await app.newDevice()).enter(person, "#/protection/sheets");
  await tab.sees("Sheet 1");
  await tab.press("My items");

  // Servers refuse an old login as they refuse an ended one. Only its age tells the two apart.
  await tab.page.evaluate(ageLoginByADay);
  await person.loseLogin();
  await lockOut({ custodians: await person.custody(), vault: await person.vaultOptions() });
  await tab.comeBack();

  await tab.sees("Sign in again to see whether somebody is using a recovery sheet");
  await tab.inspect("sheet-unwatched");
  await tab.press(/^Passport/);
  await tab.sees("Your sign-in has ended");
  await tab.visit("#/things");
  await tab.control(/^Passport/).waitFor();
});

function ageLoginByADay(): Promise<unknown> {
  return new Promise((resolve) => {
    const opening = indexedDB.open("custodian-login");
    opening.onsuccess = () => {
      const reading = opening.result.transaction("logins", "readwrite").objectStore("logins").openCursor();
      reading.onsuccess = () => {
        const saved = reading.result!.value;
        reading.result!.update({ ...saved, present: { ...saved.present, since: saved.present.since - 86_400_000 } });
        reading.transaction!.oncomplete = () => resolve(0);
      };
    };
  });
}

test("Unlock_TheVaultDoesNotTakeAMissingPass_ShowsTheSheetAndRepairsIt", async () => {
  const { person, print, passes } = await settle();
  await print({ label: "For Erik", vault: undefined });
  const tab = await app.newDevice();
  await tab.page.context().route("**/PutSlot", (route) => route.abort());
  await tab.enter(person);
  await tab.sees("Recovery sheet 1 “For Erik” would not open your items");
  await tab.inspect("sheet-no-pass-banner");
  await tab.press("See my sheets");
  await tab.sees("Until this works, your sheets may not open your vault");
  await tab.inspect("sheet-no-pass");
  // The app also tries by itself. That must not take the button away before it is pressed.
  let release!: () => void;
  const pressed = new Promise<void>((resolve) => (release = resolve));
  await tab.page.context().route("**/PutSlot", (route) => pressed.then(() => route.continue()));

  await tab.press("Repair: Sheet 1 “For Erik”");
  release();

  await tab.seesNoMore("Opens no items");
  expect(await passes()).toBe(1);
});

test("Unlock_SomebodyHasOpenedASheet_NamesTheReadingAndOffersTheWalkThatDeletesIt", async () => {
  const { person, vault, print, states } = await settle();
  const { id } = await vault.put("C01X00T47", { name: "Passport" });
  const sheet = await print(SHORT);
  await print({ key: makeRoot("custodians"), vault: undefined });
  await (await openVaultBy(await claimAndOpen(holderOf(sheet)))).get(id);
  const tab = await (await app.newDevice()).enter(person, "#/activity");
  await tab.control("Replace my key").waitFor();
  expect(await tab.page.getByRole("alert").allInnerTexts()).toEqual([expect.stringContaining("has opened your vault with sheet 1")]);
  expect(await tab.page.locator(".button.danger").allInnerTexts()).toEqual(["Replace my key"]);
  await seesInActivity(tab, "Read with recovery sheet 1: Passport");
  await seesInActivity(tab, "Somebody got your key with recovery sheet 1");
  await tab.inspect("sheet-opened");
  await tab.press("Stop it");
  await eventually(states).toEqual(["1 stopped", "2 idle"]);
  expect(await tab.control("Delete the sheet").count()).toBe(0);

  await tab.press("Replace my key");
  await typeSecret(tab, SECRET);
  await tab.seesHeading("Your recovery sheets will be deleted");
  expect(await tab.page.locator(".sheet-names li").allInnerTexts()).toEqual([expect.stringContaining("Sheet 1")]);
  await tab.inspect("sheet-walk");
  await tab.press("Delete them and go on");
  await tab.chooseSecret(NEW_SECRET, "Replace my key");
  await seesAmongChanges(tab, "Sheets from before no longer work");

  person.signInAgain();
  expect(await states()).toEqual(["1 deleted", "2 idle"]);
  await tab.press("Contacts");
  await tab.seesHeading("Contacts");
  await tab.seesNoMore("Somebody has opened your vault");
  await makeSheet(tab, "drawer", undefined, NEW_SECRET);
  await tab.sees("Sheet 1: For my own drawer");
  await tab.sees("Former sheet 1");
  await tab.inspect("sheets-after-theft");
});

test("DeleteEverything_WithSheets_NamesThoseThatGoAndTheNextStartNamesTheRest", async () => {
  const { person, print, states } = await settle();
  await print({ kind: "drawer" });
  await print({ key: makeRoot("custodians"), vault: undefined });
  const tab = await (await app.newDevice()).enter(person, "#/protection/delete");
  await tab.sees("These recovery sheets are deleted too");
  expect(await tab.page.locator(".sheet-names li").allInnerTexts()).toEqual([expect.stringContaining("Sheet 1")]);
  await tab.inspect("sheet-delete-all");
  await tab.trySecret(SECRET, "Continue");
  await tab.page.getByRole("checkbox").check();
  await tab.press("Delete everything");
  await tab.seesHeading("Your vault is deleted");
  expect(await states()).toEqual(["2 idle"]);

  await tab.page.reload();
  await tab.seesHeading("Choose your secret");
  await tab.sees("Sheet 2: For somebody I trust");
  await tab.inspect("sheet-existing");
});

test("List_OfAnotherKeyAndPartlyStopped_ShowsThatAndRepairsOnlyWhenAsked", async () => {
  const { person, print, states, passes } = await settle();
  await print({ kind: "drawer" });
  await print({ key: makeRoot("custodians"), vault: undefined });
  const tab = await (await app.newDevice()).enter(person, "#/protection/sheets");
  await tab.sees("This sheet is for another key");
  expect(await tab.control("Delete: Sheet 2").count()).toBe(0);
  await tab.page.context().route(`${ELM}/*/Stop`, (route) => route.abort());
  await tab.press("Stop: Sheet 1");
  await tab.sees("Keep this page open until the app has reached Elm University");
  await tab.page.reload();
  await tab.page.context().unrouteAll();
  await tab.unlock();
  await tab.sees("It is not stopped at Elm University");
  await tab.inspect("sheets");

  await tab.press("Stop everywhere: Sheet 1");
  await eventually(states).toEqual(["1 stopped", "2 idle"]);
  await eventually(passes).toBe(0);
  await tab.press("Resume: Sheet 1");
  await tab.inspect("sheet-resume");
  await tab.press("Resume");
  await eventually(passes).toBe(1);
  expect(await states()).toEqual(["1 idle", "2 idle"]);
});

test("WornSheet_WhileARetiredCustodianIsDead_GetsASuccessorAndStaysUntilThatIsHandedOver", async () => {
  const { person, print, passes } = await settle();
  await print({ kind: "trusted", waitMs: 14 * 86_400_000 });
  leave({ 4: "retired" });
  const tab = await app.newDevice();
  await tab.page.context().route(`${ELM}/**`, (route) => route.abort());
  await tab.enter(person, "#/protection/sheets");
  await tab.sees("It may stop working. Print a successor.");
  await tab.inspect("sheet-worn");

  await tab.press("Print a successor: Sheet 1");
  await tab.trySecret(SECRET, "Continue");
  await tab.press("Continue without warnings");
  const code = (await tab.page.locator(".sheet-code").textContent())!;
  await typeLastGroup(tab, code);
  await tab.sees("Sheet 1 stays as it is");
  await tab.inspect("sheet-successor");
  expect([await holderOf({ code }).check(), await passes()]).toMatchObject([{ kind: "trusted", waitMs: 14 * 86_400_000, margin: 1 }, 2]);

  await tab.press("Done");
  await tab.press("The new one is handed over: Sheet 1");
  await tab.inspect("sheet-handed-over");
  await tab.press("Delete");
  await tab.sees("Sheet 1 is deleted");
  expect(await passes()).toBe(1);
});

test("Holder_AsCustodiansClose_IsWarnedAndThenToldThatTheSheetNoLongerWorks", async () => {
  const { code } = await (await settle()).print();
  leave({ 3: "gone", 4: "gone" });
  const tab = await app.newDevice();
  await tab.visit();
  await tab.press("I have a recovery sheet");
  await giveCode(tab, code);
  await tab.sees("This sheet may stop working");
  await tab.inspect("sheet-holder-margin");

  leave({ 2: "gone" }, ["new-1", "new-2"]);
  await tab.page.context().route("https://new-*.localhost/**", (route) => route.abort());
  await tab.page.reload();
  await giveCode(tab, code);
  await tab.sees("Too many of the custodians that guarded it have closed");
  await tab.inspect("sheet-holder-worn-out");
});

test("Reset_WithASheet_NamesItFirst", async () => {
  const [person, key] = [new Person(), makeRoot("own")];
  await printWithSdk({ custodians: await person.custody(), key, vault: await VaultClient.open(key, await person.vaultOptions()) });
  const tab = await app.newDevice();
  await tab.visit();
  await tab.signIn(person);
  await tab.press(/I have neither secret nor key file/);
  await tab.control("Ask for a new vault").waitFor();
  expect(await tab.page.getByRole("alert").innerText()).toContain("Sheet 1: For somebody I trust");
  await tab.inspect("sheet-reset");
});
