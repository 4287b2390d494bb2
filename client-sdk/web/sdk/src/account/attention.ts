/** Computes the warnings for the user of an unlocked account, each with the step that resolves it. It does no I/O. */
import type { AccountDescription, RecordId } from "../custody/results.js";
import type { CustodianNode, NodeId } from "../custody/set.js";
import type { RootHolder } from "../keys/roots.js";
import type { OwnSheet, TidiedSheets } from "../sheets/results.js";
import type { VaultClient } from "../vault/client.js";
import type { VaultError } from "../vault/errors.js";
import type { AccountNotes } from "./notes.js";
import { doubtIn } from "./state.js";

/** The kinds of warning, from the most urgent to the least. */
const KINDS = [
  /** No secret would recover the key from the custodians. This device may have the only copy of the key. */
  "keyNotKept",
  /**
   * A renewal stored the key in a new record, but the test recovery of that record failed. This device may have the only copy of the key.
   */
  "renewalUnchecked",
  /** Somebody has started the waiting time of the recovery `sheet`. They can get the key from the sheet's `until` on. */
  "claim",
  /** Somebody has asked the vault for a reset. It sets the vault aside at `time`. */
  "reset",
  /** Somebody opened the `sheet` at `time`, and may have the key. */
  "sheetOpened",
  /** The vault does not open, because of the `error`. */
  "vaultClosed",
  /** The vault shows a state from before the key was replaced: a restored backup, or a forgery. Let the user check the items first. */
  "beforeNewKey",
  /** The replacement of the user's key has begun, and is not finished. */
  "unfinishedWalk",
  /** `count` attempts at the secret came from other devices. Somebody may be guessing. */
  "unknownAttempts",
  /** The custodians keep a second record. Whoever knows its secret can replace or delete the present key. */
  "leftover",
  /** This device has changed the secret, and the `custodians` may still hold the former record. So the former secret may still work. */
  "formerSecret",
  /** The custodians still keep a key, although the user has switched to a key file that only they keep. */
  "formerKey",
  /** These `nodes` gave false answers. */
  "faultyNodes",
  /** The user's record names these `nodes`, which the app's set file lacks. No change works until the app has the present set file. */
  "outdatedSet",
  /** The `custodians` keep a record that the user cannot replace. The user must ask their operators to destroy it. */
  "foreignRecord",
  /**
   * These `nodes` lack their key share or have left the set, and no automatic renewal has fixed that. Show the user the `custodians` who
   * would get a share for the first time, and ask for the secret once.
   */
  "renewalDue",
  /**
   * The `custodians` did not store their key shares when this device sent them. The key survives the loss of only `count` more custodians.
   */
  "smallMargin",
  /**
   * The recovery `sheet` gives the key, but cannot read the vault without a login: the vault has no permission stored for it. An `error`
   * says why.
   */
  "sheetWithoutPass",
  /** Some custodians of the recovery `sheet` have left or no longer have it, so the user should replace the sheet. */
  "sheetWorn",
  /** These `nodes` have no email address for warning the user, although other servers have one. */
  "addressesMissing",
  /** Nobody can read the items that the user has shared, until the user reviews them and the app calls `shares.confirm`. */
  "sharingPaused",
  /** Some servers did not answer, so the list of warnings may be incomplete. */
  "unchecked",
] as const;

export type AttentionKind = (typeof KINDS)[number];

/** The step that resolves a warning. Most values are named after the method of `UnlockedAccount` to call. */
export type NextStep =
  | "renew"
  | "changeForgottenSecret"
  | "freshStart"
  | "stopSheet"
  | "replaceSheet"
  /** Show the user the question that `notices.toConfirm()` returns. */
  | "confirmAddresses"
  | "undoReset"
  | "openVault"
  | "believeVault"
  /**
   * Have the user unlock with their newest secret or key file. For the warning `beforeNewKey`, they must use the secret, because their
   * switch from the custodians to a key file was abandoned.
   */
  | "unlockAgain"
  /** Call `replaceKey` with the goal `theft`. */
  | "replaceKey"
  /** Call `replaceKey` with the goal `finish`. */
  | "finishWalk"
  /** Call `confirm` with the secret that the user chose last. That finishes an interrupted change. */
  | "confirm"
  | "destroyFormerKey"
  | "checkHistory"
  | "checkShares"
  | "tellOperator"
  | "updateApp"
  | "askAgain";

