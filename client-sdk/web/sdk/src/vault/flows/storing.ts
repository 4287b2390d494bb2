import * as v from "valibot";
import { fromBase64Url, toBase64Url } from "../../base/base64.js";
import { unshared } from "../../base/bytes.js";
import { read } from "../../base/json.js";
import { heldVersion, type HeldVersion, newestVersion } from "../account/device-state.js";
import { notes, type PendingPut, versionWith } from "../account/pending-put.js";
import { rootIsChanging, type Session } from "../account/session.js";
import { openKey } from "../account/synchronisation.js";
import { withTries } from "../account/tries.js";
import { isFailure, VaultError } from "../errors.js";
import { ItemKey, CardText } from "../formats/item.js";
import { ciphertextSize, encrypt } from "../formats/content.js";
import type { Hash } from "../formats/forms.js";
import { withOwn } from "../formats/keyring.js";
import type { DownloadOptions, VersionOptions } from "../options.js";
import type { AttributeId, VaultCard, VaultItem } from "../results.js";
import { download, type ExpectedDownload } from "./download.js";
import { itemOf, UNKNOWN_TYPE } from "./listing.js";
import { hashOfFile, Spool } from "./spool.js";
import { storedFileName } from "./stored-file-name.js";
import { explainWrite } from "./transfer-folder.js";
import { upload } from "./upload.js";

/** A text is stored as UTF-8. */
export type VaultData = Blob | Uint8Array | string;

/** An empty text counts as none: that is a browser's `File.type` for a file that it does not know. */
const MaybeText = v.pipe(
  v.unknown(),
  v.transform((text) => (text === "" ? undefined : text)),
  v.optional(CardText),
);

export const GivenCard = v.object({ name: CardText, type: v.optional(MaybeText), file: v.optional(MaybeText) });

/** Longer data is not hashed to recognise a repeated call, because its upload waits on the device, and `resume` stores that once. */
const LONGEST_COMPARED = 1024 * 1024;

/** Stores a version. With `seen`, a repeated call continues from the version that its earlier try has stored. */
export async function put(
  session: Session,
  attribute: AttributeId,
  given: VaultData,
  givenCard: VaultCard,
  options: VersionOptions,
): Promise<VaultItem> {
  const data = blobOf(given);
  const card = cardOf(givenCard, data);
  if (options.seen === undefined || data.size > LONGEST_COMPARED) {
    return store(session, attribute, data, card, options);
  }
  const digest = JSON.stringify([card, await hashOfFile(data)]);
  return withTries(session, ["put", attribute, options.seen], async (tries: { content: Hash; digest: string }[]) => {
    const newest = newestVersion(session.state, attribute);
    const own = tries.find(({ content }) => versionWith({ attribute, content }, session.state)?.version === newest);
    if (own?.digest === digest) {
      return itemOf(heldVersion(session.state, attribute));
    }
    const seen = own ? newest : options.seen;
    return store(session, attribute, data, card, { ...options, seen }, (content) => tries.push({ content, digest }));
  });
}

/** Encrypts once, under a new key. A tab that ends before the note is written leaves nothing; after that, an upload that waits. */
async function store(
  session: Session,
  attribute: AttributeId,
  data: Blob,
  named: VaultItem["card"],
  options: VersionOptions,
  onEncrypted?: (content: Hash) => void,
): Promise<VaultItem> {
  const total = ciphertextSize(data.size);
  await requireFreeQuota(session, total);

  const follows = options.seen ?? newestVersion(session.state, attribute);
  const spool = await Spool.begin(session.account, total);
  const key = new ItemKey();
  try {
    for await (const segment of encrypt(data, key, { vault: session.account.vault, attribute })) {
      options.signal?.throwIfAborted();
      await spool.append(segment);
      options.progress?.({ stage: "encrypting", bytes: spool.size, total });
    }
    const { ciphertext, hash } = await spool.finish();
    onEncrypted?.(hash);
    const card = { ...named, size: data.size, changed: session.calls.now };
    const pending = { attribute, follows, dek: toBase64Url(key.bytes), card, content: hash };
    // A deleted account has no key for a note.
    if (spool.folder && session.state.keyring) {
      await spool.folder.keep(await withOwn(await session.openKeyring(), (own) => notes.seal(pending, own))).catch(explainWrite);
    }
    const item = await finish(session, pending, ciphertext, options);
    spool.folder?.forget();
    return item;
  } catch (thrown) {
    if (isFailure(thrown, "tooLarge")) {
      // The user makes room and stores it again. From a file that stays, it would be stored a second time.
      spool.folder?.forget();
    }
    throw thrown;
  } finally {
    key.dispose();
    await spool.dispose();
  }
}

