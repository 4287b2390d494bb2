// Stage: web-rest
/** Ordinary slips of people, browsers and operators. */
import { once } from "node:events";
import { mkdtemp, readFile } from "node:fs/promises";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { makeRoot } from "../../sdk/src/entries/new-key.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { APP } from "../../sdk/test/harness/servers.js";
import { realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { ownVault } from "./harness/own-vault.js";
import { BUILT } from "./harness/site.js";
import { choose, contentsOf, downloaded, file, fromMenu, open } from "./harness/items.js";

const app = useApp();

test("TwoTabs_EditOneFactAndLock_TheSecondIsToldAndBothLock", async () => {
  const person = new Person();
  const vault = await person.settleIn();
  const { id } = await vault.put("none", { name: "Tax number" });
  const first = await (await app.newDevice()).enter(person, `#/things/${id}`);
  const second = await app.beside(first);
  await second.visit(`#/things/${id}`);
  await second.unlock();

  for (const [tab, text] of [[first, "one"] as const, [second, "two"] as const]) {
    await fromMenu(tab, "Edit");
    await tab.fill("Details", text);
  }
  await first.press("Save");
  await first.sees("Saved");
  await first.seesHeading("Earlier versions");
  await second.press("Save");
  await second.sees("Another device or tab has changed this");
  expect(await contentsOf(vault)).toEqual({ "Tax number": "one" });

  await first.press("Lock");
  await second.seesHeading("Unlock your vault");
  await second.unlock();
  await second.sees("What you were typing was not saved");
});

test("NewVersion_AnotherDeviceHasStoredOne_AsksBeforeItBecomesTheNewest", async () => {
  const person = new Person();
  const vault = await person.settleIn();
  const { id, card } = await vault.put("first", { name: "Scan", file: "scan.pdf" });
  const tab = await (await app.newDevice()).enter(person, `#/things/${id}`);
  await tab.seesHeading("Scan");
  await vault.putVersion(id, "second", card);

  await choose(tab, "New version", file("scan.pdf", "third"));
  await tab.sees("Another version was stored meanwhile");
  expect(await contentsOf(vault)).toEqual({ Scan: "second" });
  await tab.press("Store it");
  await tab.sees("The file is stored");
  expect(await contentsOf(vault)).toEqual({ Scan: "third" });
});

test("Draft_UnderTranslationEscapeBackAndAReload_IsNeverDroppedInSilence", async () => {
  const person = new Person();
  const vault = await person.settleIn();
  const tab = await app.newDevice();
  await tab.page.addInitScript(translate);
  await tab.visit("#/shared");
  await tab.signIn(person);
  await tab.trySecret(`${SECRET}’s`);
  await tab.sees("It has an apostrophe");
  expect(await tab.page.locator("form [autocomplete=username]").inputValue()).toBe(`Secret of ${person.name}`);
  await tab.unlock();

  await tab.press("My items");
  await fromMenu(tab, "Add a fact");
  await tab.fill("What is it?", "Tax number");
  await tab.page.keyboard.press("Escape");
  await tab.sees("What you typed is not saved yet");
  await tab.inspect("draft");
  await tab.page.evaluate(() => new Promise((resolve) => (addEventListener("hashchange", resolve), history.back())));
  await tab.fill("Details", "12 345");
  await tab.press("Save");
  await open(tab, "Tax number");
  expect(await contentsOf(vault)).toEqual({ "Tax number": "12 345" });
  expect(await tab.page.locator("font").count()).toBe(0);

  // iOS does not ask before a reload.
  await fromMenu(tab, "Edit");
  await tab.fill("Details", "67 890");
  await tab.page.reload();
  await tab.unlock();
  await tab.sees("What you were typing was not saved");
});

test("Draft_InADialogWithAnAddressOfItsOwn_IsDroppedByCancelAndByASecondEscapeOrBack", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await (await app.newDevice()).enter(person, "#/shared");
  const dialog = tab.page.getByRole("dialog");
  const escape = () => tab.page.keyboard.press("Escape");
  const back = () => tab.page.evaluate(() => new Promise((resolve) => (addEventListener("hashchange", resolve), history.back())));
  await tab.press("Contacts");

  await tab.press("Add a contact");
  await tab.fill("Name", "B");
  await tab.press("Cancel");
  await dialog.waitFor({ state: "hidden" });

  for (const leave of [escape, back]) {
    await tab.press("Add a contact");
    for (const typed of ["B", "Ben"]) {
      await tab.fill("Name", typed);
      await tab.seesNoMore("What you typed is not saved yet");
      await leave();
      await tab.sees("What you typed is not saved yet");
    }
    await leave();
    await dialog.waitFor({ state: "hidden" });
  }
  await tab.seesHeading("Shared");
});