/** One warning for the user. Its `kind` determines which of the optional fields are set. */
export interface Attention {
  readonly kind: AttentionKind;
  readonly next: NextStep;
  readonly sheet?: OwnSheet;
  readonly time?: Date;
  readonly count?: number;
  readonly nodes?: readonly NodeId[];
  readonly custodians?: readonly CustodianNode[];
  readonly error?: Error;
}

/**
 * The facts about an unlocked account from which the user's warnings are computed.
 * @internal
 */
export interface Findings {
  readonly level: RootHolder;
  readonly hasSecret: boolean;
  readonly isEndangered: boolean;
  readonly mayBeginVault: boolean;
  readonly isTheftUnfinished: boolean;
  /** Whether a renewal is planned or running in the background. A second record at the custodians is then expected. */
  readonly isRenewing: boolean;
  /** The custodians' present description of the user's records. Undefined if they were not asked. */
  readonly custody: AccountDescription | undefined;
  /** The present and retired nodes of the set. */
  readonly custodians: readonly CustodianNode[];
  readonly missed?: AccountNotes["missed"];
  /** The nodes that may hold a record whose secret this device has changed. */
  readonly withFormerSecret?: readonly NodeId[];
  readonly isRenewalUnchecked: boolean;
  /** The step that makes the key recoverable by a secret again. Undefined if no step is needed, or if servers did not answer. */
  readonly stepToNewSecret?: NextStep;
  /** The records that the last recovery has proved to hold the same key. */
  readonly sameKey: readonly RecordId[];
  /**
   * Each node's count of attempts from other devices, at the last recovery and now. One attempt goes to every node, so the user is shown
   * the highest count and not the sum.
   */
  readonly foreignAttempts: readonly number[];
  readonly faulty: readonly NodeId[];
  readonly sheets: readonly OwnSheet[];
  /**
   * The result of repairing the recovery sheets' permissions to read the vault. Undefined unless the vault is open, and a sheet holds the
   * user's key.
   */
  readonly tidied?: TidiedSheets | undefined;
  readonly withoutAddress?: readonly NodeId[];
  readonly vault: Pick<VaultClient, "resetTime" | "isPaused" | "isRootChanging" | "hasFormerKeys" | "isFromBeforeNewKey"> | undefined;
  readonly vaultError: Error | undefined;
  /** Why the open vault could not be read just now. */
  readonly refreshError: Error | undefined;
  /** Whether so many nodes did not answer that somebody could start a recovery sheet's waiting time there, and open it unnoticed. */
  readonly couldHideClaim: boolean;
}

/**
 * Computes the warnings for the user, the most urgent first.
 * @internal
 */
