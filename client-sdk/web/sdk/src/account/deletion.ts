/**
 * Deletes the recovery sheets and the vault, and then the key. The key comes last, because nobody can open or delete the rest without it.
 */
import { SeveralKeysError, TooFewNodesError } from "../custody/errors.js";
import type { RemovalResult } from "../custody/results.js";
import type { CustodianSet } from "../custody/set.js";
import { deleteSheets } from "../sheets/deletion.js";
import type { LateDelete, SheetsDeletion } from "../sheets/results.js";
import { type Context, vaultCode } from "./context.js";
import { AccountError, rethrowForService } from "./errors.js";
import type { HeldKey } from "./held-key.js";
import { keepLateDeletes, lateDeletesOf } from "./late-deletes.js";

/**
 * Deletes the user's recovery sheets, vault and key. Returns the sheets that may remain, and the nodes that may have them.
 * @internal
 */
export async function deleteEverything(held: HeldKey): Promise<Pick<SheetsDeletion, "left" | "missing">> {
  const { context } = held;
  const { custodians, vault: options } = context.servers;
  const hasVault = options && (await (await vaultCode()).VaultClient.describe(options)).hasAccount;
  const vault = hasVault ? held.vaultOrThrow : undefined;
  // A repeated call skips the check: after a partial deletion, too few custodians may show the record, and the call must still finish.
  if (!held.isBeingDeleted) {
    await requireDeletableKey(held);
  }
  held.hasDeletionBegun = true;
  // The recovery sheets are deleted first, because only this key can delete them. Deleting the vault removes their permissions to read it.
  const keep = (deletes: readonly LateDelete[]): Promise<void> => keepLateDeletes(context, deletes);
  const { left = [], missing = [] } = custodians ? await deleteSheets({ custodians, key: held.key, keepLateDeletes: keep }) : {};

  held.mayBeginVault = false;
  // Clear the device's copy first. If it survived a crash, the device would report the deleted vault as an attack.
  await options?.store?.clear?.();
  await vault?.deleteAccount();
  // Close the vault's client. A later write would create a new vault, under the key that is about to be deleted.
  held.vault?.dispose();
  await options?.store?.clear?.();

  // A crash here leaves the key without a vault. The user unlocks, and deletes again.
  await deleteKey(held);
  context.chosenStart = undefined;
  // Only the missed Deletes stay on the device. Without them, nobody could free the numbers of those sheets for the user's next vault.
  const lateDeletes = await lateDeletesOf(context);
  await context.notes.forget();
  await keep(lateDeletes);
  return { left, missing };
}

/** Throws if the custodians or the service could not delete the key now. It runs first, so that the vault is not deleted in that case. */
async function requireDeletableKey(held: HeldKey): Promise<void> {
  if (held.level === "service") {
    // This key neither came from the service nor opened a vault. So the service may keep a different key, which a vault still needs.
    if (!held.isFromHolder && !held.vault) {
      throw new AccountError("otherKey");
    }
    await held.context.describeService();
  }
  if (held.level !== "custodians") {
    return;
  }
  const { custodians } = held;
  const recovered = held.recoveredOrThrow;
  const { absence, record, leftovers, nodes } = await custodians.describe();
  if (absence) {
    throw absence;
  }
  const hasAnswered = (node: string): boolean => ["answered", "outdatedSet"].includes(nodes.get(node)?.condition ?? "");
  if (!custodians.custodians.participants.every(({ id }) => hasAnswered(id))) {
    throw new AccountError("nodesMissing");
  }
  const isReplaced = record?.id !== recovered.record.id;
  const holdsAnother = !isReplaced && [...leftovers, ...(await recovered.settlement).leftovers].some(({ isHeld }) => isHeld);
  if (isReplaced || holdsAnother) {
    throw new SeveralKeysError(leftovers, nodes);
  }
}

async function deleteKey(held: HeldKey): Promise<void> {
  const { context, level } = held;
  const { vault } = context.servers;
  if (level === "own") {
    return;
  }
  // The key is not deleted while it opens another vault, which a reset has set aside.
  const isStillNeeded = vault && (await held.withKey(async (key) => (await vaultCode()).opensVault(key, vault)));
  if (isStillNeeded) {
    throw new AccountError("keyStillNeeded");
  }
  if (level === "service") {
    return deleteAtService(context).catch(rethrowForService);
  }
  held.isBeingDeleted = true;
  requireComplete(await held.custodians.delete(held.recoveredOrThrow, context.reporting), held.custodians.custodians);
}

async function deleteAtService(context: Context): Promise<void> {
  const { record, isExhausted } = await context.describeService();
  // A record with no attempts left is skipped, because nobody can open or delete it. A thief of the login can cause that.
  if (record && !isExhausted) {
    requireComplete(await context.service.delete(), context.service.custodians);
  }
}

function requireComplete({ isComplete, remaining, nodes }: RemovalResult, { minThreshold }: CustodianSet): void {
  // A node that answered and still keeps a record has one that this device has no key to delete, so a retry would not help. That is
  // harmless if such nodes are too few to recover a key.
  const outOfReach = remaining.filter((node) => nodes.get(node)?.condition === "answered");
  const isHarmless = outOfReach.length === remaining.length && outOfReach.length < minThreshold;
  if (!isComplete && !isHarmless) {
    throw new TooFewNodesError(nodes.size, nodes.size - remaining.length, nodes);
  }
}
