// Stage: web-theft
import { expect, test } from "vitest";
import { randomBytes } from "../../src/base/bytes.js";
import { canChangeForgottenSecret, changeForgottenSecret, keepOwnerKey, makeRoot } from "../../src/entries/new-key.js";
import { findSlots, VaultClient } from "../../src/entries/vault.js";
import { Line } from "../harness/line.js";
import { NEW_SECRET, THIRD_SECRET } from "../harness/owner.js";
import { Person, SECRET } from "../harness/person.js";
import { NODES } from "../harness/walker.js";

/** A person after their first unlocking. One wrong secret locks their record. */
async function unlocked(root = makeRoot("custodians")) {
  const [person, line] = [new Person(), new Line()];
  const custodians = await person.custody({ maxAttempts: 1, fetch: line.fetch });
  const vault = { ...(await person.vaultOptions()), fetch: line.fetch, publishHybridKey: false };
  await custodians.enroll(root, SECRET);
  const [recovered, opened] = [await custodians.recover(SECRET), await VaultClient.open(root, vault)];
  return { line, recovered, opened, custodians, vault, root, isKept: await keepOwnerKey(opened, recovered) };
}

test("ForgottenSecret_OfARecordThatAThiefHasLocked_IsReplacedTwiceWithoutANumber", async () => {
  const all = await unlocked();
  await expect(all.custodians.recover(THIRD_SECRET)).rejects.toMatchObject({ attemptsLeft: 0 });

  await changeForgottenSecret(all, NEW_SECRET);
  await (await changeForgottenSecret(all, THIRD_SECRET))!.settlement;

  expect(await all.custodians.recover(THIRD_SECRET)).toMatchObject({ privateKey: all.root, leftovers: [] });
  expect(await all.custodians.describeRestarts()).toEqual(new Map());
});

test("OwnerKey_ThatTheVaultHasAlready_IsNotStoredAgainAndIsNoPasskey", async () => {
  const { line, opened, recovered, vault, isKept } = await unlocked();

  expect([isKept, await keepOwnerKey(opened, recovered), line.sent("PutSlot").length]).toEqual([true, true, 1]);
  expect(await findSlots(vault)).toMatchObject({ slots: [], older: [] });
});

test.each([
  ["a service's root", makeRoot("service")],
  ["a key that no client made", randomBytes(32)],
])("OwnerKey_Of %s_IsNotKept", async (_, root) => {
  const all = await unlocked(root);

  expect([all.isKept, all.line.sent("PutSlot"), await canChangeForgottenSecret(all)]).toEqual([false, [], false]);
});

test("ForgottenSecret_WithAnotherRootASilentNodeOrASecondRecord_ChangesNothing", async () => {
  const all = await unlocked();
  const { custodians, recovered, line, opened } = all;
  expect(await canChangeForgottenSecret({ ...all, root: makeRoot("custodians") })).toBe(false);

  line.cut(NODES.slice(-1));
  await expect(changeForgottenSecret(all, NEW_SECRET)).rejects.toMatchObject({ name: "TooFewNodesError" });
  line.repair();
  expect(await canChangeForgottenSecret(all)).toBe(true);

  await custodians.replace(recovered, all.root, THIRD_SECRET, { keepFormerRecord: true });
  await expect(changeForgottenSecret(all, NEW_SECRET)).rejects.toMatchObject({ name: "RecordChangedError" });

  // The slot is stale now, until the next recovery.
  const later = await custodians.recover(THIRD_SECRET);
  await later.settlement;
  expect([await canChangeForgottenSecret(all), await keepOwnerKey(opened, later), await canChangeForgottenSecret(all)]).toEqual([
    false,
    true,
    true,
  ]);
});
