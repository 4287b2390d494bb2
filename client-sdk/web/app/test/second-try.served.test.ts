// Stage: web-lines
/** An answer is lost during a sign-up or a change of the secret, and the person tries again. */
import { expect, test } from "vitest";
import { keepOwnerKey, makeRoot } from "../../sdk/src/entries/new-key.js";
import { VaultClient } from "../../sdk/src/entries/vault.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { useApp } from "./harness/app.js";
import { choose, downloaded } from "./harness/items.js";
import { ALL_LEVELS, DEMO_CUSTODIANS, keyFile, SERVICE_LINE } from "./harness/levels.js";
import { type BrokenLine, loseAnswer } from "./harness/lost-answer.js";
import type { Tab } from "./harness/tab.js";

const NEW_SECRET = "pebble harbour violet drum";
const THIRD_SECRET = "lantern meadow copper sail";
const CREATE = "Create my vault";
const SAVE = "Save the new secret";
const NOT_STORED = "Too few custodians took the key";
const TOO_FEW = "Too few custodians answer";
const NOT_OPEN = "Your vault does not open";
const SERVICE_FAILS = "The service that keeps your key did not do that";
const EARLIER = "Type the secret from your earlier try";

const app = useApp(DEMO_CUSTODIANS);

async function arrive(person: Person): Promise<Tab> {
  const tab = await app.newDevice();
  await tab.visit();
  await tab.signIn(person);
  return tab;
}

/** The custodians keep one record under this number, and its secret opens the vault. */
async function expectOneResult(person: Person, secret: string, start = 0): Promise<void> {
  const first = await person.custody();
  const custody = start ? first.forRestart(start) : first;
  expect(await custody.describe()).toMatchObject({ leftovers: [], isInEffect: true });
  expect([...(await first.describeRestarts()).keys()]).toEqual(start ? [start] : []);
  await VaultClient.open((await custody.recover(secret)).privateKey, { ...(await person.vaultOptions()), createAccount: false });
}

test.each([
  ["Prepare", undefined, TOO_FEW, CREATE],
  ["Deposit", undefined, NOT_STORED, CREATE],
  ["Activate", undefined, TOO_FEW, CREATE],
  ["Describe", "Activate", TOO_FEW, CREATE],
  ["Confirm", undefined, NOT_OPEN, "Try again"],
  ["Open", "Evaluate", NOT_OPEN, "Try again"],
  ["Change", undefined, NOT_OPEN, "Try again"],
])("SignUp_TheAnswerTo%sIsLost_IsFinishedByOneMorePress", async (method, after, words, button) => {
  const person = new Person();
  const tab = await arrive(person);
  const line = await loseAnswer(tab, method, { after });
  await tab.chooseSecret(SECRET, CREATE);
  await tab.sees(words);

  await line.repair();
  await tab.press(button);

  await tab.seesHeading("My items");
  await expectOneResult(person, SECRET);
});

test.each(["Evaluate", "PutSlot"])("SignUp_TheAnswerTo%sIsLost_GoesOnByItself", async (method) => {
  const person = new Person();
  const tab = await arrive(person);
  const line = await loseAnswer(tab, method);
  await tab.chooseSecret(SECRET, CREATE);
  await line.lost();

  await line.repair();

  await tab.seesHeading("My items");
  await expectOneResult(person, SECRET);
});

test("SignUp_AnotherSecretAtTheSecondTry_NamesTheEarlierOneWhichFinishesAlsoAfterTheIdleLock", async () => {
  const person = new Person();
  const tab = await arrive(person);
  const line = await loseAnswer(tab, "Deposit");
  await tab.chooseSecret(SECRET, CREATE);
  await tab.sees(NOT_STORED);
  await line.repair();

  await tab.chooseSecret(NEW_SECRET, CREATE);
  await tab.sees(EARLIER);
  await tab.inspect("earlier-secret");
  await tab.moveClock(16);
  await tab.seesHeading("Unlock your vault");
  await tab.moveClock(-16);
  await tab.page.reload();
  await tab.unlock();

  await expectOneResult(person, SECRET);
});

test("SignUp_AnotherDeviceWasFaster_LeavesItsKeyAndAsksBeforeAVaultBegins", async () => {
  const person = new Person();
  const tab = await arrive(person);
  await tab.page.context().route("**/Deposit", (route) => route.abort());
  await tab.chooseSecret(SECRET, CREATE);
  await tab.sees(NOT_STORED);
  await tab.page.context().unrouteAll();
  const { record } = await (await person.custody()).enroll(makeRoot("custodians"), SECRET);

  await tab.press(CREATE);
  await tab.trySecret(SECRET);

  await tab.seesHeading("There is no vault for your key");
  expect((await (await person.custody()).describe()).record).toEqual(record);
});

