/** Replaces the key of an unlocked account, and cleans up after a replacement that left work undone. */
import { RECORD_LIMIT_FOR_RENEWAL } from "../custody/account/renewal.js";
import type { RecoverResult } from "../custody/recover-result.js";
import type { LoginsEnded, NewKeyOptions } from "../new-key/options.js";
import { type Context, vaultCode } from "./context.js";
import type { HeldKey } from "./held-key.js";
import { keepLateDeletes } from "./late-deletes.js";
import type { ReplaceKeyOptions } from "./options.js";

/**
 * Replaces the user's key at the servers, and switches the unlocked account to the new key.
 * @internal
 */
export async function replaceKey(held: HeldKey, options: ReplaceKeyOptions): Promise<void> {
  const { context } = held;
  const { goal, newHolder: level = held.level, start = held.start } = options;
  const walk: NewKeyOptions = {
    ...{ ...options, ...context.servers, holder: held.level, leavesVaultOut: false },
    custodians: context.servers.custodians && context.custodians(start).patient(),
    // To finish an interrupted key replacement, reuse the recovery that unlocked the account, so that the user need not type the new secret
    // again.
    recovered: (goal === "finish" && held.recovered) || options.recovered,
    keepOwnerKey: (recovered, isAlone) => held.giveOwnerKeyToApp(recovered, isAlone),
    keepLateDeletes: (deletes) => keepLateDeletes(context, deletes),
    onLockOut(result) {
      void context.note({ loginsToEnd: failedIn(result.nodes) });
      options.onLockOut?.(result);
    },
    onStep(at, steps) {
      // Store who keeps the new key, and under which enrolment number, as soon as each applies, so that the device finds the key after a
      // crash.
      if (steps[at] === "recover" && options.start !== undefined) {
        void context.rememberStart(start);
      } else if (steps[at] === "destroyFormer" || goal === "undo") {
        void context.note({ level });
      }
      options.onStep?.(at, steps);
    },
  };
  if (goal === "theft") {
    await held.noteTheft();
  }
  const newKey = await held.withKey(async (root) => (await vaultCode()).replaceKey({ ...walk, root }));
  held.replaceBy(newKey, level);
  held.start = start;
  if (goal === "theft") {
    // After an interruption, the account already had the new key, so the note of the theft may name that key.
    await context.note({ stolen: undefined });
  }
}

/**
 * Ends a thief's logins at the custodians that were down when the key was replaced. Nodes that fail again stay noted for the next try.
 * @internal
 */
export async function endLoginsLate(context: Context): Promise<void> {
  const { custodians } = context.servers;
  const { loginsToEnd = [] } = await context.notes.read();
  if (custodians && loginsToEnd.length > 0) {
    const { endAtNodes } = await vaultCode();
    const results = await endAtNodes(custodians, {}, loginsToEnd);
    await context.note({ loginsToEnd: failedIn(results) });
  }
}

function failedIn(results: Iterable<[string, LoginsEnded]>): string[] {
  return [...results].flatMap(([node, result]) => (result === "failed" ? node : []));
}

/**
 * Destroys a replaced key that a crash has left with the service. A key that the user would have to save first is not destroyed.
 * @internal
 */
export async function destroyAtService({ context, level, vault }: HeldKey): Promise<void> {
  const { service } = context.servers;
  if (!service || !vault?.hasReplacedKeys) {
    return;
  }
  const { record, leftovers } = await context.describeService();
  const keepsFormerKey = level === "service" ? leftovers.length > 0 : record !== undefined;
  if (keepsFormerKey) {
    const { destroyFormerKey } = await vaultCode();
    await context.inTurn(() => destroyFormerKey({ holder: "service", service, vault: context.vault, ask: { saveKey: () => false } }));
  }
}

/**
 * Renews the service's record if that is due, and disposes the recovery. It never asks the user, who is not responsible for the service's
 * nodes.
 * @internal
 */
export async function renewAtService(context: Context, recovered: RecoverResult): Promise<void> {
  try {
    const { missingAt, isRenewalDue, leftovers } = await recovered.settlement;
    // Renew whenever a node has left, even if most nodes are new. At the custodians, that would need the user's consent. Here it risks
    // nothing, because the service has the key anyway.
    const haveNodesLeft = recovered.record.participants.some((node) => context.service.custodians.standingOf(node) !== "present");
    const hasTooManyRecords = 1 + leftovers.filter(({ isHeld }) => isHeld).length >= RECORD_LIMIT_FOR_RENEWAL;
    if (isRenewalDue || haveNodesLeft || (missingAt.length > 0 && !hasTooManyRecords)) {
      await context.inTurn(() => context.service.renew(recovered));
    }
  } finally {
    recovered.dispose();
  }
}
