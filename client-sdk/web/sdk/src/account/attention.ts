/** What the user must know about an unlocked account, and what helps. Pure. */
import type { AccountDescription, RecordId } from "../custody/results.js";
import type { CustodianNode, NodeId } from "../custody/set.js";
import type { RootHolder } from "../keys/roots.js";
import type { SheetError } from "../sheets/errors.js";
import type { OwnSheet, TidiedSheets } from "../sheets/results.js";
import type { VaultClient } from "../vault/client.js";
import type { VaultError } from "../vault/errors.js";
import type { AccountNotes } from "./notes.js";
import { doubtIn } from "./state.js";

/** From the most urgent to the least. */
const KINDS = [
  /** No secret would bring the key back. This device may have the only copy. */
  "keyNotKept",
  /** The account has renewed, and the key has not come back from the new record. This device may have the only copy. */
  "renewalUnchecked",
  /** Somebody has claimed the `sheet`. It opens at its `until`. */
  "claim",
  /** Somebody has asked the vault for a reset. It sets the vault aside at `time`. */
  "reset",
  /** Somebody opened the `sheet` at `time`, and may have the key. */
  "sheetOpened",
  /** The vault does not open, because of the `error`. */
  "vaultClosed",
  /** The vault is from before the user's new key: a restored backup, or a forgery. Let the user check the items first. */
  "beforeNewKey",
  /** A walk to a new key has begun, and is not finished. */
  "unfinishedWalk",
  /** `count` attempts came from other devices. Somebody may be guessing. */
  "unknownAttempts",
  /** The custodians keep a second key, whose secret can replace or delete this one. */
  "leftover",
  /** The custodians still keep a key, although only the user should have one. */
  "formerKey",
  /** These `nodes` gave false answers. */
  "faultyNodes",
  /** The key is with these `nodes`, which the app's set lacks. No change works until the app has the present set. */
  "outdatedSet",
  /** The `custodians` keep a record that the user cannot replace. The user must ask their operators to destroy it. */
  "foreignRecord",
  /**
   * These `nodes` lack the key, or have left, and the account has not renewed by itself. Name the `custodians`, who would get a share for
   * the first time, and ask for the secret once.
   */
  "renewalDue",
  /** The `custodians` did not store the key when this device sent it. `count` others may still close. */
  "smallMargin",
  /** The `sheet` gives the key, but opens no vault: the vault lacks its pass. If there is an `error`, it says why. */
  "sheetWithoutPass",
  /** The `sheet` has lost custodians. */
  "sheetWorn",
  /** These `nodes` have no address for warnings, although other servers have one. */
  "addressesMissing",
  /** Nobody can read the user's shares until the next change of the vault. */
  "sharingPaused",
  /** Servers did not answer, so the list may lack entries. */
  "unchecked",
] as const;

export type AttentionKind = (typeof KINDS)[number];

/** Most are named like the method of the account that takes them. */
export type NextStep =
  | "renew"
  | "changeForgottenSecret"
  | "freshStart"
  | "stopSheet"
  | "replaceSheet"
  /** Show `notices.toConfirm()`. */
  | "confirmAddresses"
  | "undoReset"
  | "openVault"
  | "believeVault"
  /**
   * With the secret or the key file that the user got last. After `beforeNewKey`: with the secret, because the move
   * to the file was abandoned.
   */
  | "unlockAgain"
  /** With the goal `theft`. */
  | "replaceKey"
  /** `replaceKey` with the goal `finish`. */
  | "finishWalk"
  /** `confirm` with the secret that the user chose last. It finishes a change that was broken off. */
  | "confirm"
  | "destroyFormerKey"
  | "checkHistory"
  | "checkShares"
  | "tellOperator"
  | "updateApp"
  | "askAgain";

/** One entry of the list. Its kind says which of the other fields it has. */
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