test.each([
  ["Deposit", SERVICE_FAILS, CREATE],
  ["Change", NOT_OPEN, "Try again"],
])("SignUpAtTheService_TheAnswerTo%sIsLost_IsFinishedByOneMorePress", async (method, words, button) => {
  Object.assign(app.settings, ALL_LEVELS, { levels: ["service"] });
  const person = new Person();
  const tab = await arrive(person);
  const line = await loseAnswer(tab, method);
  await tab.press(CREATE);
  await tab.sees(words);

  await line.repair();
  await tab.press(button);

  await tab.sees(SERVICE_LINE);
  expect(await (await person.service()).describe()).toMatchObject({ record: { generation: 1n }, leftovers: [] });
});

test.each(["Change", "Open"])("SignUpWithAKeyFile_TheAnswerTo%sIsLost_IsFinishedByOneMorePress", async (method) => {
  Object.assign(app.settings, ALL_LEVELS, { levels: ["own"] });
  const person = new Person();
  const tab = await arrive(person);
  const { content } = await downloaded(tab, "Download my key");
  const line = await loseAnswer(tab, method, { after: "Open" });
  await choose(tab, "Choose the key file", keyFile(content));
  await tab.sees(NOT_OPEN);

  await line.repair();
  await tab.press("Try again");

  await tab.sees("Only you keep your key");
  await VaultClient.open(new Uint8Array(content), { ...(await person.vaultOptions()), createAccount: false });
});

async function changeSecretAndLose(person: Person, method: string, after?: string): Promise<[Tab, BrokenLine]> {
  await person.settleIn();
  const tab = await (await app.newDevice()).enter(person, "#/protection/secret");
  await tab.trySecret(SECRET, "Continue");
  await tab.fill("New secret", "");
  const line = await loseAnswer(tab, method, { after });
  await tab.chooseSecret(NEW_SECRET, "Change my secret");
  return [tab, line];
}

test.each([
  ["Deposit", undefined],
  ["Describe", "Deposit"],
])("ChangeSecret_TheAnswerTo%sIsLost_IsFinishedWithTheSameSecretOnly", async (method, after) => {
  const person = new Person();
  const [tab, line] = await changeSecretAndLose(person, method, after);
  await tab.sees(NOT_STORED);
  await line.repair();

  await tab.chooseSecret(THIRD_SECRET, "Change my secret");
  await tab.sees(EARLIER);
  await tab.chooseSecret(NEW_SECRET, "Change my secret");

  await tab.sees("Your secret is changed");
  await expectOneResult(person, NEW_SECRET);
});

test("ChangeSecret_TheAnswerToActivateIsLost_SaysThatUnlockingFinishesIt", async () => {
  const person = new Person();
  const [tab, line] = await changeSecretAndLose(person, "Activate");
  await tab.sees("Unlocking with the new one finishes the change");

  await line.repair();
  await person.recover(NEW_SECRET);

  await expectOneResult(person, NEW_SECRET);
});

test.each([
  ["ForgottenSecret", 0],
  ["FreshStart", 1],
])("%s_TheAnswerToDepositIsLost_IsFinishedByOneMorePress", async (_, start) => {
  const [person, root] = [new Person(), makeRoot("custodians")];
  await (await person.settleIn(root)).put("Oslo", { name: "Place of birth" });
  if (start === 0) {
    await keepOwnerKey(await person.recover(), await (await person.custody()).recover(SECRET));
  }
  const tab = await arrive(person);
  await tab.press("I can't get in");
  await tab.press(/I have my key as a file/);
  await choose(tab, "Choose the key file", keyFile(root));
  await tab.sees(start ? "The former secret is not cancelled" : "The former secret stops working");
  const line = await loseAnswer(tab, "Deposit");
  await tab.chooseSecret(NEW_SECRET, SAVE);
  await tab.sees(NOT_STORED);

  await line.repair();
  await tab.press(SAVE);

  await tab.sees("Place of birth");
  await expectOneResult(person, NEW_SECRET, start);
});

test("ForgottenSecret_AFailedTryIsLeftAlone_LocksWhenIdle", async () => {
  const [person, root] = [new Person(), makeRoot("custodians")];
  await person.settleIn(root);
  const tab = await arrive(person);
  await tab.press("I can't get in");
  await tab.press(/I have my key as a file/);
  await choose(tab, "Choose the key file", keyFile(root));
  await tab.sees("The former secret is not cancelled");
  const line = await loseAnswer(tab, "Deposit");
  await tab.chooseSecret(NEW_SECRET, SAVE);
  await tab.sees(NOT_STORED);
  await line.repair();

  await tab.moveClock(16);

  await tab.sees("This page locked itself");
  await tab.seesNoMore(SAVE);
});
