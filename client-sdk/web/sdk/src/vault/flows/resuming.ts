/** Lists, finishes and drops the uploads that broke off. They go on with the stored ciphertext: nothing is encrypted a second time. */
import { read } from "../../base/json.js";
import { notes, type PendingPut, stateOf, versionWith } from "../account/pending-put.js";
import type { Session } from "../account/session.js";
import { VaultError } from "../errors.js";
import { orNothing } from "../formats/jose.js";
import { withAnyOwn } from "../formats/keyring.js";
import type { TransferOptions } from "../options.js";
import type { VaultItem, WaitingUpload } from "../results.js";
import { describedBy, itemOf } from "./listing.js";
import { hashOfFile } from "./spool.js";
import { storedFileName } from "./stored-file-name.js";
import { finish, GivenCard, requireFreeQuota } from "./storing.js";
import { type TransferFolder, TransferFolders } from "./transfer-folder.js";

/** The oldest first. It deletes the uploads that reached the account before their tab ended. */
export async function listWaiting(session: Session): Promise<WaitingUpload[]> {
  const folders = await TransferFolders.of(session.account);
  const found: { id: string; put: PendingPut; isBusy: boolean }[] = [];
  for (const { id, note, isBusy } of (await folders?.list()) ?? []) {
    const put = await openNote(session, note);
    if (put && versionWith(put, session.state)) {
      await drop(session, id);
    } else if (put) {
      found.push({ id, put, isBusy });
    }
  }
  found.sort((one, other) => one.put.card.changed - other.put.card.changed);
  return found
    .filter(({ isBusy }) => !isBusy)
    .map(({ id, put }) => {
      const isLast = found.findLast((other) => other.put.attribute === put.attribute)?.id === id;
      const state = isLast ? stateOf(put, session.state) : "superseded";
      const isOutdated = state === "superseded" || state === "removed";
      return { id, attribute: put.attribute, content: put.content, ...describedBy(put.card), state, isOutdated };
    });
}

export async function resume(session: Session, chosen: WaitingUpload, options: TransferOptions): Promise<VaultItem> {
  const folder = await (await TransferFolders.of(session.account))?.take(chosen.id, options.signal);
  try {
    await session.refresh();
    const held = versionWith(chosen, session.state);
    if (held) {
      folder?.forget();
      return itemOf(held);
    }
    const put = folder && (await openNote(session, await folder.readNote()));
    if (!put) {
      throw new VaultError("notFound", "the upload no longer waits on this device");
    }
    if (!chosen.isOutdated && stateOf(put, session.state) !== chosen.state) {
      throw new VaultError("outdated", "nothing was stored: the item has changed since the upload was listed");
    }
    const { name, type = put.card.type, file } = read(GivenCard, chosen.card, "card");
    const ciphertext = await wholeCiphertext(folder, put, options.signal);
    await requireFreeQuota(session, ciphertext.size);
    const item = await finish(
      session,
      { ...put, card: { ...put.card, name, type, file: storedFileName(name, file) } },
      ciphertext,
      options,
    );
    folder.forget();
    return item;
  } finally {
    await folder?.release();
  }
}

/** False if it is gone, or a tab is sending it. */
export async function drop(session: Session, id: string): Promise<boolean> {
  const folder = await (await TransferFolders.of(session.account))?.takeIfFree(id);
  folder?.forget();
  try {
    return Boolean(await folder?.readNote());
  } finally {
    await folder?.release();
  }
}

/** For a deleted account: without its keys, nobody could list its uploads later. */
export async function dropAll(session: Session): Promise<void> {
  for (const { id } of (await (await TransferFolders.of(session.account))?.list()) ?? []) {
    await drop(session, id);
  }
}

/** Undefined if the note belongs to an account that was reset or deleted. */
async function openNote(session: Session, note: string): Promise<PendingPut | undefined> {
  return session.state.keyring ? orNothing(withAnyOwn(await session.openKeyring(), (own) => notes.open(note, own))) : undefined;
}

/** After a power cut, the file can lack data. */
async function wholeCiphertext(folder: TransferFolder, { content }: PendingPut, signal?: AbortSignal): Promise<Blob> {
  const ciphertext = await folder.readCiphertext();
  if ((await hashOfFile(ciphertext, signal)) !== content) {
    folder.forget();
    throw new VaultError("refused", "the encrypted file on this device is damaged; store it again");
  }
  return ciphertext;
}
