// Stage: web-theft
import { expect, test } from "vitest";
import { canChangeForgottenSecret, makeRoot } from "../../sdk/src/entries/new-key.js";
import { NEW_SECRET, Owner, THIRD_SECRET } from "../../sdk/test/harness/owner.js";
import { nextSecond, type Person, SECRET } from "../../sdk/test/harness/person.js";
import { realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { unlockWithPasskey } from "./harness/authenticator.js";
import { keyFile } from "./harness/levels.js";
import { NAMED_CUSTODIANS, withPasskey } from "./harness/passkey-owner.js";
import type { Tab } from "./harness/tab.js";
import { beginAgain, beginTheft, breakWalk, SETTLE, seesAmongChanges, typeSecret } from "./harness/theft.js";
import { choose, downloaded, eventually } from "./harness/items.js";

const app = useApp(NAMED_CUSTODIANS);

async function signedIn(person: Person): Promise<Tab> {
  const tab = await app.newDevice();
  await tab.visit();
  await tab.signIn(person);
  return tab;
}

/** The app stores the owner key in the background, after an unlocking with the secret. */
async function untilOwnerKeyIsKept(person: Person, root: Uint8Array): Promise<void> {
  const servers = { custodians: await person.custody(), vault: await person.vaultOptions() };
  await eventually(() => canChangeForgottenSecret({ ...servers, root })).toBe(true);
}

/** The tab locks at its next call of the vault, which is a reading or its own look. */
async function expectSignedOut(tab: Tab, call = () => tab.press(/^Date of birth/)): Promise<void> {
  await call();
  await tab.sees("Another device has signed this one out");
  expect(await tab.page.getByText(/Date of birth|17 April 1990/).count()).toBe(0);
}

test("Theft_WithTwoCustodiansDown_LocksTheThiefsTabOutBeforeAnySecretAndEndsLater", async () => {
  const owner = await Owner.at("custodians");
  const tab = await (await app.newDevice()).enter(owner.person, "#/protection/stolen");
  // The thief's login is the newer one.
  const thief = await (await app.newDevice()).enter(owner.person);
  await thief.sees("Date of birth");
  for (const { address } of realm.set.nodes.slice(3)) {
    await tab.page.context().route(`${address}/**`, (route) => route.abort());
  }
  await tab.inspect("stolen");
  expect(await tab.control("I have just signed in").count()).toBe(0);
  await nextSecond();

  await tab.reauthenticate();

  await tab.seesHeading("Your key is not replaced yet");
  await tab.sees("They can no longer open your vault. All sharing has ended. 2 servers have not answered.");
  await tab.inspect("stolen-locked-out");
  await expectSignedOut(thief, () => thief.comeBack());
  await thief.inspect("signed-out");

  await tab.page.context().unrouteAll();
  await tab.visit("#/things");
  await tab.page.reload();
  await tab.unlock();
  await tab.press("Finish now");
  await typeSecret(tab, SECRET);
  await tab.fill("New secret", SECRET);
  await tab.sees("Somebody else may know this secret");
  await beginAgain(tab);
  await tab.control("Go to my items").waitFor();
  expect(await tab.page.locator(".card.task").locator("a:visible, button:visible").allInnerTexts()).toEqual(["Go to my items"]);
  await tab.inspect("stolen-done");
  await seesAmongChanges(tab, "Confirm each contact again");
  await tab.inspect("stolen-done-more");

  await owner.expectSafe(THIRD_SECRET);
  await tab.visit("#/things");
  await tab.press(/^Date of birth/);
  await tab.sees("17 April 1990");
  expect(await tab.control("Finish now").count()).toBe(0);
});

test("Theft_WithOneCustodianDown_EndsAndSaysThatItIsToldLater", async () => {
  const owner = await Owner.at("custodians");
  const tab = await (await app.newDevice()).enter(owner.person, "#/protection/stolen");
  await tab.page.context().route(`${realm.set.nodes[4]!.address}/**`, (route) => route.abort());

  await typeSecret(tab, SECRET);
  await beginAgain(tab);

  await tab.sees("The app signs the thief out there later");
  await tab.inspect("stolen-done-one-down");
});

test("ForgottenSecret_WithAPasskey_GetsANewOneThatUnlocksAFreshProfileAndEndsTheFormerOne", async () => {
  const { tab, person, root } = await withPasskey(await app.newDevice());
  await untilOwnerKeyIsKept(person, root);
  await tab.press("Lock");
  await unlockWithPasskey(tab);

  await tab.press(/^I forgot my secret/);
  await tab.sees("The former secret stops working");
  await tab.inspect("forgot-secret");
  await tab.chooseSecret(NEW_SECRET, "Save the new secret");
  await tab.sees("Your new secret is stored");

  const fresh = await signedIn(person);
  await fresh.press("Use my secret instead");
  await fresh.unlock(NEW_SECRET);
  await fresh.sees("Place of birth");
  await expect(person.recover(SECRET)).rejects.toMatchObject({ name: "WrongSecretError" });
});

test("ForgottenSecret_WithASpareKey_NeedsNoNumber", async () => {
  const { person, root } = await Owner.at("custodians");
  await (await app.newDevice()).enter(person);
  await untilOwnerKeyIsKept(person, root);

  const tab = await signedIn(person);
  await tab.press("I can't get in");
  expect(await tab.page.locator(".option").first().innerText()).toMatch(/^I forgot my secret/);
  await tab.press(/^I forgot my secret/);
  await tab.sees("Nobody can tell you your secret");
  await tab.inspect("forgot-secret-ways");
  await tab.press(/I have my key as a file/);
  await choose(tab, "Choose the key file", keyFile(root));
  await tab.chooseSecret(NEW_SECRET, "Save the new secret");
  await tab.sees("Date of birth");

  await person.recover(NEW_SECRET);
  await expect(person.recover(SECRET)).rejects.toMatchObject({ name: "WrongSecretError" });
});

test("Theft_WithAForgottenSecretAndASpareKey_GetsANewSecretOnTheWay", async () => {
  const owner = await Owner.at("custodians");
  const tab = await (await app.newDevice()).enter(owner.person, "#/protection/stolen");
  await untilOwnerKeyIsKept(owner.person, owner.root);
  await beginTheft(tab);

  await tab.press("I forgot my secret");
  await choose(tab, "Choose the key file", keyFile(makeRoot("custodians")));
  await tab.sees("look for a newer file");
  await choose(tab, "Choose the key file", keyFile(owner.root));
  await tab.chooseSecret(NEW_SECRET, "Save the new secret");
  await tab.sees("Your new secret is stored");
  await tab.press("Finish now");
  await typeSecret(tab, NEW_SECRET);
  await beginAgain(tab);

  await owner.expectSafe(THIRD_SECRET);
});

test("Unlock_WithTheSecretOfAFreshStart_NamesThatStartByDateAndDoesNotTryItUnasked", async () => {
  const { person, root } = await Owner.at("custodians");
  const second = (await person.custody()).forRestart(2);
  const tab = await (await app.newDevice()).enter(person);
  await second.enroll(root, NEW_SECRET);
  await tab.press("Lock");

  await tab.trySecret(NEW_SECRET);

  await tab.control(/^Fresh start 2, of \d/).waitFor();
  await tab.inspect("unlock-fresh-starts");
  expect((await second.describe()).attemptsLeft).toBe(10);
  await tab.press(/^Fresh start 2/);
  await tab.sees("Type the secret of fresh start 2");
  await tab.unlock(NEW_SECRET);
});

test("SignOutOthers_AfterANewSignIn_EndsTheOtherLoginAndKeepsTheKeyAndTheSharing", async () => {
  const owner = await Owner.at("custodians");
  const other = await (await app.newDevice()).enter(owner.person);
  const tab = await (await app.newDevice()).enter(owner.person, "#/protection");
  await nextSecond();

  await tab.press(/^Sign out my other devices/);
  await tab.reauthenticate();
  await tab.sees("Your other devices are signed out");
  await tab.inspect("signed-out-others");

  await expectSignedOut(other);
  // The servers would refuse a new login from this browser's old session at the provider.
  await other.signInAfterLockOut();
  await other.unlock();
  owner.person.signInAgain();
  expect(await (await owner.person.recover()).shares.list()).toMatchObject([{ withdrawn: undefined }]);
});

test("Theft_WhileTooFewCustodiansAnswerForAnUnlocking_StillSignsTheThiefOut", async () => {
  const { person } = await Owner.at("custodians");
  const [thief, tab] = [await (await app.newDevice()).enter(person), await app.newDevice()];
  for (const { address } of realm.set.nodes.slice(2)) {
    await tab.page.context().route(`${address}/**`, (route) => route.abort());
  }
  await nextSecond();
  await tab.visit();
  await tab.signIn(person);

  await tab.press("My device was stolen");
  await beginTheft(tab);
  await tab.sees("They can no longer open your vault. 3 servers have not answered.");
  await tab.inspect("stolen-while-locked");

  await expectSignedOut(thief);
});

test("Walk_OfAKeyFromElsewhere_SavesItFirstAndGoesOnInAFreshProfile", async () => {
  const owner = await Owner.at("custodians", crypto.getRandomValues(new Uint8Array(32)));
  const first = await (await app.newDevice()).enter(owner.person, "#/protection/stolen");
  await typeSecret(first, SECRET);
  await first.seesHeading("Save your former key");
  await first.inspect("stolen-keep");
  expect(await first.control(/^Continue$|^Go on without/).count()).toBe(0);
  expect(new Uint8Array((await downloaded(first, "Download the former key")).content)).toEqual(owner.root);
  await first.page.getByLabel("I have the file").check();
  await first.press("Continue");
  await breakWalk(first, SETTLE);
  await first.sees("Go on with your new secret");
  await first.inspect("stolen-broken");

  const tab = await (await app.newDevice()).enter(owner.person, "", SECRET);
  await tab.press("Finish now");
  await typeSecret(tab, SECRET);
  await tab.seesHeading("The custodians keep another key of yours");
  await tab.inspect("stolen-other-key");
  await tab.press("Type the other secret");
  await tab.trySecret(NEW_SECRET, "Continue");
  await tab.seesHeading("Did you choose this secret after the theft?");
  await tab.inspect("stolen-question");
  await tab.press("Yes, go on from there");
  await tab.press("Download the former key");
  await tab.fill("Your secret from before the theft", SECRET);
  expect(new Uint8Array((await downloaded(tab, "Download the former key")).content)).toEqual(owner.root);
  await tab.page.getByLabel("I have the file").check();
  await tab.press("Continue");
  await tab.seesHeading("The stolen key no longer works");

  await owner.expectSafe(NEW_SECRET);
});

test("Walk_LeftAtAQuestion_ChangesNoKeyAndBeginsAgain", async () => {
  const owner = await Owner.at("custodians");
  const tab = await (await app.newDevice()).enter(owner.person, "#/protection/stolen");
  await beginTheft(tab);
  await tab.trySecret(NEW_SECRET, "Continue");
  await tab.sees("That is not your secret");
  await tab.trySecret(SECRET, "Continue");
  await tab.seesHeading("Choose a new secret");

  await tab.press("My items");
  await tab.press("Finish now");
  await typeSecret(tab, SECRET);
  await beginAgain(tab);

  await owner.expectSafe(THIRD_SECRET);
});
