/** Gathers what the rule of the walk needs to know. It changes nothing. */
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

/** They are one object if the key stays at its level. */
export interface Levels {
  readonly from: KeyLevel;
  readonly to: KeyLevel;
}

export interface PresentKey extends KeptRoot {
  readonly findings: KeyFindings;
  /** The account that it opens, for the caller to dispose. */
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
  // A service that is gone must not keep anybody from leaving it.
  const needed = holder === "custodians" ? [present, next] : [next];
  const missing = new Set(
    needed.flatMap((state) => {
      const absent = new Set([...state.missing, ...state.nodes.filter((id) => lockOut?.nodes.get(id) === "failed")]);
      // A level that the user leaves must delete the key at every node.
      return absent.size > (state === next ? state.spare : 0) ? [...absent] : [];
    }),
  );
  // With a login at the vault, the thief could still put a root of their own in the place of the new one.
  if (vault && lockOut?.vault === "failed") {
    missing.add(vault.vault.id);
  }
  const elsewhere = newHolder === "service" && goal !== "finish" && custodians ? await describeAllNumbers(custodians) : [];
  elsewhere.flatMap(nodesThatMayHideAKey).forEach((node) => missing.add(node));
  return {
    missing: [...missing],
    isEveryNodeReady: missing.size === 0,
    canGetKey: present.canGiveBack || (holder === "service" && root !== undefined),
    hasSeveralRecords: present.records > 1,
    custodiansKeepKey: elsewhere.some(({ record }) => record) || (from !== to && newHolder === "custodians" && next.records > 0),
    isServiceLocked: holder === "service" && present.isLocked,
  };
}

/** Gets the present key, and opens the vault with it. */
export async function lookAtKey(options: NewKeyOptions, level: KeyLevel): Promise<PresentKey> {
  const { vault, leavesVaultOut } = options;
  const { kept, isFromHolder, isServiceLocked } = await presentKey(options, level);
  const { root, unfinished, unopened } = kept;
  const { present = "none", older = "none" } = vault ? await accountsOpenedBy(root, vault) : {};
  // For an account that another has replaced, this throws the failure that says so.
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
 * Whether the custodians or the service keep a record that has attempts left. A finished move to a key file leaves none.
 * @throws {NewKeyError} If silent nodes could hide one.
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

/** False if the user's present account does not open with this key. */
export async function fitsVault(key: Uint8Array, vault: VaultOptions | undefined): Promise<boolean> {
  return !vault || (await accountsOpenedBy(key, vault)).present !== "closed";
}

/** Anybody with the login can lock or replace the service's record. So there, a spare key will do. */
async function presentKey(
  { holder: kind, newHolder = kind, root, vault }: NewKeyOptions,
  level: KeyLevel,
): Promise<{ kept: KeptRoot; isFromHolder: boolean; isServiceLocked: boolean }> {
  const spare = kind === "service" && root ? { kept: { root, unopened: [] }, isFromHolder: false } : undefined;
  try {
    const kept = await level.giveBack((key) => fitsVault(key, vault));
    return { ...(spare && !(await fitsVault(kept.root, vault)) ? spare : { kept, isFromHolder: true }), isServiceLocked: false };
  } catch (thrown) {
    const isServiceLocked = [LockedError, WrongSecretError, DamagedRecordError].some((kind) => thrown instanceof kind);
    const isNoLoss = isServiceLocked || thrown instanceof RecordNotFoundError || (thrown instanceof CustodyError && newHolder !== kind);
    if (spare && isNoLoss) {
      return { ...spare, isServiceLocked };
    }
    throw thrown;
  }
}

/** No device would use the service's key while the custodians keep one, under whatever number. */
async function describeAllNumbers(custodians: CustodianClient): Promise<AccountDescription[]> {
  const [first, freshStarts] = await Promise.all([custodians.describe(), custodians.describeRestarts()]);
  return [first, ...freshStarts.values()];
}

function nodesThatMayHideAKey({ absence, nodes }: AccountDescription): NodeId[] {
  const isUnknown = absence !== undefined && !(absence instanceof RecordNotFoundError);
  return isUnknown ? [...nodes].filter(([, { condition }]) => condition !== "answered").map(([node]) => node) : [];
}
