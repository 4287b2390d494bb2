// Stage: web-release
/** What two apps stored with the SDK of version 1.5, at the servers' data of that time. The README beside the data describes it. */
import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import type { FilesOptions } from "../../src/entries/account.js";
import { servedRelease } from "../harness/released.js";
import { tomorrow, WORDS } from "../vault/people.js";

const NEW_SECRET = "copper lantern meadow violin ash";

const { set, vault, text, bytes, accountOf, storageOf } = servedRelease("c9ee7337");

test("ChangeForgottenSecret_WithTheSealedOwnerKeyOfVersion15_KeepsTheAppsKey", async () => {
  const [key, storage] = [bytes("clara.key"), storageOf("clara")];
  // A store that was written for version 1.5 has one text for each user.
  let sealed = text("clara-sealed.txt");
  const ownerKeyStore = { load: async () => sealed, save: async (next: string) => void (sealed = next) };
  const device = (options: FilesOptions) => accountOf("clara", { custodians: set }, { isKeyRandom: true, ...options });
  const phone = await (await device({ ownerKeyStore, storage })).unlockWithKey(key);

  await phone.changeForgottenSecret(NEW_SECRET);
  await phone.idle();

  expect([sealed === text("clara-sealed.txt"), await phone.canChangeForgottenSecret()]).toEqual([false, true]);
  expect([...storage.unread]).toEqual([]);
  const tablet = await (await device({})).unlock(NEW_SECRET);
  expect(tablet.key).toEqual(key);
  await tablet.idle();
});

test("Vault_OnADeviceOfVersion15_ReadsItsHybridShareAndMakesAnother", async () => {
  const [files, storage] = [{ vault, vaultKeys: text("vault-keys.json") }, storageOf("ben")];
  const ben = await (await accountOf("ben", files, { storage, requireHybridKey: true })).unlockWithKey(bytes("ben.key"));
  expect(ben.vaultError).toBeUndefined();
  const bens = ben.vault!;
  expect([[...storage.unread], bens.storeError, await bens.hybridKey.isPublished()]).toEqual([[], undefined, true]);

  const [fromAnna] = await bens.shares.sharedWithMe();
  const passport = Buffer.from(await (await bens.shares.getShared(fromAnna!)).data.arrayBuffer());
  expect([fromAnna!.isHybrid, createHash("sha256").update(passport).digest("hex")]).toEqual([
    true,
    "f956bc246092e92aede22cbda5908709d51b9d404749071a776313ff107cb737",
  ]);

  // A new share needs the key that Anna has published with `custody`.
  const [toAnna] = await bens.contacts.list();
  const { id } = await bens.shares.share(await bens.put("new", { name: "New" }), toAnna!, WORDS, tomorrow());
  const anna = await (await accountOf("anna", files)).unlockWithKey(bytes("reference.pem"));
  const fromBen = (await anna.vault!.shares.sharedWithMe()).find((share) => share.id === id)!;
  expect([fromBen.isHybrid, await (await anna.vault!.shares.getShared(fromBen)).data.text()]).toEqual([true, "new"]);
  await Promise.all([ben.idle(), anna.idle()]);
});
