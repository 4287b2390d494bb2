import { zero } from "../base/bytes.js";
import type { HeldPass } from "../vault/formats/slot.js";
import type { Passes } from "../vault/slots/passes.js";
import { deleteShown } from "./deletion.js";
import { askForSheets, type Listing, listOf } from "./listing.js";
import type { TidyOptions } from "./options.js";
import { keyOf } from "./owner-key.js";
import type { TidiedSheets } from "./results.js";
import { isVoid, missingPasses, unfinishedSheets } from "./tidy-rule.js";

/**
 * Makes the vault's passes match the sheets, and deletes what is left of unfinished sheets. So a restored vault heals. Call it after
 * unlocking, and after a stop or a resume. While the vault's root is being changed, it only lists. A server that fails throws nothing.
 */
export async function tidySheets(owner: TidyOptions): Promise<TidiedSheets> {
  const { custodians, vault, isWalking = false, signal } = owner;
  const key = await keyOf(owner);
  let vaultError: Error | undefined;
  const noting = (thrown: unknown): undefined => {
    signal?.throwIfAborted();
    vaultError = thrown as Error;
    return undefined;
  };
  try {
    // The passes come first. Else the list could lack a sheet that another device has just made, and its pass would go.
    const held = vault && !isWalking ? await passesUnder(vault.passes, key, signal).catch(noting) : undefined;
    let listing = await askForSheets(custodians, owner);
    if (vault && held) {
      await matchPasses(vault.passes, held, listing, key).catch(noting);
    }
    const unfinished = (vault ? held : !isWalking) ? unfinishedSheets(listing, key, Date.now()) : [];
    if (unfinished.length > 0) {
      await deleteShown(listing, unfinished, key);
      listing = await askForSheets(custodians, owner);
    }
    return { ...listOf(listing, key), vaultError };
  } finally {
    zero(key);
  }
}

/** Undefined unless this key is the account's one root. */
async function passesUnder(passes: Passes, key: Uint8Array, signal: AbortSignal | undefined): Promise<HeldPass[] | undefined> {
  return (await passes.isRoot(key)) && (await passes.isSettled()) ? passes.list(signal) : undefined;
}

/** It removes first, which makes room. */
async function matchPasses(passes: Passes, held: readonly HeldPass[], listing: Listing, key: Uint8Array): Promise<void> {
  for (const pass of held.filter((one) => isVoid(one, listing))) {
    await passes.remove(pass);
  }
  for (const pass of missingPasses(listing, key, held)) {
    await passes.add(pass);
  }
}
