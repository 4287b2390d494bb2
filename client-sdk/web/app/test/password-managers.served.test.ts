// Stage: web-rest
import type { Route } from "playwright-core";
import { expect, test } from "vitest";
import { makeRoot } from "../../sdk/src/entries/new-key.js";
import { VaultClient } from "../../sdk/src/entries/vault.js";
import { NEW_SECRET, Owner, THIRD_SECRET } from "../../sdk/test/harness/owner.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { PATIENCE_MS, useApp } from "./harness/app.js";
import { choose, downloaded, file } from "./harness/items.js";
import { keyFile } from "./harness/levels.js";
import type { PasswordManager } from "./harness/password-manager.js";
import type { Tab } from "./harness/tab.js";
import { beginAgain, breakWalk, goOn, SETTLE, typeSecret } from "./harness/theft.js";

const app = useApp();

const PATIENT = { timeout: PATIENCE_MS };

/** The login's password is saved for the app's own origin, where a manager confuses the two most easily. */
const entriesOf = ({ name }: Person, secret: string) => ({ [name]: "the login's password", [`Secret of ${name}`]: secret });

async function arrive(person: Person, saved: string, fragment = ""): Promise<[Tab, PasswordManager]> {
  const [tab, manager] = await app.newDeviceWithManager(entriesOf(person, saved));
  await tab.visit(fragment);
  await tab.signIn(person);
  return [tab, manager];
}

async function expectSaved(manager: PasswordManager, person: Person, secret: string): Promise<void> {
  await expect.poll(() => manager.saved(), PATIENT).toEqual(entriesOf(person, secret));
}

test("Chromium_AtASignUpAndAChange_SavesEachSecretUnderItsNameAndFillsItIn", async () => {
  const person = new Person();
  const [tab, manager] = await arrive(person, "of a deleted vault");
  await tab.fill("New secret", "typed before the suggestion");
  await tab.press("Suggest five words");
  const suggested = await tab.page.locator("output.suggestion:not(:empty)").innerText();
  await tab.fill("Type the secret once more", suggested);
  await tab.press("Create my vault");
  await expectSaved(manager, person, suggested);

  await tab.openTopic("Change the secret");
  await tab.trySecret(suggested, "Continue");
  await tab.chooseSecret(NEW_SECRET, "Change my secret");
  await expectSaved(manager, person, NEW_SECRET);

  await tab.page.reload();
  await tab.page.locator("[type=password]:autofill").waitFor();
  await tab.press("Unlock");
  await tab.page.getByRole("navigation").waitFor();
});

test("Chromium_AfterAWrongSecretAndAForgottenOne_SavesOnlyTheNewOne", async () => {
  const [person, root] = [new Person(), makeRoot("custodians")];
  await person.settleIn(root);
  const [tab, manager] = await arrive(person, "an outdated secret");
  await tab.trySecret("a wrong secret");
  await tab.sees("9 of 10");
  await tab.press("I can't get in");
  await tab.press(/I have my key as a file/);
  await choose(tab, "Choose the key file", keyFile(root));
  await tab.control("Save the new secret").waitFor();
  await expectSaved(manager, person, "an outdated secret");

  await tab.chooseSecret(NEW_SECRET, "Save the new secret");
  await tab.sees("Your secret is changed");
  await expectSaved(manager, person, NEW_SECRET);
});

test("Chromium_AtAnUnlockAfterAChangeOnAnotherDevice_ReplacesTheOutdatedSecret", async () => {
  const person = new Person();
  await person.settleIn();
  const [tab, manager] = await arrive(person, "an outdated secret");
  await tab.unlock();
  await expectSaved(manager, person, SECRET);
});

test("Chromium_AtAnUnlockOfAKeyThatOpensNoVault_KeepsTheSavedSecret", async () => {
  const person = new Person();
  await (await person.custody()).enroll(makeRoot("custodians"), SECRET);
  await VaultClient.open(makeRoot("custodians"), await person.vaultOptions());
  const [tab, manager] = await arrive(person, "of a fresh start");
  await tab.trySecret(SECRET);
  await tab.page.getByLabel("Your secret", { exact: true }).waitFor({ state: "detached" });
  await tab.page.reload();
  await tab.page.locator("[type=password]:autofill").waitFor();
  await expectSaved(manager, person, "of a fresh start");
});

test("Chromium_InAWalkAfterATheft_SavesTheNewSecretOnlyAtTheEnd", async () => {
  const { person } = await Owner.at("custodians");
  const [tab, manager] = await arrive(person, SECRET, "#/protection/stolen");
  await tab.unlock();
  await typeSecret(tab, SECRET);
  await breakWalk(tab, SETTLE);
  await expectSaved(manager, person, SECRET);

  await tab.page.reload();
  await tab.unlock(NEW_SECRET);
  await typeSecret(tab, NEW_SECRET);
  await goOn(tab);
  await expectSaved(manager, person, NEW_SECRET);

  await tab.page.reload();
  await tab.unlock(NEW_SECRET);
  await typeSecret(tab, NEW_SECRET);
  await beginAgain(tab);
  await expectSaved(manager, person, THIRD_SECRET);
});

test("Chromium_InAWalkThatEndsBehindALock_SavesTheNewSecret", async () => {
  const { person } = await Owner.at("custodians");
  const [tab, manager] = await arrive(person, SECRET, "#/protection/stolen");
  await tab.unlock();
  await typeSecret(tab, SECRET);
  await tab.seesHeading("Choose a new secret");
  const held = new Promise<Route>((resolve) => void tab.page.context().route("**/Change", resolve, { times: 1 }));
  await tab.chooseSecret(NEW_SECRET, "Replace my key");
  const change = await held;

  await tab.moveClock(16);
  await tab.sees("Work from before the lock is still running");
  await change.continue();

  await expectSaved(manager, person, NEW_SECRET);
});

test("SecretForms_WhileThePersonTypes_ReportOneNameAsBitwardenNeedsIt", async () => {
  const person = new Person();
  const tab = await app.newDevice();
  async function expectName(label: string): Promise<void> {
    await tab.page.getByLabel(label, { exact: true }).waitFor();
    const name = tab.page.locator("form [autocomplete=username]");
    expect(await name.and(tab.page.locator("[type=text]:not([readonly])")).count()).toBe(1);
    await name.evaluate((field: HTMLInputElement) => field.addEventListener("input", () => (field.dataset.reported = field.value)));
    await tab.fill(label, "typed");
    await expect.poll(() => name.getAttribute("data-reported"), PATIENT).toBe(`Secret of ${person.name}`);
  }
  await tab.visit();
  await tab.signIn(person);
  await expectName("Type the secret once more");
  await tab.chooseSecret(SECRET, "Create my vault");
  await tab.openTopic("Keep a spare key");
  await expectName("Your secret");
});

test("SpareKey_Downloaded_NamesServiceAndAccountAndOpensTheVaultUnderAnyName", async () => {
  const person = new Person();
  await person.settleIn();
  const tab = await (await app.newDevice()).enter(person);
  await tab.openTopic("Keep a spare key");
  await tab.fill("Your secret", SECRET);
  const { name, content } = await downloaded(tab, "Download my key");
  expect(name).toBe(`vault-key-Acme-Vault-${person.name}.txt`);

  await tab.page.reload();
  await tab.press("I can't get in");
  await tab.press(/I have my key as a file/);
  await choose(tab, "Choose the key file", file("key.txt", content));
  await tab.control("Save the new secret").waitFor();
});
