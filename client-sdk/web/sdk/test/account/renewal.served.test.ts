// Stage: web-entrance
/** What the shared scenarios cannot say about outages and the renewal in the background. */
import { expect, test } from "vitest";
import { CustodianAccount } from "../../src/entries/account.js";
import { ServiceCustody } from "../../src/entries/custody.js";
import { NEW_SECRET } from "../harness/owner.js";
import { SECRET } from "../harness/person.js";
import { NODES } from "../harness/walker.js";
import { Player } from "./player.js";

/** A user at five custodians, on a device whose set has retired the fifth. */
async function dueForRenewal(): Promise<{ player: Player; key: Uint8Array }> {
  const player = new Player();
  await player.newDevice();
  const created = await player.account.create(SECRET);
  await created.idle();
  await player.newDevice({ retired: [5] });
  return { player, key: created.key };
}

/** Resolves when the first such call is on its way. The calls wait until the function that it gives is called. */
function reaching({ line }: Player, method: string): Promise<() => void> {
  return new Promise((reached) => {
    let release!: () => void;
    const released = new Promise<void>((resolve) => (release = resolve));
    line.on(NODES, method, (_, send) => (reached(release), released.then(send)));
  });
}

test("ChangeSecret_WhileTheAccountRenews_WaitsAndChangesTheNewRecord", async () => {
  const { player, key } = await dueForRenewal();
  const activating = reaching(player, "Activate");
  const unlocked = await player.account.unlock(SECRET);
  const release = await activating;
  expect(await unlocked.attention()).toEqual([]);

  const changing = unlocked.changeSecret(NEW_SECRET);
  release();

  expect([await changing, unlocked.record?.generation]).toEqual([true, 3n]);
  expect((await player.account.unlock(NEW_SECRET)).key).toEqual(key);
});

test("Dispose_WhileTheAccountRenews_StoresTheTrueKey", async () => {
  const { player, key } = await dueForRenewal();
  const preparing = reaching(player, "Prepare");
  const unlocked = await player.account.unlock(SECRET);
  const release = await preparing;

  unlocked.dispose();
  release();
  await unlocked.idle();

  const again = await player.account.unlock(SECRET);
  expect([again.key, again.record?.generation]).toEqual([key, 2n]);
});

test.each(["Prepare", "Deposit"])("DeleteEverything_WhileAnotherDevicesRenewalWaitsAt%s_StaysDeleted", async (method) => {
  const { player, key } = await dueForRenewal();
  const laptop = new Player();
  laptop.user = player.user;
  await laptop.newDevice();
  const held = reaching(player, method);
  const unlocked = await player.account.unlock(SECRET);
  const release = await held;

  await (await laptop.account.unlock(SECRET)).deleteEverything();
  release();
  await unlocked.idle();

  const { record, leftovers } = await laptop.account.servers.custodians!.describe();
  expect([record, leftovers, unlocked.key]).toEqual([undefined, [], key]);
});

test("ChangeSecret_TwoLiarsDenyTheRecordAfterTheDeposits_GoesOn", async () => {
  const player = new Player({ servers: ["custodians"] });
  await player.newDevice();
  const unlocked = await player.account.create(SECRET);
  const depositing = reaching(player, "Deposit");
  const changing = unlocked.changeSecret(NEW_SECRET);
  const release = await depositing;

  player.line.lie(NODES.slice(0, 2), "Describe", ({ records }) => records.splice(0));
  release();

  expect([await changing, unlocked.record?.generation]).toEqual([true, 2n]);
});

test("Unlock_WhenTheSecretChangesBeforeTheAppsLockIsFree_DoesNotRenewWithTheFormerOne", async () => {
  const { player } = await dueForRenewal();
  let free!: () => void;
  const lock = new Promise<void>((resolve) => (free = resolve));
  const account = new CustodianAccount(player.account.servers, { inTurn: (change) => lock.then(change) });
  const unlocked = await account.unlock(SECRET);

  await unlocked.changeSecret(NEW_SECRET);
  free();
  await unlocked.idle();

  expect(player.line.sent("Deposit")).toHaveLength(5 + 4);
  expect((await account.unlock(NEW_SECRET)).record?.generation).toBe(2n);
});

test("ReplaceKey_BesideRetiredCustodians_LeavesTheStolenKeyAtNone", async () => {
  const { player, key } = await dueForRenewal();
  player.unlocked = await player.account.unlockWithKey(key);

  expect(await player.take({ do: "replaceKey", goal: "theft", secret: SECRET, newSecret: NEW_SECRET })).toEqual({});

  expect((await player.unlocked.servers.custodians!.describe()).leftovers).toEqual([]);
});

test("ChangeSecret_AfterARenewalWhoseRecoveryFailed_AsksForTheSecret", async () => {
  const { player } = await dueForRenewal();
  const activating = reaching(player, "Activate");
  const unlocked = await player.account.unlock(SECRET);
  const release = await activating;
  player.line.cut(NODES, "Evaluate");
  release();

  await expect(unlocked.changeSecret(NEW_SECRET)).rejects.toMatchObject({ problem: "needsSecret" });
});

test("Unlock_AfterAWalkThatMissedACustodian_EndsTheLoginsThereOnce", async () => {
  const player = new Player();
  await player.newDevice();
  await player.take({ do: "create", secret: SECRET });
  player.line.cut(["node-5"]);
  expect(await player.take({ do: "replaceKey", goal: "theft", secret: SECRET, newSecret: NEW_SECRET })).toEqual({});
  expect(player.line.sent("EndLogins")).not.toContain("node-5");
  player.line.repair();

  await player.take({ do: "unlock", secret: NEW_SECRET });
  await player.take({ do: "unlock", secret: NEW_SECRET });

  expect(player.line.sent("EndLogins").filter((node) => node === "node-5")).toHaveLength(1);
});

test.each([
  ["Describe", { costAttempt: false, isTransient: true }],
  ["Evaluate", { costAttempt: true, isTransient: false, message: expect.stringContaining("this cost an attempt") }],
])("Unlock_WhenThreeCustodiansFail_SaysWhetherItCostAnAttempt: at %s", async (method, error) => {
  const player = new Player();
  await player.newDevice();
  await player.take({ do: "create", secret: SECRET });
  player.line.cut(NODES.slice(2), method);

  await expect(player.account.unlock(SECRET)).rejects.toMatchObject({ name: "TooFewNodesError", ...error });
});

test("DeleteEverything_WithOwnClientsAfterAnotherLogin_LeavesThatUsersKey", async () => {
  const [anna, bob] = [new Player(), new Player()];
  await Promise.all([anna.newDevice(), bob.newDevice()]);
  await bob.account.servers.service!.enroll(new Uint8Array(32).fill(1));
  let { user } = anna;
  const [{ service, vault }, token] = [anna.account.servers, (server: string) => user.token(server)];
  const servers = { service: new ServiceCustody(service!.custodians, { ...service!.client.settings, token }), vault: { ...vault!, token } };
  const unlocked = await new CustodianAccount(servers).createWithService();
  await unlocked.idle();
  user = bob.user;

  await expect(unlocked.deleteEverything()).rejects.toThrow("another user");

  expect((await bob.account.servers.service!.describe()).record).toBeDefined();
});