export function attentionOf(found: Findings): Attention[] {
  const { faulty, custody, vault, refreshError, mayBeginVault, tidied } = found;
  const isVaultSilent = refreshError !== undefined && stepForVault(refreshError, mayBeginVault) === "openVault";
  const vaultError = found.vaultError ?? (isVaultSilent ? undefined : refreshError);
  const arePassesUnchecked = !vaultError && tidied?.vaultError !== undefined && tidied.withoutPass.length === 0;
  const walk = ofWalk(found);
  const count = Math.max(0, ...found.foreignAttempts);
  const mayBeIncomplete = isVaultSilent || arePassesUnchecked || found.couldHideClaim || (custody && doubtIn(custody));
  const all: (Attention | false | undefined)[] = [
    walk,
    ofCustody(found, walk !== undefined),
    custody && !walk && ofFormerSecret(found, custody),
    found.isRenewalUnchecked && { kind: "renewalUnchecked", next: "confirm" },
    ofBlockedNodes(found),
    ...found.sheets.flatMap(ofSheet),
    // While the vault does not open, do not report recovery sheets that lack permission to read it. The user must fix the vault first.
    ...(vaultError || !tidied ? [] : ofMissingPasses(tidied)),
    found.withoutAddress && { kind: "addressesMissing", next: "confirmAddresses", nodes: found.withoutAddress },
    count > 0 && { kind: "unknownAttempts", next: "checkHistory", count },
    faulty.length > 0 && { kind: "faultyNodes", next: "tellOperator", nodes: faulty },
    vaultError && { kind: "vaultClosed", next: stepForVault(vaultError, mayBeginVault), error: vaultError },
    vault?.resetTime && { kind: "reset", next: "undoReset", time: vault.resetTime },
    // Paused sharing is not reported during a key replacement, because locking the thief out has caused the pause.
    vault?.isPaused && !walk && { kind: "sharingPaused", next: "checkShares" },
    mayBeIncomplete && { kind: "unchecked", next: "askAgain" },
  ];
  return all.filter((entry) => !!entry).sort((one, other) => KINDS.indexOf(one.kind) - KINDS.indexOf(other.kind));
}

function ofWalk({ vault, level, custody, isTheftUnfinished }: Findings): Attention | undefined {
  if (vault?.isFromBeforeNewKey) {
    const mayBeAbandoned = level === "own" && custody?.record && !custody.isExhausted;
    return { kind: "beforeNewKey", next: mayBeAbandoned ? "unlockAgain" : "finishWalk" };
  }
  if (vault?.hasFormerKeys) {
    return { kind: "unfinishedWalk", next: "finishWalk" };
  }
  return isTheftUnfinished || vault?.isRootChanging ? { kind: "unfinishedWalk", next: "replaceKey" } : undefined;
}

/**
 * Returns only the most urgent warning about the custodians' records, because the fixes depend on each other. For example, a renewal works
 * only without a second record, and a key replacement removes a second record anyway.
 */
function ofCustody(found: Findings, isWalking: boolean): Attention | undefined {
  const { custody, level, hasSecret, isEndangered, isRenewing, sameKey } = found;
  if (!custody) {
    return undefined;
  }
  const { record, isExhausted, leftovers, unknownNodes, renewalFor } = custody;
  if (unknownNodes.length > 0) {
    return { kind: "outdatedSet", next: "updateApp", nodes: unknownNodes };
  }
  if (isEndangered && (!record || isExhausted)) {
    return { kind: "keyNotKept", next: "renew" };
  }
  if (doubtIn(custody)) {
    return undefined;
  }
  if (!record || isExhausted) {
    return hasSecret ? { kind: "keyNotKept", next: found.stepToNewSecret ?? "askAgain" } : undefined;
  }
  if (isWalking || isRenewing) {
    return undefined;
  }
  if (level === "own") {
    return { kind: "formerKey", next: "destroyFormerKey" };
  }
  // An interrupted renewal leaves a second record of the same key. It is reported only if typing the secret would remove it: every node
  // answers, and the renewal needs no explicit request.
  const canSecretFinish = [...custody.nodes.values()].every(({ condition }) => condition === "answered") && !custody.renewalNeedsRequest;
  const waiting = canSecretFinish ? [] : sameKey;
  if (leftovers.some(({ nodes, record }) => nodes.length >= record.threshold && !waiting.includes(record.id))) {
    return { kind: "leftover", next: "confirm" };
  }
  if (renewalFor.some((node) => !custody.blockedAt.includes(node))) {
    const custodians = found.custodians.filter(({ id, retired }) => !retired && !record.participants.includes(id));
    return { kind: "renewalDue", next: "renew", nodes: renewalFor, custodians };
  }
  return ofMissedNodes(found, custody);
}

