/** Asks the nodes and the vault for the facts from which `planOf` plans a key replacement. It takes none of the plan's steps. */
import type { CustodianClient } from "../custody/client.js";
import { CustodyError, DamagedRecordError, LockedError, RecordNotFoundError, WrongSecretError } from "../custody/errors.js";
import type { AccountDescription } from "../custody/results.js";
import type { NodeId } from "../custody/set.js";
import { madeFor } from "../keys/roots.js";
import type { Session } from "../vault/account/session.js";
import { openIfFitting } from "../vault/flows/opening.js";
import { accountsOpenedBy } from "../vault/flows/shown-keyrings.js";
import type { VaultOptions } from "../vault/options.js";
import { NewKeyError } from "./errors.js";
import type { KeyLevel, KeptRoot } from "./key-level.js";
import type { LockOut, NewKeyOptions } from "./options.js";
import type { KeyFindings, NodeFindings } from "./rule.js";

/** Where the present key and the new key are kept: custodians, service or key file. Both are one object if the place does not change. */
export interface Levels {
  readonly from: KeyLevel;
  readonly to: KeyLevel;
}

export interface PresentKey extends KeptRoot {
  readonly findings: KeyFindings;
  /** The vault, if the present key opens it. The caller disposes this session. */
  readonly session: Session | undefined;
  readonly isServiceLocked: boolean;
}

export async function lookAtNodes(
  { goal, holder, newHolder = holder, custodians, vault, root }: NewKeyOptions,
  { from, to }: Levels,
  lockOut: LockOut | undefined,
): Promise<NodeFindings & { missing: NodeId[] }> {
  const looking = from.look();
  const [present, next] = await Promise.all([looking, from === to ? looking : to.look()]);
  // The nodes that keep the present key are required only if they are custodians. A user must be able to leave a service that is down.
  const needed = holder === "custodians" ? [present, next] : [next];
  const missing = new Set(
    needed.flatMap((state) => {
      const absent = new Set([...state.missing, ...state.nodes.filter((id) => lockOut?.nodes.get(id) === "failed")]);
      // Some of the nodes for the new key may be missing. The nodes that the user leaves must all answer, because each must delete the key.
      const allowedMissing = state === next ? state.spare : 0;
      return absent.size > allowedMissing ? [...absent] : [];
    }),
  );
  // The vault must have ended the older logins. Otherwise the thief could still replace the new root key with a key of their own.
  if (vault && lockOut?.vault === "failed") {
    missing.add(vault.vault.id);
  }
  const elsewhere = newHolder === "service" && goal !== "finish" && custodians ? await describeAllNumbers(custodians) : [];
  elsewhere.flatMap(nodesThatMayHideAKey).forEach((node) => missing.add(node));
  const movesToCustodians = from !== to && newHolder === "custodians";
  return {
    missing: [...missing],
    isEveryNodeReady: missing.size === 0,
    canGetKey: present.canGiveBack || (holder === "service" && root !== undefined),
    hasSeveralRecords: present.records > 1,
    custodiansKeepKey: elsewhere.some(({ record }) => record) || (movesToCustodians && next.records > 0),
    isServiceLocked: holder === "service" && present.isLocked,
  };
}

/** Gets the present key, and opens the vault with it. */
export async function lookAtKey(options: NewKeyOptions, level: KeyLevel): Promise<PresentKey> {
  const { vault, leavesVaultOut } = options;
  const { kept, isFromHolder, isServiceLocked } = await presentKey(options, level);
  const { root, unfinished, unopened } = kept;
  const { present = "none", older = "none" } = vault ? await accountsOpenedBy(root, vault) : {};
  // If the user's vault was reset and a new vault has taken its place, this throws a VaultError with the failure `replaced`.
  const session = vault && (await openIfFitting(root, vault));
  const ifOpen = session?.state.isRootChanging ? "twoRoots" : "oneRoot";
  const ifNeeded = present === "none" ? "none" : "closed";
  const ifNotOpen = leavesVaultOut ? "leftOut" : ifNeeded;
  const findings: KeyFindings = {
    vault: session ? ifOpen : ifNotOpen,
    hasFormerKeys: session?.hasFormerKeys ?? false,
    mayBeAbandoned: false,
    isFromHolder,
    isMade: madeFor(root) !== undefined,
    olderVault: older,
    mark: unfinished ?? null,
    isOwnWalk: null,
    hasOthers: unopened.some(({ record }) => record.id !== unfinished?.former),
  };
  return { ...kept, findings, session, isServiceLocked };
}

/**
 * Whether the custodians or the service keep a record that has attempts left. A finished switch to a key file leaves no such record.
 * @throws {NewKeyError} If nodes that did not answer could have such a record.
 */
export async function isAnyKeyKept({ custodians, service }: NewKeyOptions): Promise<boolean> {
  const [atCustodians = [], atService] = await Promise.all([custodians && describeAllNumbers(custodians), service?.client.describe()]);
  const all = [...atCustodians, atService].filter((found) => found !== undefined);
  const isKept = all.some(({ record, isExhausted }) => record && !isExhausted);
  const missing = [...new Set(all.flatMap(nodesThatMayHideAKey))];
  if (!isKept && missing.length > 0) {
    throw new NewKeyError("nodesMissing", missing);
  }
  return isKept;
}

/** False if the user has a present vault that this key does not open. True otherwise, also without a vault. */
export async function fitsVault(key: Uint8Array, vault: VaultOptions | undefined): Promise<boolean> {
  return !vault || (await accountsOpenedBy(key, vault)).present !== "closed";
}

/**
 * Gets the present key from whoever keeps it. At the service, it falls back on the caller's copy of the key, because anybody with the
 * user's login can lock or replace the service's record.
 */
async function presentKey(
  { holder: kind, newHolder = kind, root, vault }: NewKeyOptions,
  level: KeyLevel,
): Promise<{ kept: KeptRoot; isFromHolder: boolean; isServiceLocked: boolean }> {
  const spare = kind === "service" && root ? { kept: { root, unopened: [] }, isFromHolder: false } : undefined;
  try {
    const kept = await level.giveBack((key) => fitsVault(key, vault));
    if (spare && !(await fitsVault(kept.root, vault))) {
      return { ...spare, isServiceLocked: false };
    }
    return { kept, isFromHolder: true, isServiceLocked: false };
  } catch (thrown) {
    const isServiceLocked = [LockedError, WrongSecretError, DamagedRecordError].some((kind) => thrown instanceof kind);
    const leavesFailingHolder = thrown instanceof CustodyError && newHolder !== kind;
    const mayUseSpare = isServiceLocked || thrown instanceof RecordNotFoundError || leavesFailingHolder;
    if (spare && mayUseSpare) {
      return { ...spare, isServiceLocked };
    }
    throw thrown;
  }
}

/**
 * Describes all of the user's enrolments at the custodians. If any of them holds a key, devices would use that key and ignore a new key at
 * the service.
 */
async function describeAllNumbers(custodians: CustodianClient): Promise<AccountDescription[]> {
  const [first, freshStarts] = await Promise.all([custodians.describe(), custodians.describeRestarts()]);
  return [first, ...freshStarts.values()];
}

function nodesThatMayHideAKey({ absence, nodes }: AccountDescription): NodeId[] {
  const isUnknown = absence !== undefined && !(absence instanceof RecordNotFoundError);
  return isUnknown ? [...nodes].filter(([, { condition }]) => condition !== "answered").map(([node]) => node) : [];
}