/** @internal */
export interface Findings {
  readonly level: RootHolder;
  readonly hasSecret: boolean;
  readonly isEndangered: boolean;
  readonly mayBeginVault: boolean;
  readonly isTheftUnfinished: boolean;
  /** The account renews in the background, so the custodians may show two records. */
  readonly isRenewing: boolean;
  /** What the custodians show now. Undefined if they were not asked. */
  readonly custody: AccountDescription | undefined;
  /** The present and retired nodes of the set. */
  readonly custodians: readonly CustodianNode[];
  readonly missed?: AccountNotes["missed"];
  readonly isRenewalUnchecked: boolean;
  /** The step that would give the key a secret again. Undefined if it needs none, or if servers are silent. */
  readonly stepToNewSecret?: NextStep;
  /** The records that the last recovery has proved to hold the same key. */
  readonly sameKey: readonly RecordId[];
  /** The counts of each node, from the last recovery and from now. One attempt goes to every node, so the highest counts. */
  readonly foreignAttempts: readonly number[];
  readonly faulty: readonly NodeId[];
  readonly sheets: readonly OwnSheet[];
  /** Undefined unless the vault is open, and a sheet holds the key. */
  readonly tidied?: TidiedSheets | undefined;
  readonly withoutAddress?: readonly NodeId[];
  readonly vault: Pick<VaultClient, "resetTime" | "isPaused" | "isRootChanging" | "hasFormerKeys" | "isFromBeforeNewKey"> | undefined;
  readonly vaultError: Error | undefined;
  /** Why the open vault could not be read just now. */
  readonly refreshError: Error | undefined;
  /** Whether enough nodes are silent to open a sheet by themselves. */
  readonly couldHideClaim: boolean;
}

/** @internal */
export function attentionOf(found: Findings): Attention[] {
  const { faulty, custody, vault, refreshError, mayBeginVault, tidied } = found;
  const isVaultSilent = refreshError !== undefined && stepForVault(refreshError, mayBeginVault) === "openVault";
  const vaultError = found.vaultError ?? (isVaultSilent ? undefined : refreshError);
  const arePassesUnchecked = !vaultError && tidied?.vaultError !== undefined && tidied.withoutPass.length === 0;
  const walk = ofWalk(found);
  const count = Math.max(0, ...found.foreignAttempts);
  const all: (Attention | false | undefined)[] = [
    walk,
    ofCustody(found, walk !== undefined),
    found.isRenewalUnchecked && { kind: "renewalUnchecked", next: "confirm" },
    ofBlockedNodes(found),
    ...found.sheets.flatMap(ofSheet),
    // A vault that does not open has its own entry, and that step comes first.
    ...(vaultError || !tidied ? [] : ofMissingPasses(tidied)),
    found.withoutAddress && { kind: "addressesMissing", next: "confirmAddresses", nodes: found.withoutAddress },
    count > 0 && { kind: "unknownAttempts", next: "checkHistory", count },
    faulty.length > 0 && { kind: "faultyNodes", next: "tellOperator", nodes: faulty },
    vaultError && { kind: "vaultClosed", next: stepForVault(vaultError, mayBeginVault), error: vaultError },
    vault?.resetTime && { kind: "reset", next: "undoReset", time: vault.resetTime },
    // During a walk, the pause comes from locking the thief out.
    vault?.isPaused && !walk && { kind: "sharingPaused", next: "checkShares" },
    (isVaultSilent || arePassesUnchecked || found.couldHideClaim || (custody && doubtIn(custody))) && {
      kind: "unchecked",
      next: "askAgain",
    },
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

/** Only the first thing to do. A renewal needs a record that stands alone, and a walk ends with one. */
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
  // An interrupted renewal leaves a second record of this key. The secret alone ends that only if no node is down or holds it up.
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

function ofMissedNodes({ missed, custodians }: Findings, custody: AccountDescription): Attention | undefined {
  const { record, missingAt, blockedAt, nodes: outcomes } = custody;
  if (!missed || missed.record !== record?.id) {
    return undefined;
  }
  // Gone nodes have no outcome. A node whose answer to the Deposit was lost shows the record.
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

/** A claim counts also for a sheet of another key, which may open a former vault. */
function ofSheet(sheet: OwnSheet): (Attention | false | undefined)[] {
  const { state, holdsKey, evaluatedByToken: time, canBeHeld, shouldBeReplaced } = sheet;
  return [
    (state === "waiting" || state === "open") && { kind: "claim", next: "stopSheet", sheet },
    holdsKey && time && { kind: "sheetOpened", next: "replaceKey", sheet, time },
    holdsKey && state !== "deleted" && (shouldBeReplaced || !canBeHeld) && { kind: "sheetWorn", next: "replaceSheet", sheet },
  ];
}

function ofMissingPasses({ sheets, withoutPass, vaultError: error }: TidiedSheets): Attention[] {
  const next = (error as Partial<SheetError> | undefined)?.problem === "vaultTooOld" ? "tellOperator" : "askAgain";
  return sheets.filter(({ id }) => withoutPass.includes(id)).map((sheet) => ({ kind: "sheetWithoutPass", next, sheet, error }));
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
