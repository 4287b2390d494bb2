import { throwIfAborted } from "../base/aborting.js";
import { zero } from "../base/bytes.js";
import type { HeldPass } from "../vault/formats/slot.js";
import type { Passes, SheetPass } from "../vault/slots/passes.js";
import { deleteShown } from "./deletion.js";
import { askForSheets, type Listing, listOf } from "./listing.js";
import type { TidyOptions } from "./options.js";
import { keyOf } from "./owner-key.js";
import type { TidiedSheets } from "./results.js";
import { isVoid, missingPasses, unfinishedSheets, withoutPass } from "./tidy-rule.js";

/**
 * Makes the vault's passes match the sheets, and deletes what is left of unfinished sheets. So a restored vault heals. Call it after
 * unlocking, and after a stop or a resume. While the vault's root is being changed, it only lists. A server that fails throws nothing.
 */
export async function tidySheets(owner: TidyOptions): Promise<TidiedSheets> {
  const { custodians, vault, isWalking = false, signal } = owner;
  const key = await keyOf(owner);
  let vaultError: Error | undefined;
  const noting = (thrown: unknown): undefined => {
    throwIfAborted(signal);
    vaultError = thrown as Error;
    return undefined;
  };
  try {
    // The passes come first. Else the list could lack a sheet that another device has just made, and its pass would go.
    const read = vault && (await readPasses(vault.passes, key, signal).catch(noting));
    const isCalm = !isWalking && (!vault || read?.isSettled === true);
    let listing = await askForSheets(custodians, owner);
    const added: SheetPass[] = [];
    if (vault && read && isCalm) {
      await matchPasses(vault.passes, read.held, listing, key, added).catch(noting);
    }
    const unfinished = isCalm ? unfinishedSheets(listing, key, Date.now()) : [];
    if (unfinished.length > 0) {
      await deleteShown(listing, unfinished, key);
      listing = await askForSheets(custodians, owner);
    }
    return { ...listOf(listing, key), vaultError, withoutPass: read ? withoutPass(listing, key, [...read.held, ...added]) : [] };
  } finally {
    zero(key);
  }
}

/** `isSettled` says that this key is the account's one root. */
async function readPasses(passes: Passes, key: Uint8Array, signal?: AbortSignal): Promise<{ isSettled: boolean; held: HeldPass[] }> {
  return { isSettled: (await passes.isRoot(key)) && (await passes.isSettled()), held: await passes.list(signal) };
}

/**
 * It removes first, which makes room.
 * @param added It gets each pass that the vault has taken, also if a later one fails.
 */
async function matchPasses(passes: Passes, held: HeldPass[], listing: Listing, key: Uint8Array, added: SheetPass[]): Promise<void> {
  for (const pass of held.filter((one) => isVoid(one, listing))) {
    await passes.remove(pass);
  }
  for (const pass of missingPasses(listing, key, held)) {
    await passes.add(pass);
    added.push(pass);
  }
}
