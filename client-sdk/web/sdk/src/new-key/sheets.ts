/** Checks a key that comes from a recovery sheet, and deletes the sheets of a key that is being replaced (sheets.md, section 7). */
import type { OpenedSheet } from "../keys/opened-sheet.js";
import { deleteAtNodes, removePasses } from "../sheets/deletion.js";
import { listSheets } from "../sheets/listing.js";
import type { Session } from "../vault/account/session.js";
import { accountsOpenedBy } from "../vault/flows/shown-keyrings.js";
import type { VaultOptions } from "../vault/options.js";
import { Passes } from "../vault/slots/passes.js";
import { NewKeyError } from "./errors.js";
import type { NewKeyOptions } from "./options.js";

/**
 * Whether a recovery sheet's key may serve as the logged-in user's root key: the sheet is theirs, and its key opens their present vault.
 * Anybody can make a sheet with a key of their choice. So if this is false, store nothing under the key: only read and export.
 * @throws {VaultError}
 */
export async function mayBecomeRoot(sheet: OpenedSheet, vault: VaultOptions): Promise<boolean> {
  return sheet.isOwn && (await accountsOpenedBy(sheet.key, vault)).present === "opened";
}

/**
 * Asks the user whether this key's recovery sheets may be deleted, if the app has a callback for that. It throws if they decline.
 * @internal
 */
export async function askAboutSheets({ custodians, ask, signal }: NewKeyOptions, key: Uint8Array): Promise<void> {
  if (custodians && ask.deleteSheets) {
    const list = await listSheets(custodians, { key, signal });
    const sheets = list.sheets.filter(({ holdsKey, state, isDeletedInEffect }) => holdsKey && state !== "deleted" && !isDeletedInEffect);
    if (sheets.length > 0 && !(await ask.deleteSheets(sheets))) {
      throw new NewKeyError("declined");
    }
  }
}

/**
 * Deletes the recovery sheets of the key that is being replaced, and tells the app if nodes may still have some.
 * @internal
 */
export async function deleteFormerSheets(options: NewKeyOptions, key: Uint8Array, session: Session | undefined): Promise<void> {
  const { custodians, signal, onSheetsLeft, keepLateDeletes } = options;
  if (!custodians) {
    return;
  }
  const { deletion, sheets } = await deleteAtNodes({ custodians, key, signal, keepLateDeletes });
  // A failure to remove the recovery sheets' permissions to read the vault is ignored: the later step `settle` deletes them together with
  // the former root key.
  await removePasses(session && new Passes(session), custodians.custodians.id, sheets).catch(() => undefined);
  if (!deletion.isComplete) {
    onSheetsLeft?.(deletion.left, deletion.missing);
  }
}
