// Stage: web-entrance
import { expect, test } from "vitest";
import { canChangeForgottenSecret, makeRoot } from "../../sdk/src/entries/new-key.js";
import { findSlots } from "../../sdk/src/entries/vault.js";
import { NEW_SECRET, Owner } from "../../sdk/test/harness/owner.js";
import { Person, SECRET } from "../../sdk/test/harness/person.js";
import { realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { addPasskey, Authenticator, unlockWithPasskey } from "./harness/authenticator.js";
import { ALL_LEVELS, enterAs, keyFile } from "./harness/levels.js";
import { copySlot, countSlots, NAMED_CUSTODIANS, withPasskey } from "./harness/passkey-owner.js";
import type { Tab } from "./harness/tab.js";
import { seesAmongChanges, typeSecret } from "./harness/theft.js";
import { choose, eventually } from "./harness/items.js";

const app = useApp(NAMED_CUSTODIANS);

/** The calls wait until the returned function is called. */
async function hold({ page }: Tab, calls: RegExp): Promise<() => void> {
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.context().route(calls, (route) => released.then(() => route.fallback()));
  return release;
}

test("Passkeys_TwoAreAddedRenamedAndRemoved_EachHasItsOwnUserAndOnePromptServesBoth", async () => {
  const { tab, person, authenticator: phone } = await withPasskey(await app.newDevice());
  const [first] = await phone.passkeys();
  await phone.deletePasskeys();
  await addPasskey(tab, "<b>Second</b>");
  expect((await phone.passkeys())[0]!.user).not.toBe(first!.user);

  await tab.press("Rename <b>Second</b>");
  await tab.fill("Name of the passkey", "New phone");
  await tab.inspect("rename-passkey");
  await tab.press("Rename");
  await tab.control("Remove New phone").waitFor();
  await tab.press("Lock");
  await unlockWithPasskey(tab);

  await tab.press("Activity");
  // A log shows an event only after its next checkpoint.
  do {
    await tab.press("Refresh");
    await tab.page.getByText("This list is genuine", { exact: true }).waitFor();
  } while ((await tab.page.getByText("A passkey was added or renamed: New phone").count()) === 0);

  await tab.openTopic("Passkeys");
  await tab.press("Remove New phone");
  await tab.sees("First type your secret");
  await tab.inspect("remove-passkey-secret");
  await tab.trySecret(SECRET, "Continue");
  await tab.sees("Only “My device was stolen” makes such a copy useless");
  await tab.inspect("remove-passkey");
  await tab.press("Remove");
  await tab.sees("The passkey is removed");
  expect(await countSlots(person)).toBe(1);
  await eventually(() => phone.passkeys()).toEqual([]);
});

test("AddPasskey_TheSecondPromptFails_RepeatsOnlyThatOne", async () => {
  const [person, tab] = [new Person(), await app.newDevice()];
  await person.settleIn();
  const authenticator = await Authenticator.of(tab);
  await tab.enter(person, "#/protection/passkey");
  await tab.trySecret(SECRET, "Continue");
  await tab.page.evaluate(() => {
    navigator.credentials.get = () => {
      Reflect.deleteProperty(navigator.credentials, "get");
      return Promise.reject(new DOMException("no gesture", "NotAllowedError"));
    };
  });

  await tab.fill("Name of the passkey", "My phone");
  await tab.press("Create the passkey");
  await tab.press("Use the new passkey");

  await tab.control("Remove My phone").waitFor();
  expect([(await authenticator.passkeys()).length, await countSlots(person)]).toEqual([1, 1]);
});

test("Unlock_TheVaultListsALaterSlotWithAnotherSalt_StillOpens", async () => {
  const { tab, person, root } = await withPasskey(await app.newDevice());
  await copySlot(person, root, () => ({ salt: "A".repeat(43) }));

  await tab.press("Lock");

  await unlockWithPasskey(tab);
  expect(await countSlots(person)).toBe(2);
});

test("Unlock_ThePasskeyWasRemovedWhileTheTabWasLocked_StaysLocked", async () => {
  const { tab, person } = await withPasskey(await app.newDevice());
  await tab.press("Lock");
  await tab.control("Unlock with a passkey").waitFor();
  const { slots } = await person.recover();
  await slots.remove((await slots.list())[0]!.id);

  await tab.press("Unlock with a passkey");

  await tab.sees("That passkey no longer opens your vault");
});

test("Unlock_TheAuthenticatorDoesNotVerifyTheUser_StaysLocked", async () => {
  const { tab, authenticator } = await withPasskey(await app.newDevice());
  await tab.press("Lock");
  await authenticator.refuseUser();

  await tab.press("Unlock with a passkey");

  await tab.sees("No passkey was used");
});

test("Unlock_ThePasskeyGivesAnotherOutput_AsksForTheSecretAndAddsASecondSlot", async () => {
  const { tab, person, authenticator } = await withPasskey(await app.newDevice());
  await authenticator.giveOtherOutputs();
  await tab.press("Lock");

  await tab.press("Unlock with a passkey");
  await tab.sees("That passkey answers differently here");
  await tab.inspect("other-output");
  await tab.unlock();
  await tab.sees("Make My phone work here too");
  await tab.inspect("second-slot");
  await tab.press("Use the passkey");
  await tab.sees("Your passkey works here now");

  expect(await countSlots(person)).toBe(2);
  await tab.press("Lock");
  await unlockWithPasskey(tab);
  await tab.page.reload();
  await unlockWithPasskey(tab);
  await tab.press("Remove My phone");
  await tab.trySecret(SECRET, "Continue");
  await tab.press("Remove");
  await tab.sees("The passkey is removed");
  expect(await countSlots(person)).toBe(0);
});

test("Theft_OfSomebodyWithAPasskey_EndsItsSlotAndTellsTheBrowser", async () => {
  const { tab, person, authenticator } = await withPasskey(await app.newDevice());
  await tab.press("Lock");
  await unlockWithPasskey(tab);

  await tab.openTopic("My device was stolen");
  await typeSecret(tab, SECRET);
  await tab.chooseSecret(NEW_SECRET, "Replace my key");

  await seesAmongChanges(tab, "Passkeys from before no longer work");
  person.signInAgain();
  expect(await findSlots(await person.vaultOptions())).toMatchObject({ slots: [], older: [] });
  while ((await authenticator.passkeys()).length > 0);
  await addPasskey(tab, "New phone", NEW_SECRET);
  await tab.press("Lock");
  await unlockWithPasskey(tab);
});

test("Unlock_TheVaultIsSlow_NeitherDelaysNorMovesTheFieldForTheSecret", async () => {
  const { tab } = await withPasskey(await app.newDevice());
  const release = await hold(tab, /\/GetSlots$/);
  await tab.page.reload();
  const field = tab.page.getByLabel("Your secret", { exact: true });
  await field.pressSequentially("wro");
  const place = await field.boundingBox();

  const loaded = tab.page.waitForResponse(/\/assets\/passkey-unlock-[\w-]+\.js$/);
  release();
  await tab.page.evaluate(`import("${(await loaded).url()}").then(() => new Promise(requestAnimationFrame))`);
  await field.pressSequentially("ng secret");

  expect([await field.inputValue(), await field.boundingBox()]).toEqual(["wrong secret", place]);
  await tab.press("Unlock");
  await tab.sees("That is not your secret");
  await tab.press("Use a passkey instead");
  await unlockWithPasskey(tab);
});

test("Unlock_TheCustodiansHang_OpensAndStaysOpenWhenTheyAnswer", async () => {
  const { tab } = await withPasskey(await app.newDevice());
  const release = await hold(tab, new RegExp(`^(${realm.set.nodes.map(({ address }) => address).join("|")})/`));
  await tab.page.reload();

  await unlockWithPasskey(tab);
  release();

  await tab.openTopic("Change the secret");
  await tab.trySecret(SECRET, "Continue");
  await tab.page.getByLabel("New secret", { exact: true }).waitFor();
});

test("Unlock_TheLoginIsTooOldForTheSecret_OpensWithThePasskey", async () => {
  const { tab } = await withPasskey(await app.newDevice());
  await tab.page.clock.setSystemTime(Date.now() + 3 * 3_600_000);
  await tab.page.reload();

  await tab.press("Use my secret instead");
  await tab.seesHeading("Sign in again");
  await tab.press("Use a passkey instead");

  await unlockWithPasskey(tab);
});

test("Unlock_AThiefOfTheLoginHasLockedTheSecret_OpensAndMakesAFreshStartWithTheSameKey", async () => {
  const { tab, person, root, authenticator } = await withPasskey(await app.newDevice(), 2);
  const custody = await person.custody();
  // A change by another client leaves the vault with the owner key of a former record.
  await eventually(async () => canChangeForgottenSecret({ custodians: custody, vault: await person.vaultOptions(), root })).toBe(true);
  await custody.changeSecret(SECRET, SECRET);
  for (const guess of ["a thief's guess", "another guess"]) {
    await expect(custody.recover(guess)).rejects.toThrow("wrong");
  }
  await tab.page.reload();

  await unlockWithPasskey(tab);
  await tab.sees("Somebody tried 2 secrets without success");
  await tab.sees("Your secret no longer works");
  await tab.inspect("secret-lost");
  await tab.press("Choose a new secret");
  await tab.page.getByLabel("Number of this fresh start").selectOption("4");
  await tab.inspect("forgot-secret-fresh-start");
  await authenticator.giveOtherOutputs();
  await tab.chooseSecret(NEW_SECRET, "Save the new secret");
  await tab.sees("That passkey answers differently here");
  expect((await custody.forRestart(4).describe()).record).toBeUndefined();
  await authenticator.giveOtherOutputs();
  await tab.press("Save the new secret");
  await tab.sees("Your new secret is stored");

  expect((await custody.forRestart(4).recover(NEW_SECRET)).privateKey).toEqual(root);
  await tab.clearSite();
  await tab.signIn(person);
  await unlockWithPasskey(tab);
  await tab.press("Choose a new secret");
  await tab.press(/^Fresh start 4/);
  await tab.press("Use my secret instead");
  await tab.unlock(NEW_SECRET);
});

test("Practice_AWeekAfterTheSignUp_IsAskedForPutOffAndDone", async () => {
  const { tab } = await withPasskey(await app.newDevice());
  const unlockOn = async (day: number) => {
    await tab.page.clock.setSystemTime(Date.now() + day * 86_400_000);
    await tab.page.reload();
    await unlockWithPasskey(tab);
  };

  await unlockOn(8);
  await tab.sees("Do you still know your secret?");
  await tab.inspect("practice-due");
  await tab.press("Ask me in a week");
  await tab.seesNoMore("Do you still know your secret?");

  await unlockOn(16);
  await tab.press("Type it now");
  await tab.fill("Your secret", SECRET);
  await tab.inspect("practise");
  await tab.press("Check my secret");
  await tab.sees("That is your secret");
});

test("Practice_AMissLeavesNoAttemptToSpare_OffersANewSecretInstead", async () => {
  const { tab, person } = await withPasskey(await app.newDevice(), 2);
  await tab.page.clock.setSystemTime(Date.now() + 8 * 86_400_000);
  await tab.page.reload();
  await unlockWithPasskey(tab);
  await tab.press("Type it now");

  await tab.fill("Your secret", NEW_SECRET);
  await tab.press("Check my secret");

  await tab.seesNoMore("Check my secret");
  await tab.sees("Too few attempts are left to practise");
  await tab.inspect("practice-few-attempts");
  expect((await (await person.custody()).describe()).attemptsLeft).toBe(1);
});

test("Passkey_WithAKeyFile_OpensAndAsksForTheFileBeforeAnotherIsAdded", async () => {
  Object.assign(app.settings, ALL_LEVELS);
  const [mover, tab] = [await Owner.at("own"), await app.newDevice()];
  await Authenticator.of(tab);
  await addPasskey(await enterAs(mover, tab), "My phone", keyFile(mover.root));
  await tab.press("Lock");

  await tab.control("Use my key file instead").waitFor();
  await unlockWithPasskey(tab);
  await tab.press(/^I lost my key file/);
  await tab.reauthenticate();
  await tab.sees("First show that you have your passkey or your key file");
  await tab.inspect("confirm-with-passkey");
  await tab.press("Use my passkey");
  await tab.control("Download my key").waitFor();

  await tab.visit("#/protection/passkey");
  await choose(tab, "Choose the key file", keyFile(makeRoot("own")));
  await tab.sees("That file does not open your vault");
  await choose(tab, "Choose the key file", keyFile(mover.root));
  await tab.sees("They need no key file");
});

test("Protection_TheServiceKeepsTheKey_OffersNoPasskey", async () => {
  Object.assign(app.settings, ALL_LEVELS);
  const tab = await enterAs(await Owner.at("service"), await app.newDevice(), "#/protection");

  await tab.sees("Download everything");
  expect(await tab.page.getByText(/passkey/i).count()).toBe(0);
  await tab.visit("#/protection/passkey");
  await tab.sees("a passkey would add nothing");
});
