/** Deletes the recovery sheets and the vault, and then the key. Any other order could leave what nobody can open or delete. */
import { SeveralKeysError, TooFewNodesError } from "../custody/errors.js";
import type { RemovalResult } from "../custody/results.js";
import type { CustodianSet } from "../custody/set.js";
import { deleteSheets } from "../sheets/deletion.js";
import type { SheetsDeletion } from "../sheets/results.js";
import { type Context, vaultCode } from "./context.js";
import { AccountError, ofService } from "./errors.js";
import type { HeldKey } from "./held-key.js";

/** @internal */
export async function deleteEverything(held: HeldKey): Promise<Pick<SheetsDeletion, "left" | "missing">> {
  const { context } = held;
  const { custodians, vault: options } = context.servers;
  const hasVault = options && (await (await vaultCode()).VaultClient.describe(options)).hasAccount;
  const vault = hasVault ? held.vaultOrThrow : undefined;
  // Once the key's deletion has begun, the custodians may no longer show its record. A second call must still finish it.
  if (!held.isBeingDeleted) {
    await requireDeletableKey(held);
  }
  // Only this key can delete its sheets, so they go first. Their passes go with the vault.
  const { left = [], missing = [] } = custodians ? await deleteSheets({ custodians, key: held.key }) : {};

  held.mayBeginVault = false;
  // A device that remembered the vault after a crash would take its absence for an attack.
  await options?.store?.clear?.();
  await vault?.deleteAccount();
  // A later change would begin another vault, under the key that is about to go.
  held.vault?.dispose();
  await options?.store?.clear?.();

  // A crash here leaves the key without a vault. The user unlocks, and deletes again.
  await deleteKey(held);
  context.chosenStart = undefined;
  await context.notes.forget();
  return { left, missing };
}

/** The vault stays if the key's level would refuse its part. */
async function requireDeletableKey(held: HeldKey): Promise<void> {
  if (held.level === "service") {
    // Neither the service nor a vault has vouched for this key. The service may keep another, which a vault needs.
    if (!held.isFromHolder && !held.vault) {
      throw new AccountError("otherKey");
    }
    await held.context.describeService();
  }
  if (held.level !== "custodians") {
    return;
  }
  const [{ custodians }, recovered] = [held, held.recoveredOrThrow];
  const { absence, record, leftovers, nodes } = await custodians.describe();
  if (absence) {
    throw absence;
  }
  if (custodians.custodians.participants.some(({ id }) => !["answered", "outdatedSet"].includes(nodes.get(id)?.condition ?? ""))) {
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
  // A reset may have set another vault aside, under the same key.
  if (vault && (await held.withKey(async (key) => (await vaultCode()).opensVault(key, vault)))) {
    throw new AccountError("keyStillNeeded");
  }
  if (level === "service") {
    return deleteAtService(context).catch(ofService);
  }
  held.isBeingDeleted = true;
  requireComplete(await held.custodians.delete(held.recoveredOrThrow, context.reporting), held.custodians.custodians);
}

async function deleteAtService(context: Context): Promise<void> {
  const { record, isExhausted } = await context.describeService();
  // A thief of the login can lock the record. Then nobody can open or delete it.
  if (record && !isExhausted) {
    requireComplete(await context.service.delete(), context.service.custodians);
  }
}

function requireComplete({ isComplete, remaining, nodes }: RemovalResult, { minThreshold }: CustodianSet): void {
  // No owner key reaches what these nodes keep, so no repeat would remove it. If they are few, it opens nothing.
  const outOfReach = remaining.filter((node) => nodes.get(node)?.condition === "answered");
  const isHarmless = outOfReach.length === remaining.length && outOfReach.length < minThreshold;
  if (!isComplete && !isHarmless) {
    throw new TooFewNodesError(nodes.size, nodes.size - remaining.length, nodes);
  }
}
