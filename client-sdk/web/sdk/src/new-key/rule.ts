/**
 * Decides which questions and steps remain of a key replacement (new-key.md, section 3). It does no I/O. In doubt, it treats the present
 * key as stolen, because a needless replacement does no harm. The former key is destroyed last, so at every step the user can get a key
 * that opens the vault.
 */
import type { RootHolder } from "../keys/roots.js";

export type NewKeyGoal =
  /** Locks a thief out, and replaces the key. Call it again after a failure. */
  | "theft"
  /** Replaces the key, and changes who keeps it: the new key goes to the custodians, or into the user's key file. */
  | "move"
  /** Finishes a key replacement that was interrupted, or that a restored backup has reverted. Use it while the vault `hasFormerKeys`. */
  | "finish"
  /** Cancels an unfinished key replacement: of the two keys that open the vault, only the former key stays. */
  | "undo";

export type NewKeyStep = "prepare" | "addRoot" | "deposit" | "recover" | "useNewKey" | "settle" | "replaceKeys" | "destroyFormer";

/** Why a key replacement cannot continue. */
export type NewKeyObstacle =
  /** A server that the key replacement needs has failed. Try again later. */
  | "nodesMissing"
  /**
   * The custodians already keep another key of this user. Have them keep the new key too, under an unused enrolment number: see
   * `forRestart`.
   */
  | "custodiansKeepKey"
  /** The service's record does not open. Pass the user's key file as `root`, and set `newHolder` to `custodians` or `own`. */
  | "serviceLocked"
  /** The key does not open the vault, or the key file that the user picked after saving does not contain the new key. */
  | "wrongKey"
  /** The step needs the user's vault, and no vault was found. */
  | "vaultMissing"
  /**
   * The key replacement cannot be undone with this key: it is the new key, or is a copy that did not come from whoever keeps the key, or
   * has a second record beside it.
   */
  | "cannotUndo"
  /**
   * The key file is newer than the vault's keys, and the custodians or the service still keep a key. So the file may be left from a switch
   * to a key file that the user abandoned. Unlock with the kept key instead.
   */
  | "abandonedKeyFile"
  /** The user has not saved a key that may still be needed, or has not agreed to destroy other records or recovery sheets. */
  | "declined";

/**
 * What a key replacement may need from the user before its first step.
 * @internal
 */
export type WalkQuestion = "presentKey" | "ownWalk" | "giveUpOthers" | "requireFormerKey";

/**
 * The facts for planning a key replacement that the nodes reveal without the user's secret.
 * @internal
 */
export interface NodeFindings {
  /** Whether the nodes that the key replacement needs have answered, and after a theft have ended the older logins. */
  readonly isEveryNodeReady: boolean;
  /** Whether the device can get the present key: from whoever keeps it, or at the service also from a copy that the caller passed. */
  readonly canGetKey: boolean;
  /** Whether the nodes that keep the present key have more than one record, as they have in the middle of a key replacement. */
  readonly hasSeveralRecords: boolean;
  /**
   * Whether the custodians keep another key that is in the way. If the user switches to the custodians, only the enrolment number for the
   * new key is checked. If the key stays with the service, all of the user's enrolments are.
   */
  readonly custodiansKeepKey: boolean;
  readonly isServiceLocked: boolean;
}

/**
 * The facts for planning a key replacement that are known only once the device has the present key.
 * @internal
 */
export interface KeyFindings {
  /** The vault's state. `closed`: the present key does not open it. `leftOut`: the caller has chosen to continue without the vault. */
  readonly vault: "none" | "leftOut" | "closed" | "oneRoot" | "twoRoots";
  /**
   * Whether the vault's keyring still has the keys from before this root key. A thief, or whoever kept the former root key, may know them.
   */
  readonly hasFormerKeys: boolean;
  /**
   * Whether the user may have saved this key file to leave the custodians or the service, and then abandoned that switch. The signs are
   * that those nodes still keep a key, and that the vault opens only with an older key, which the file includes for old backups.
   */
  readonly mayBeAbandoned: boolean;
  /** Whether the key has just come from whoever keeps it. False for a copy that stands in for the service's record. */
  readonly isFromHolder: boolean;
  /** Whether an SDK or `custody` generated the key. Any other key may have uses outside the vault. */
  readonly isMade: boolean;
  /** Whether a reset has set a vault of this user aside, and whether the present key opens that vault (`opened`) or not (`closed`). */
  readonly olderVault: "none" | "closed" | "opened";
  /** What this key's record says about the key that it replaces, if that replacement is unfinished. */
  readonly mark: { readonly hasVault: boolean; readonly wasMade: boolean } | null;
  /** Whether the user says that they, and no thief, began the unfinished replacement. Null until they are asked `ownWalk`. */
  readonly isOwnWalk: boolean | null;
  /** Whether the nodes have further records of the user that were not decrypted, apart from the record that this key replaces. */
  readonly hasOthers: boolean;
}

/**
 * All facts from which a key replacement is planned.
 * @internal
 */
export interface WalkFindings extends NodeFindings {
  readonly goal: NewKeyGoal;
  readonly holder: RootHolder;
  readonly newHolder: RootHolder;
  /** Whether nobody can read the user's shared items any more. After a theft, it is also true if there is no vault. */
  readonly isSharingEnded: boolean;
  /** The facts about the present key. Null until the device has got that key, by the question `presentKey`. */
  readonly key: KeyFindings | null;
}

/**
 * The questions to ask and the steps to take. If an obstacle stops the key replacement, both are empty. If the rule still needs the answer
 * to `presentKey` or `ownWalk`, the steps are empty: ask, and decide again.
 * @internal
 */