/** Uploads until all has arrived, and only then changes the account. */
export async function finish(session: Session, pending: PendingPut, ciphertext: Blob, options: VersionOptions): Promise<VaultItem> {
  const { attribute, content } = pending;
  await upload(session.calls, ciphertext, content, options);
  options.signal?.throwIfAborted();
  const key = new ItemKey(fromBase64Url(pending.dek));
  try {
    let version = 0;
    await session.change(async (draft) => {
      // The Change of a tab that has ended may have arrived late.
      const held = versionWith(pending, draft.state);
      // If another device has stored a version meanwhile, both stay, and this one gets the next number.
      version = held?.version ?? newestVersion(draft.state, attribute) + 1;
      if (!held) {
        if (options.seen !== undefined && version !== options.seen + 1) {
          throw new VaultError("outdated", `nothing was stored: version ${options.seen} is no longer the newest`);
        }
        await draft.put(attribute, version, key, await key.sealCard(pending.card), content);
      }
    });
    return itemOf(heldVersion(session.state, attribute, version));
  } finally {
    key.dispose();
  }
}

export async function get(session: Session, attribute: AttributeId, version: number, options: DownloadOptions): Promise<Blob> {
  return session.withNewest(async () => {
    const held = heldVersion(session.state, attribute, version);
    const keyring = await session.openKeyring();
    return download(session.calls, { attribute, version }, (start) => withOwn(keyring, (own) => expect(held, start, own)), options);
  });
}

/** Deletes versions, and ends their grants. It deletes nothing if another device has stored a version that the user did not know of. */
export async function remove(session: Session, isMeant: (held: HeldVersion) => boolean, deletesAccount = false): Promise<void> {
  const known = new Set(session.state.versions.filter(isMeant).map(({ content }) => content));
  return session.change((draft) => {
    const meant = draft.state.versions.filter(isMeant);
    if (meant.some(({ content }) => !known.has(content))) {
      throw new VaultError("outdated", "nothing was deleted: another device has just stored something");
    }
    draft.deletesAccount = deletesAccount;
    (deletesAccount ? [] : meant).forEach((held) => draft.remove(held));
  });
}

async function expect(
  held: HeldVersion,
  start: { manifest: string; key: Uint8Array; size: bigint },
  own: Uint8Array,
): Promise<ExpectedDownload> {
  const key = await openKey(held, start.manifest, new TextDecoder().decode(start.key), own);
  return { key, content: held.content, size: held.about ? ciphertextSize(held.about.size) : Number(start.size) };
}

/** @throws {FieldError} */
export function cardOf(given: VaultCard, data: Blob): VaultItem["card"] {
  const { name, type = data.type || UNKNOWN_TYPE, file } = read(GivenCard, given, "card");
  return { name, type, file: storedFileName(name, file) };
}

export function blobOf(data: VaultData): Blob {
  if (typeof data === "string") {
    return new Blob([data], { type: "text/plain" });
  }
  if (data instanceof Uint8Array) {
    return new Blob([unshared(data)]);
  }
  if (!(data instanceof Blob)) {
    throw new TypeError("data should be a Blob, a Uint8Array or a text");
  }
  return data;
}

/** Refuses what the vault would refuse, before it is encrypted or sent. */
export async function requireFreeQuota(session: Session, size: number): Promise<void> {
  if (refusalOf(session, size)) {
    // Another device may have made room since the vault's last answer.
    await session.refresh();
  }
  const refusal = refusalOf(session, size);
  if (refusal) {
    throw refusal;
  }
}

function refusalOf({ told, isReadOnly }: Session, size: number): VaultError | undefined {
  const { quota } = told.state;
  if (quota && size > quota.versionBytes) {
    const maxBytes = Number(quota.versionBytes);
    return new VaultError("tooLarge", `the vault takes at most ${maxBytes} bytes in one file`, { cause: "contentTooLarge", maxBytes });
  }
  if (quota && size > quota.accountBytes - quota.usedBytes) {
    return new VaultError("tooLarge", `the vault is full: ${quota.usedBytes} of ${quota.accountBytes} bytes are used`, {
      cause: "accountFull",
    });
  }
  return isReadOnly ? rootIsChanging() : undefined;
}
