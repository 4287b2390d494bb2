// Stage: web-entrance
/** What only the account in TypeScript has, and what the shared scenarios cannot say. */
import { expect, test } from "vitest";
import { CustodianAccount, makeRoot } from "../../src/entries/account.js";
import { canChangeForgottenSecret } from "../../src/entries/new-key.js";
import { VaultClient } from "../../src/entries/vault.js";
import { NEW_SECRET } from "../harness/owner.js";
import { SECRET } from "../harness/person.js";
import { printSheet } from "../harness/sheet-owner.js";
import { CHEAP, PATIENT, realm, User } from "../harness/user.js";
import { NODES } from "../harness/walker.js";
import { drawPasskey } from "../passkey/touches.js";
import { Player } from "./player.js";

const OPTIONS = { ...PATIENT, trust: "browser", stretching: CHEAP } as const;

async function newUser(): Promise<Player> {
  const player = new Player();
  await player.newDevice();
  return player;
}

test.each([
  [{ custodians: { ...realm.set, threshold: "3" } }, "custodians.threshold should be"],
  [{ custodians: realm.set, vault: "<html>" }, "vault should be"],
  [{ custodians: realm.set, service: realm.set }, "the set_id of service should differ"],
  [{}, "custodians or vault should be given"],
])("FromFiles_WithAWrongFile_NamesItAndItsField: %#", async (files, message) => {
  const user = new User();

  await expect(CustodianAccount.fromFiles(files, (server) => user.token(server), OPTIONS)).rejects.toThrow(message);
});

test("FromFiles_WhenSomebodyElseLogsIn_SendsNothingToTheirAccount", async () => {
  let user = new User();
  const account = await CustodianAccount.fromFiles({ custodians: realm.set }, (server) => user.token(server), OPTIONS);
  const unlocked = await account.create(SECRET);

  user = new User();

  await expect(unlocked.freshStart(NEW_SECRET, 1)).rejects.toMatchObject({ name: "TokenRejectedError" });
  expect((await user.device().forRestart(1).describe()).record).toBeUndefined();
});

test("Dispose_OfAnUnlockedAccount_ZeroesItsKeyAndStoresNoZeros", async () => {
  const { account } = await newUser();
  const own = makeRoot("custodians");
  const unlocked = await account.create(SECRET, own);
  const { key } = unlocked;
  await unlocked.changeSecret(NEW_SECRET);
  expect(key).toEqual(own);

  unlocked.dispose();

  expect([key.some(Boolean), own.every(Boolean)]).toEqual([false, true]);
  await expect(unlocked.freshStart(SECRET)).rejects.toThrow("disposed");
  await expect(unlocked.changeForgottenSecret(SECRET)).rejects.toThrow("disposed");
});

test("ChangeForgottenSecret_WhenTheAppLocksMeanwhile_StoresTheTrueKey", async () => {
  const { account, line } = await newUser();
  const unlocked = await account.create(SECRET);
  const key = unlocked.key.slice();
  await unlocked.idle();
  line.on(NODES, "Describe", (_, send) => (unlocked.dispose(), send()));

  await unlocked.changeForgottenSecret(NEW_SECRET);

  expect((await account.unlock(NEW_SECRET)).key).toEqual(key);
});

test("UnlockWithPasskey_WhileTheCustodiansAreDown_OpensTheVaultOnlyWithItsOwnTouch", async () => {
  const { account, line } = await newUser();
  const [created, touch] = [await account.create(SECRET), drawPasskey()];
  await created.vault.slots.add(created.key, touch(), "Phone");
  line.cut(NODES);
  const given = touch();

  const unlocked = await account.unlockWithPasskey(given);

  expect([unlocked.key, unlocked.level, unlocked.isFromHolder, given.output.some(Boolean)]).toEqual([
    created.key,
    "custodians",
    false,
    false,
  ]);
  await expect(account.unlockWithPasskey(touch({ output: new Uint8Array(32).fill(1) }))).rejects.toMatchObject({ problem: "otherPasskey" });
  await expect(account.unlockWithPasskey(drawPasskey()())).rejects.toMatchObject({ problem: "passkeyRemoved" });
});

test("UnlockWithKey_AfterAnotherDeviceHasCreatedTheAccount_KnowsThatTheCustodiansKeepIt", async () => {
  const player = await newUser();
  const { account } = player;
  await account.look();
  await player.newDevice();
  const { key } = await player.account.create(SECRET);

  const unlocked = await account.unlockWithKey(key);

  await expect(unlocked.deleteEverything()).rejects.toMatchObject({ problem: "needsSecret" });
});

test("Unlock_OfASecretThatOpensTwoKeys_GivesTheOneThatOpensTheVault", async () => {
  const { account, user } = await newUser();
  const { key } = await account.create(SECRET);
  await user.device().replace(await user.device().recover(SECRET), makeRoot("custodians"), SECRET, { keepFormerRecord: true });

  const unlocked = await account.unlock(SECRET);

  expect([unlocked.key, unlocked.vaultError, unlocked.mayBeginVault]).toEqual([key, undefined, false]);
});

test("Unlock_OfAnAccountFromTheLowerLevel_KeepsTheOwnerKeyAndRepairsThePasses", async () => {
  const { account, user } = await newUser();
  const key = makeRoot("custodians");
  await user.device().enroll(key, SECRET);
  const vault = await VaultClient.open(key, user.vaultOptions());
  await printSheet({ custodians: user.device(), key });
  const canChange = await canChangeForgottenSecret({ custodians: user.device(), vault: user.vaultOptions(), root: key });
  expect([await vault.passes.list(), canChange]).toEqual([[], false]);

  const unlocked = await account.unlock(SECRET);
  await unlocked.idle();

  expect([(await vault.passes.list()).length, await unlocked.canChangeForgottenSecret()]).toEqual([1, true]);
});

test("Notices_OfAUserWithTheirOwnKey_ReachTheCustodiansOnlyWithASheet", async () => {
  const player = await newUser();
  const roles = async () => [...new Set((await player.unlocked.notices.read()).servers.map(({ role }) => role))].sort();
  await player.take({ do: "createWithKey" });
  expect(await roles()).toEqual(["vault"]);

  await player.take({ do: "makeSheet", kind: "trusted" });

  expect(await roles()).toEqual(["custodian", "vault"]);
});