export interface WalkPlan {
  readonly obstacle: NewKeyObstacle | null;
  readonly questions: readonly WalkQuestion[];
  readonly steps: readonly NewKeyStep[];
}

const NEW_KEYS: readonly NewKeyStep[] = ["settle", "replaceKeys"];

/**
 * Decides which questions and steps remain of a key replacement, or which obstacle stops it.
 * @internal
 */
export function planOf(found: WalkFindings): WalkPlan {
  const { goal, key } = found;
  const obstacle = goal === "finish" ? null : obstacleAtNodes(found);
  if (!key) {
    // After a theft, the present key is worth getting despite an obstacle: it can end the sharing, or finish an interrupted replacement.
    const isKeyOfUse = goal === "theft" && found.canGetKey && (!found.isSharingEnded || found.hasSeveralRecords);
    return obstacle && !isKeyOfUse ? stop(obstacle) : plan(["presentKey"], []);
  }
  if (key.vault === "closed") {
    return stop("wrongKey");
  }
  // The user may have abandoned the switch to this key file. If it became the vault's only key, the key at the nodes would open nothing.
  if (key.mayBeAbandoned) {
    return stop("abandonedKeyFile");
  }
  // A thief too can label a record as replacing a stolen key. So that replacement is resumed only if the user confirms that they began it.
  const tag = goal === "theft" && found.newHolder === "custodians" ? key.mark : null;
  if (tag && key.isOwnWalk === null) {
    return plan(["ownWalk"], []);
  }
  if (tag && key.isOwnWalk) {
    return planForOwnWalk(key, tag);
  }
  if (obstacle) {
    return stop(obstacle);
  }
  if (goal === "finish") {
    return plan([], key.hasFormerKeys ? lastSteps(key) : []);
  }
  return goal === "undo" ? planForUndo(key) : planForWholeWalk(key);
}

/**
 * Whether a root key may be destroyed: the user has saved it, or an SDK or `custody` generated it and it opens no vault (new-key.md,
 * section 6).
 * @internal
 */
export function mayDestroy(root: { isSaved: boolean; isMade: boolean; opensVault: boolean }): boolean {
  return root.isSaved || (root.isMade && !root.opensVault);
}

function obstacleAtNodes({ holder, newHolder, isEveryNodeReady, custodiansKeepKey, isServiceLocked }: WalkFindings): NewKeyObstacle | null {
  if (!isEveryNodeReady) {
    return "nodesMissing";
  }
  if (custodiansKeepKey && holder !== "custodians" && newHolder !== "own") {
    return "custodiansKeepKey";
  }
  return isServiceLocked && newHolder === "service" ? "serviceLocked" : null;
}

function planForWholeWalk(key: KeyFindings): WalkPlan {
  const aboutFormerKey = questionsAboutFormerKey(key.isMade && hasVault(key), key.olderVault === "opened");
  return plan(
    [...(hasUnopened(key) ? (["giveUpOthers"] as const) : []), ...aboutFormerKey],
    // An unfinished earlier replacement is completed first. A new root key would not name the vault keys that still have to be replaced.
    [
      ...(key.hasFormerKeys ? NEW_KEYS : []),
      "prepare",
      ...(hasVault(key) ? (["addRoot"] as const) : []),
      "deposit",
      "recover",
      ...lastSteps(key),
    ],
  );
}

function planForOwnWalk(key: KeyFindings, tag: NonNullable<KeyFindings["mark"]>): WalkPlan {
  if (tag.hasVault && key.vault === "none") {
    return stop("vaultMissing");
  }
  // The device lacks the former key and cannot test it. So assume that it opens any vault that a reset has set aside.
  const aboutFormerKey = questionsAboutFormerKey(tag.wasMade && tag.hasVault, key.olderVault !== "none");
  return plan([...(key.hasOthers ? (["giveUpOthers"] as const) : []), ...aboutFormerKey], lastSteps(key));
}

function planForUndo(key: KeyFindings): WalkPlan {
  if (key.hasFormerKeys) {
    return stop("cannotUndo");
  }
  if (key.vault !== "twoRoots") {
    return plan([], []);
  }
  const isOnlyKeyAtLevel = key.isFromHolder && !hasUnopened(key);
  return isOnlyKeyAtLevel ? plan([], ["settle"]) : stop("cannotUndo");
}

/**
 * The steps that follow once the new key is stored. They always replace the vault's keys, because after an interruption at the custodians
 * nothing shows whether that was done already.
 */
function lastSteps(key: KeyFindings): NewKeyStep[] {
  return ["useNewKey", ...(hasVault(key) ? NEW_KEYS : []), "destroyFormer"];
}

/**
 * Returns the question that makes the user save the former key, unless that key may be destroyed unsaved.
 * @param isMade Whether an SDK or `custody` generated the former key for this vault.
 */
function questionsAboutFormerKey(isMade: boolean, opensVault: boolean): WalkQuestion[] {
  return mayDestroy({ isSaved: false, isMade, opensVault }) ? [] : ["requireFormerKey"];
}

function hasVault({ vault }: KeyFindings): boolean {
  return vault === "oneRoot" || vault === "twoRoots";
}

function hasUnopened({ hasOthers, mark: tag }: KeyFindings): boolean {
  return hasOthers || tag !== null;
}

function plan(questions: readonly WalkQuestion[], steps: readonly NewKeyStep[]): WalkPlan {
  return { obstacle: null, questions, steps };
}

function stop(obstacle: NewKeyObstacle): WalkPlan {
  return { obstacle, questions: [], steps: [] };
}
