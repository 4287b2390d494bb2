/** Asks the servers for the facts from which `attentionOf` computes the user's warnings. It costs no attempt. */
import type { AccountDescription } from "../custody/results.js";
import type { NodeId } from "../custody/set.js";
import { listSheets } from "../sheets/listing.js";
import type { Findings, NextStep } from "./attention.js";
import type { HeldKey } from "./held-key.js";
import { AccountNotices } from "./notices.js";
import type { Renewals } from "./renewal.js";
import { canChangeForgottenSecret, isOtherKey } from "./secrets.js";
import type { AccountSheets } from "./sheets.js";
import { doubtIn } from "./state.js";

/**
 * Asks the servers for the facts from which the user's warnings are computed.
 * @internal
 */
export async function findingsOf(held: HeldKey, renewals: Renewals, sheets: AccountSheets): Promise<Findings> {
  const wasPlanned = renewals.isPlanned;
  const { recovered, beforeRenewal, level, hasSecret, vault } = held;
  const { custodians } = held.context.servers;
  const question = new AccountNotices(held).toConfirm().catch(() => undefined);
  const settled = await recovered?.settlement;
  const [found, list, isTheftUnfinished, refreshError] = await Promise.all([
    custodians && level !== "service" ? describe(held) : undefined,
    custodians && listSheets(custodians, { key: held.key }),
    held.isTheftUnfinished(),
    vault?.refresh().then(
      () => undefined,
      (thrown: unknown) => thrown as Error,
    ),
  ]);
  // Repair the recovery sheets' permissions to read the vault again here. The repair in the background ignores failures, and the user must
  // hear of them.
  const tidied = vault && list?.sheets.some(({ holdsKey }) => holdsKey) ? await sheets.list() : undefined;
  // A recovery resets the nodes' attempt counters. So earlier attempts from other devices are known only from that recovery's reports.
  const attempts = hasSecret ? [beforeRenewal, recovered, settled, found] : [];
  const couldHideClaim = list !== undefined && list.silent.length >= (custodians?.custodians.minThreshold ?? 0);
  return {
    ...{ level, hasSecret, isTheftUnfinished, isEndangered: held.isEndangered, mayBeginVault: held.mayBeginVault },
    custody: found,
    stepToNewSecret: found && hasSecret ? await stepToNewSecret(held, found).catch(() => undefined) : undefined,
    sameKey: recovered?.facts.sameKey ?? [],
    custodians: custodians?.custodians.nodes ?? [],
    missed: (await held.context.notes.read()).missed,
    withFormerSecret: found?.record ? await updateHolders(held, found) : [],
    isRenewalUnchecked: beforeRenewal !== undefined && recovered === undefined,
    foreignAttempts: attempts.flatMap((report) => [...(report?.foreignAttempts.values() ?? [])]),
    faulty: [...new Set([beforeRenewal, settled].flatMap((report) => report?.faulty ?? []))],
    isRenewing: (await Promise.all([wasPlanned, renewals.isPlanned])).includes(true),
    sheets: list?.sheets ?? [],
    tidied,
    withoutAddress: (await question)?.nodes,
    vault,
    vaultError: held.vaultError,
    refreshError,
    couldHideClaim,
  };
}

/**
 * Describes the user's records, and asks again if a renewal may have hidden them. If some nodes answer before the renewal and the others
 * after it, neither the former nor the new record may reach its threshold.
 */
async function describe(held: HeldKey): Promise<AccountDescription> {
  const found = await held.custodians.describeAfter(held.recovered);
  return found.record || !held.beforeRenewal ? found : held.custodians.describeAfter(held.recovered);
}

/**
 * Returns the nodes that show a record whose secret this device has changed, or are silent and may have it. It forgets the other nodes, so
 * that their later outages cause no warning. A noted record that is still the present one stays noted, as its change may yet take effect.
 */
async function updateHolders({ context }: HeldKey, { record, leftovers, nodes }: AccountDescription): Promise<NodeId[]> {
  const noted = Object.entries((await context.notes.read()).formerSecrets ?? {});
  const silent = [...nodes].filter(([, { condition }]) => condition !== "answered").map(([node]) => node);
  const all = new Set<NodeId>();
  for (const [former, names] of noted.filter(([id]) => id !== record?.id)) {
    const showing = leftovers.find((other) => other.record.id === former)?.nodes ?? [];
    const holders = names.filter((node) => showing.includes(node) || silent.includes(node));
    await context.noteHolders(former, holders);
    holders.forEach((node) => all.add(node));
  }
  return [...all].sort();
}

async function stepToNewSecret(held: HeldKey, found: AccountDescription): Promise<NextStep | undefined> {
  if (doubtIn(found) || (found.record && !found.isExhausted)) {
    return undefined;
  }
  if (found.record && (await canChangeForgottenSecret(held))) {
    return "changeForgottenSecret";
  }
  if (found.record && (await isOtherKey(held))) {
    return "unlockAgain";
  }
  return (await held.context.starts()).free.length > 0 ? "freshStart" : "tellOperator";
}