function ofBlockedNodes({ level, custody, custodians, isRenewing }: Findings): Attention | undefined {
  const nodes = level === "custodians" && !isRenewing && custody?.unknownNodes.length === 0 ? custody.blockedAt : [];
  const named = custodians.filter(({ id }) => nodes.includes(id));
  return nodes.length > 0 ? { kind: "foreignRecord", next: "tellOperator", nodes, custodians: named } : undefined;
}

/**
 * Warns while nodes may hold a record under a former secret. A recovery removes that record at the nodes that have the present record. The
 * other nodes need a renewal, or their operator if they have a warning of their own.
 */
function ofFormerSecret({ withFormerSecret = [], custodians }: Findings, custody: AccountDescription): Attention | undefined {
  const nodes = withFormerSecret.filter((node) => !custody.blockedAt.includes(node));
  if (nodes.length === 0) {
    return undefined;
  }
  const isSilent = nodes.some((node) => custody.nodes.get(node)?.condition !== "answered");
  const needsRenewal = nodes.some((node) => custody.missingAt.includes(node) || !custody.record?.participants.includes(node));
  const step = needsRenewal ? "renew" : "confirm";
  return { kind: "formerSecret", next: isSilent ? "askAgain" : step, nodes, custodians: custodians.filter(({ id }) => nodes.includes(id)) };
}

/** Warns if nodes failed to store the record that this device made, and may still lack it. */
function ofMissedNodes({ missed, custodians }: Findings, custody: AccountDescription): Attention | undefined {
  const { record, missingAt, blockedAt, nodes: outcomes } = custody;
  if (!missed || missed.record !== record?.id) {
    return undefined;
  }
  // Nodes that have closed for good are not asked, so they have no outcome. A node that was noted as missed and shows the record now is not
  // reported: only its answer to the Deposit was lost.
  const asked = record.participants.filter((node) => outcomes.has(node));
  const silent = asked.filter((node) => outcomes.get(node)?.condition !== "answered");
  const nodes = missed.nodes.filter((node) => missingAt.includes(node) || silent.includes(node));
  if (nodes.every((node) => blockedAt.includes(node))) {
    return undefined;
  }
  const count = asked.filter((node) => !nodes.includes(node) && !missingAt.includes(node)).length - record.threshold;
  const next = silent.length === 0 ? "renew" : "askAgain";
  return { kind: "smallMargin", next, count, nodes, custodians: custodians.filter(({ id }) => nodes.includes(id)) };
}

/**
 * The warnings about one recovery sheet. A started waiting time is reported also for a sheet of another key, because that key may open a
 * former vault.
 */
function ofSheet(sheet: OwnSheet): (Attention | false | undefined)[] {
  const { state, holdsKey, evaluatedByToken: time, canBeHeld, shouldBeReplaced } = sheet;
  const isLive = state !== "deleted" && !sheet.isDeletedInEffect;
  return [
    isLive && (state === "waiting" || state === "open") && { kind: "claim", next: "stopSheet", sheet },
    holdsKey && time && { kind: "sheetOpened", next: "replaceKey", sheet, time },
    holdsKey && isLive && (shouldBeReplaced || !canBeHeld) && { kind: "sheetWorn", next: "replaceSheet", sheet },
  ];
}

function ofMissingPasses({ sheets, withoutPass, vaultError: error }: TidiedSheets): Attention[] {
  return sheets.filter(({ id }) => withoutPass.includes(id)).map((sheet) => ({ kind: "sheetWithoutPass", next: "askAgain", sheet, error }));
}

function stepForVault(error: Error, mayBeginVault: boolean): NextStep {
  const { failure, lacksChanges } = error as Partial<VaultError>;
  if (failure === "replaced") {
    return "undoReset";
  }
  if (failure === "wrongRoot" || error.name === "AccountError") {
    return "unlockAgain";
  }
  if (failure === "notFound" || failure === "accountGone") {
    return mayBeginVault ? "believeVault" : "tellOperator";
  }
  if (failure === "untrustworthy") {
    return lacksChanges ? "believeVault" : "tellOperator";
  }
  return "openVault";
}
