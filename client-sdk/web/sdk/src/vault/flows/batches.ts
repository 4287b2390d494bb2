/**
 * Stores many versions by one Change. A Change costs a device more, the more the account holds: it hashes and saves the whole list. A crash
 * before the Change leaves uploads that the vault deletes after a day.
 */
import type { ChangeDraft } from "../account/change-draft.js";
import type { Session } from "../account/session.js";
import type { ItemKey, Card } from "../formats/item.js";
import { ciphertextSize, encrypt } from "../formats/content.js";
import type { Hash } from "../formats/forms.js";
import type { TransferOptions } from "../options.js";
import { Spool } from "./spool.js";
import { upload } from "./upload.js";

/** A closed tab loses at most one batch. */
export const BATCH_VERSIONS = 100;

/** A small file takes one round trip, so several go up at once. */
export const AT_ONCE = 4;

/** A version whose content is at the vault. */
export interface SentVersion {
  readonly attribute: string;
  readonly version: number;
  readonly key: ItemKey;
  readonly card: Card;
  readonly content: Hash;
}

/** Encrypts and uploads a content. It leaves nothing on the device, so the upload cannot go on after a reload. */
export async function sendContent(
  { account, calls }: Session,
  data: Blob,
  { attribute, key }: Pick<SentVersion, "attribute" | "key">,
  { progress, signal }: TransferOptions,
): Promise<Hash> {
  const spool = await Spool.begin(account, ciphertextSize(data.size));
  try {
    for await (const segment of encrypt(data, key, { vault: account.vault, attribute })) {
      signal?.throwIfAborted();
      await spool.append(segment);
    }
    const { ciphertext, hash } = await spool.finish();
    await upload(calls, ciphertext, hash, { progress, signal });
    return hash;
  } finally {
    await spool.dispose();
  }
}

/** The Change names the versions in their order. */
export async function putAll(draft: ChangeDraft, sent: readonly SentVersion[]): Promise<void> {
  for (const { attribute, version, key, card, content } of sent) {
    await draft.put(attribute, version, key, await key.sealCard(card), content);
  }
}

/**
 * Begins the work for one item after the other, until some work returns false or fails. It ends only when all work has ended, so that the
 * caller can zero the keys.
 */
export async function inParallel<T>(items: readonly T[], atOnce: number, work: (item: T) => Promise<boolean>): Promise<void> {
  const waiting = [...items];
  const failures: unknown[] = [];
  async function drain(): Promise<void> {
    for (let item = waiting.shift(); item; item = waiting.shift()) {
      if (!(await work(item).catch((thrown: unknown) => void failures.push(thrown)))) {
        waiting.length = 0;
      }
    }
  }
  await Promise.all(Array.from({ length: atOnce }, drain));
  if (failures.length > 0) {
    throw failures[0];
  }
}
