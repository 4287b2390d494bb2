// Stage: web-release
/** What two apps stored with the SDK of version 1.6, at the nodes' data of that time. The README beside the data describes it. */
import { expect, test } from "vitest";
import type { FilesOptions, OwnerKeyStore, UnlockedAccount } from "../../src/entries/account.js";
import { servedRelease } from "../harness/released.js";

const BENS_SECRET = "copper lantern meadow violin ash";
const NEW_SECRET = "harbour thistle marble fiddle oak";

const { set, bytes, textsIn, accountOf, storageOf } = servedRelease("59babfa1");

const deviceOf = (user: string, options: FilesOptions = {}) => accountOf(user, { custodians: set }, { isKeyRandom: true, ...options });

const attentionOf = async (account: UnlockedAccount) => (await account.attention()).map(({ kind }) => kind);

function storeWith(texts: Map<string, string>): OwnerKeyStore {
  return {
    hasNames: true,
    load: async (name) => texts.get(name!),
    save: async (sealed, name) => void texts.set(name!, sealed),
  };
}

test("Look_AtRestoredNodesOfVersion16_CountsTheLaterAttempts", async () => {
  const { description } = await (await deviceOf("anna")).look();

  expect(description).toMatchObject({ attemptsLeft: 1, attemptsLater: 7 });
});

// Both sources name Clara's stored record, so these cases come before the test that replaces it.
test.each<[string, () => FilesOptions]>([
  ["TheNotes", () => ({ storage: storageOf("clara") })],
  ["TheSealedOwnerKey", () => ({ ownerKeyStore: storeWith(textsIn("owner-keys")) })],
])("FreshStart_WithAnotherKeyAndOnly%sOfVersion16_IsRefused", async (_, options) => {
  const mistaken = await (await deviceOf("clara", options())).unlockWithKey(bytes("ben.key"));

  await expect(mistaken.freshStart(NEW_SECRET)).rejects.toMatchObject({ problem: "otherKey" });
});

test("ChangeForgottenSecret_WithOnlyTheNamedOwnerKeyOfVersion16_KeepsTheAppsKey", async () => {
  const [key, storage, texts] = [bytes("clara.key"), storageOf("clara"), textsIn("owner-keys")];
  // A thief of the login can overwrite the text "default", so the named one must be enough.
  texts.delete("default");
  const [name, before] = [...texts][0]!;
  const phone = await (await deviceOf("clara", { ownerKeyStore: storeWith(texts), storage })).unlockWithKey(key);

  await phone.changeForgottenSecret(NEW_SECRET);
  await phone.idle();

  expect(texts.get(name)).not.toBe(before);
  expect([[...storage.unread], await phone.canChangeForgottenSecret()]).toEqual([[], true]);
  const tablet = await (await deviceOf("clara")).unlock(NEW_SECRET);
  expect(tablet.key).toEqual(key);
  await tablet.idle();
});

// The note is a little later than the nodes' logs, so it decides the date. The next test adds a later recovery to those logs.
test("Practice_OnADeviceOfVersion16_IsDue91DaysAfterTheNotedSecret", async () => {
  const phone = await (await deviceOf("ben", { storage: storageOf("ben") })).unlockWithKey(bytes("ben.key"));

  const practice = await phone.practice({ now: new Date("2026-12-03T12:00:00Z") });

  expect(practice).toMatchObject({ status: "notDue", dueFrom: new Date("2027-03-01T14:27:48.513Z") });
});

test("Attention_OnADeviceOfVersion16_WarnsOfTheFormerSecretUntilARecoveryHasRemovedIt", async () => {
  const [key, storage] = [bytes("ben.key"), storageOf("ben")];
  const before = await attentionOf(await (await deviceOf("ben", { storage })).unlockWithKey(key));

  const recovered = await (await deviceOf("ben", { storage })).unlock(BENS_SECRET);
  await recovered.idle();

  expect(recovered.key).toEqual(key);
  expect(before).toContain("formerSecret");
  expect(await attentionOf(recovered)).not.toContain("formerSecret");
});
