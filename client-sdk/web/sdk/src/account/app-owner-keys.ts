/**
 * What an account without a vault keeps about its key: a fingerprint on the device, and the record's sealed owner key in the app's store.
 * They let the user change a forgotten secret, and they expose a wrong key (new-key.md, section 7).
 */
import { zero } from "../base/bytes.js";
import type { Header } from "../cryptography/header.js";
import type { SigningKey } from "../cryptography/signatures.js";
import type { RecoverResult } from "../custody/recover-result.js";
import { ownerOf } from "../new-key/record-owner.js";
import { fingerprintOf, isSealedFor, nameForApp, openFromApp, sealForApp } from "../new-key/sealed-owner-key.js";
import type { Context } from "./context.js";

/** The name of the text that was saved last, whatever its key. A store has only this text if it was written without names. */
const DEFAULT_NAME = "default";

/**
 * Notes which key a recovered record holds, and saves the record's owner key in the app's store, if there is one.
 * @param isAlone The caller has destroyed all other records since the recovery.
 * @param after The previous save, which must end first, so that an older owner key cannot overwrite this one.
 * @internal
 */
export async function saveForApp(context: Context, recovered: RecoverResult, isAlone: boolean, after: Promise<unknown>): Promise<void> {
  const store = context.options.ownerKeyStore;
  await recovered.use(async ({ header, owner, payload: { secret: key } }) => {
    const [{ leftovers }] = await Promise.all([recovered.settlement, after]);
    if (!context.isRandom(key)) {
      return;
    }
    await context.note({ kept: { record: header.id, fingerprint: fingerprintOf(key) } });
    const isOnlyRecord = isAlone || !leftovers.some(({ isHeld }) => isHeld);
    if (!store || !isOnlyRecord) {
      return;
    }
    const text = await sealForApp(owner.privateKey, key, header);
    if (store.hasNames) {
      await Promise.allSettled(namesFor(context, key, header).map(async (name) => await store.save(text, name)));
    } else {
      await store.save(text);
    }
  });
}

/**
 * Loads a record's owner key from the app's store, for the caller to dispose. Only the key that the record holds decrypts it, so an account
 * that was unlocked with a wrong key cannot overwrite the record.
 * @internal
 */
export async function loadOwnerKey(context: Context, key: Uint8Array, header: Header): Promise<SigningKey | undefined> {
  return ownerOf(header, await openAny(await loadTexts(context, key, header), key, header));
}

/**
 * Whether the device's notes or the app's store show that this record holds another key. False if they show nothing about the record.
 * @internal
 */
export async function holdsOtherKey(context: Context, key: Uint8Array, header: Header): Promise<boolean> {
  // The device's own note comes first, because a thief of the login can write to the app's store.
  const { kept } = await context.notes.read();
  if (kept?.record === header.id) {
    return kept.fingerprint !== fingerprintOf(key);
  }
  // A store that fails shows nothing, and must not keep the user from a fresh start.
  const texts = await loadTexts(context, key, header).catch(() => []);
  const ownerKey = await openAny(texts, key, header);
  zero(ownerKey);
  return !ownerKey && texts.some((text) => isSealedFor(text, header));
}

/** Only a random key gets a name of its own, because the store could test guesses of the key against that name. */
function namesFor(context: Context, key: Uint8Array, header: Header): string[] {
  return context.isRandom(key) ? [nameForApp(key, header), DEFAULT_NAME] : [DEFAULT_NAME];
}

async function loadTexts(context: Context, key: Uint8Array, header: Header): Promise<string[]> {
  const store = context.options.ownerKeyStore;
  const texts = store?.hasNames
    ? await Promise.all(namesFor(context, key, header).map(async (name) => store.load(name)))
    : [await store?.load()];
  return texts.filter((text) => typeof text === "string");
}

async function openAny(texts: readonly string[], key: Uint8Array, header: Header): Promise<Uint8Array | undefined> {
  for (const text of texts) {
    const ownerKey = await openFromApp(text, key, header);
    if (ownerKey) {
      return ownerKey;
    }
  }
  return undefined;
}