test("Unlock_ALetterComesWhileADrawingIsDue_KeepsTheLetter", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await app.newDevice();
  await tab.visit();
  await tab.signIn(person);
  const field = tab.page.getByLabel("Your secret", { exact: true });
  await field.focus();

  // The form's clock ticks each second, and React then posts null to itself to draw later. A busy device is slow to deliver that.
  await tab.page.evaluate(
    () =>
      new Promise<void>((held) => {
        const { postMessage } = MessagePort.prototype;
        MessagePort.prototype.postMessage = function (this: MessagePort, ...all: [unknown]) {
          return all[0] === null ? held() : postMessage.apply(this, all);
        };
      }),
  );
  await tab.page.keyboard.insertText("w");

  expect(await field.inputValue()).toBe("w");
});

test("Unlock_TheSiteHasANewVersion_SaysSoAndCostsNoAttempt", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await app.newDevice();
  await tab.visit();
  await tab.signIn(person);
  await tab.seesHeading("Unlock your vault");

  app.built = await mkdtemp(join(realm.folder, "new-version-"));
  await tab.trySecret(SECRET);
  const form = tab.page.getByRole("main");
  await form.getByText("There is a new version of this app").waitFor();

  app.built = BUILT;
  await form.getByRole("button", { name: "Reload" }).click();
  await tab.sees("You have 10 attempts");
});

test("Unlock_TheVaultLacksTheAppsOrigin_NamesTheSetting", async () => {
  const { place } = await ownVault(app, "closed-vault", []);
  const tab = await unlockWithoutAccount();
  await tab.sees("Your connection works");
  await tab.page.getByText("Details for support").click();
  await tab.sees(new RegExp(`^${place.address}: reached.* web:origins`));
});

test("Unlock_ALoadBalancerAnswersForTheVault_SaysSo", async () => {
  const [cert, key] = await Promise.all(["tls.pem", "tls.key"].map((name) => readFile(join(realm.folder, name))));
  const balancer = createServer({ cert, key }, (_, answer) => answer.writeHead(502).end("Bad Gateway"));
  onTestFinished(() => void balancer.close());
  await once(balancer.listen(0, "127.0.0.1"), "listening");
  app.settings.vault = { vault_id: "down", address: `https://127.0.0.1:${(balancer.address() as AddressInfo).port}` };
  const tab = await unlockWithoutAccount();
  await tab.sees("Your connection works");
  await tab.page.getByText("Details for support").click();
  await tab.sees("a load balancer or proxy answers in its place");
  await tab.inspect("load-balancer");
});

test("Unlock_TheVaultWasRestored_SaysSoAndListsWhatIsMissing", async () => {
  const { backUp, restore } = await ownVault(app, "restored-vault", [APP]);
  const tab = await unlockWithoutAccount();

  // A vault that was restored from before the account looks the same to a new browser.
  await tab.seesHeading("There is no vault for your key");
  await tab.inspect("no-vault");
  await tab.press("Begin an empty vault");
  await tab.sees("Your vault is ready");
  await backUp();
  await choose(tab, "Add files", file("lease.txt", "signed"));
  await tab.sees("The file is stored");
  await restore();

  await tab.page.reload();
  await tab.trySecret(SECRET);
  await tab.sees("Your vault shows older data than before");
  await tab.press("Accept older data");
  await tab.page.getByRole("dialog").getByRole("button", { name: "Accept older data" }).click();
  await tab.sees("These are missing from your vault");
  await tab.sees("Your vault was restored from a backup");
  await tab.inspect("lost");
  expect((await downloaded(tab, "Download the list")).content.toString()).toBe("lease.txt\n");
});

test("Start_InLockdownMode_NamesTheCause", async () => {
  const tab = await app.newDevice();
  await tab.page.addInitScript("delete window.indexedDB; delete window.WebAssembly; delete Navigator.prototype.locks");
  await tab.visit();
  await tab.sees("If Lockdown Mode is on");
  await tab.sees("IndexedDB, Web Locks, WebAssembly");
  await tab.inspect("unfit-browser");
});

test("Download_InAnAndroidWebView_SaysThatItWasNotSaved", async () => {
  const person = new Person();
  const { id } = await (await person.settleIn()).put("signed", { name: "Lease" });
  const tab = await app.newDevice({ userAgent: "Mozilla/5.0 (Linux; Android 15; wv) Version/4.0 Chrome/140.0.0.0 Mobile Safari/537.36" });
  await tab.enter(person, `#/things/${id}`);
  await tab.press("Download");
  await tab.seesHeading("The file was probably not saved");
});

/** The custodians keep this person's key, and no vault knows them. */
async function unlockWithoutAccount() {
  const person = new Person();
  await (await person.custody()).enroll(makeRoot("custodians"), SECRET);
  const tab = await app.newDevice();
  await tab.visit();
  await tab.signIn(person);
  await tab.trySecret(SECRET);
  return tab;
}

/** Does to the page what a browser's translation does: it puts each text that it may translate into elements of its own. */
function translate(): void {
  new MutationObserver(() => {
    const texts = Array.from(document.querySelectorAll<HTMLElement>("#app *:not(font, textarea, option)"))
      .filter((element) => element.translate)
      .flatMap((element) => Array.from(element.childNodes).filter((node) => node instanceof Text));
    texts.forEach((text) => text.replaceWith(Object.assign(document.createElement("font"), { textContent: text.data })));
  }).observe(document, { childList: true, subtree: true });
}
