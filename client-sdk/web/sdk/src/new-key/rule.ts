/**
 * What is left of a walk to a new key (new-key.md, section 3). Pure. In doubt, the present key counts as stolen: one replacement too many
 * does no harm. The former key goes last, so its level always keeps a key that opens the vault.
 */
import type { RootHolder } from "../keys/roots.js";

export type NewKeyGoal =
  /** Locks a thief out, and replaces the key. Call it again after a failure. */
  | "theft"
  /** Replaces the key, and gives the new one to another level. */
  | "move"
  /** Takes the last steps of a walk that was broken off or lost, while the vault `hasFormerKeys`. */
  | "finish"
  /** Leaves a vault that has two roots with the former one. */
  | "undo";

export type NewKeyStep = "prepare" | "addRoot" | "deposit" | "recover" | "useNewKey" | "settle" | "replaceKeys" | "destroyFormer";

/** Why a walk does not go on. */
export type NewKeyObstacle =
  /** It needs every node. Go on later. */
  | "nodesMissing"
  /** The custodians keep another key. Move to them, under a free number of `forRestart`. */
  | "custodiansKeepKey"
  /** The service's record does not open. Pass a spare key as `root`, and name another level. */
  | "serviceLocked"
  /** The key does not open the vault, or the file that came back is not the new key. */
  | "wrongKey"
  /** The walk needs a vault, and finds none. */
  | "vaultMissing"
  /** The root is the new one, or did not come from its level, or the custodians keep a second one. */
  | "cannotUndo"
  /** The vault is from before this key file, and the custodians or the service still keep a key. Unlock with that key instead. */
  | "abandonedKeyFile"
  /** The user has not saved a key that may still be needed, or has not given up other records. */
  | "declined";

/** @internal */
export type WalkQuestion = "presentKey" | "ownWalk" | "giveUpOthers" | "requireFormerKey";

/**
 * What the nodes show without a secret.
 * @internal
 */
export interface NodeFindings {
  /** Whether the nodes that the walk needs have answered, and after a theft have ended the logins. */
  readonly isEveryNodeReady: boolean;
  /** Whether the present key can be had now. */
  readonly canGetKey: boolean;
  /** Whether the present level has a second record, as it has in the middle of a walk. */
  readonly hasSeveralRecords: boolean;
  /** If they are not the present level: under the number that the new key would get, or under any if it stays with the service. */
  readonly custodiansKeepKey: boolean;
  readonly isServiceLocked: boolean;
}

/**
 * What the present key shows.
 * @internal
 */
export interface KeyFindings {
  /** `closed`: the key does not open it. `leftOut`: the user has said that it does not matter. */
  readonly vault: "none" | "leftOut" | "closed" | "oneRoot" | "twoRoots";
  /** Whether the vault still has the keys that this root replaces. */
  readonly hasFormerKeys: boolean;
  /** Whether it is a key file that opens the vault only with a former key, while the custodians or the service keep a record. */
  readonly mayBeAbandoned: boolean;
  readonly isFromHolder: boolean;
  readonly isMade: boolean;
  /** `opened`: this key opens an account that a reset has set aside. `closed`: there is one, and it does not. */
  readonly olderVault: "none" | "closed" | "opened";
  /** The replacement tag of an unfinished walk in this key's record. */
  readonly mark: { readonly hasVault: boolean; readonly wasMade: boolean } | null;
  /** The answer to `ownWalk`; null before that question. */
  readonly isOwnWalk: boolean | null;
  /** Whether the level has records that nobody has opened, apart from the one that the replacement tag names. */
  readonly hasOthers: boolean;
}

/** @internal */
export interface WalkFindings extends NodeFindings {
  readonly goal: NewKeyGoal;
  readonly holder: RootHolder;
  readonly newHolder: RootHolder;
  /** True also without a vault. */
  readonly isSharingEnded: boolean;
  /** Null before the question `presentKey`. */
  readonly key: KeyFindings | null;
}

/**
 * The questions to ask and the steps to take. If an obstacle stops the walk, both are empty. If the rule still needs the answer to
 * `presentKey` or `ownWalk`, the steps are empty: ask, and decide again.
 * @internal
 */
export interface WalkPlan {
  readonly obstacle: NewKeyObstacle | null;
  readonly questions: readonly WalkQuestion[];
  readonly steps: readonly NewKeyStep[];
}

const NEW_KEYS: readonly NewKeyStep[] = ["settle", "replaceKeys"];

/** @internal */
export function planOf(found: WalkFindings): WalkPlan {
  const { goal, key } = found;
  const obstacle = goal === "finish" ? null : obstacleAtNodes(found);
  if (!key) {
    // With the key, a walk after a theft can still end the sharing, or take its last steps.
    const isKeyOfUse = goal === "theft" && found.canGetKey && (!found.isSharingEnded || found.hasSeveralRecords);
    return obstacle && !isKeyOfUse ? stop(obstacle) : plan(["presentKey"], []);
  }
  if (key.vault === "closed") {
    return stop("wrongKey");
  }
  // Every walk would first give the vault to this file. The key that the user's secret gives would then open nothing.
  if (key.mayBeAbandoned) {
    return stop("abandonedKeyFile");
  }
  // A thief can tag a record too. So a walk with a replacement tag goes on only if the user says that it is their own.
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
  return goal === "undo" ? undoing(key) : whole(key);
}

/**
 * Whether a root may be destroyed (new-key.md, section 6).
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

function whole(key: KeyFindings): WalkPlan {
  const keeping = aboutFormer(key.isMade && hasVault(key), key.olderVault === "opened");
  return plan(
    [...(hasUnopened(key) ? (["giveUpOthers"] as const) : []), ...keeping],
    // A further root would not name the keys that this one replaces.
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
  // The former key is not at hand, so it may open any older account.
  const keeping = aboutFormer(tag.wasMade && tag.hasVault, key.olderVault !== "none");
  return plan([...(key.hasOthers ? (["giveUpOthers"] as const) : []), ...keeping], lastSteps(key));
}

function undoing(key: KeyFindings): WalkPlan {
  if (key.hasFormerKeys) {
    return stop("cannotUndo");
  }
  if (key.vault !== "twoRoots") {
    return plan([], []);
  }
  const isOnlyKeyAtLevel = key.isFromHolder && !hasUnopened(key);
  return isOnlyKeyAtLevel ? plan([], ["settle"]) : stop("cannotUndo");
}

/** Nothing shows whether a walk at the custodians has replaced the vault's keys already. So they are replaced again. */
function lastSteps(key: KeyFindings): NewKeyStep[] {
  return ["useNewKey", ...(hasVault(key) ? NEW_KEYS : []), "destroyFormer"];
}

/** @param isMade Whether a client made the key for this vault. */
function aboutFormer(isMade: boolean, opensVault: boolean): WalkQuestion[] {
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
