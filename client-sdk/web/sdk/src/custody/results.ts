import type { NodeOutcome } from "../transport/outcome.js";
import type { NodeId } from "./set.js";

/** A record's id, as 32 hexadecimal digits. */
export type RecordId = string;

export type NodeOutcomes = ReadonlyMap<NodeId, NodeOutcome>;

/** A record is one enrolment of a key under a secret. */
export interface RecordSummary {
  readonly id: RecordId;
  readonly generation: bigint;
  /** When the record was made, according to the device that made it. */
  readonly created: Date | undefined;
  readonly threshold: number;
  readonly maxAttempts: number;
  readonly participants: readonly NodeId[];
}

/** How often and when a secret can still be tried at a record. One lying node cannot make these values look worse. */
export interface RecordAttempts {
  readonly attemptsLeft: number;
  /**
   * How many more attempts follow those that are left, one a day. It is 0 unless custodians have restored a backup. While it is above 0, a
   * wrong secret can cost a day, but does not lock the key.
   */
  readonly attemptsLater?: number;
  /** The wait before the next attempt; 0 if there is none. */
  readonly delayMs: number;
  readonly isExhausted: boolean;
}

/** A record of the user other than the present record. If it `isHeld`, its secret can replace or delete the present key: warn the user. */
export interface LeftoverRecord {
  readonly record: RecordSummary;
  /** The nodes that show this record. */
  readonly nodes: readonly NodeId[];
  /** Whether enough nodes may have this record to recover its key. */
  readonly isHeld: boolean;
  readonly isNewer: boolean;
}

/** What the nodes hold for a user. Reading it costs no attempt. */
export interface AccountDescription extends RecordAttempts {
  /** The present record. Undefined if the nodes keep no key, or if too few have answered: {@link absence} says which. */
  readonly record: RecordSummary | undefined;
  /** The error that a recovery would throw for lack of a record. */
  readonly absence: Error | undefined;
  readonly leftovers: readonly LeftoverRecord[];
  /** Nodes that lack the record. A renewal brings it there. */
  readonly missingAt: readonly NodeId[];
  /** Nodes at which the record has no attempt left. A renewal gives them a new record with all attempts. */
  readonly exhaustedAt: readonly NodeId[];
  /** The nodes because of which a renewal is due. The list is empty while a present node does not answer. */
  readonly renewalFor: readonly NodeId[];
  /** @internal */
  readonly renewalNeedsRequest: boolean;
  /**
   * Nodes with a record that only their operator can remove.
   * @internal
   */
  readonly blockedAt: readonly NodeId[];
  /** Nodes that a record names and the set file lacks, so the file is out of date. A recovery still works, but changes are refused. */
  readonly unknownNodes: readonly NodeId[];
  /**
   * So many nodes have the record ACTIVE that no enrolment can withdraw or displace it.
   * @internal
   */
  readonly isInEffect: boolean;
  /** How many attempts other devices made, for each node that counted any. Somebody may be guessing the secret. */
  readonly foreignAttempts: ReadonlyMap<NodeId, number>;
  readonly nodes: NodeOutcomes;
}

/** The result of the background work that follows a recovery. */
export interface SettlementReport {
  /** Nodes that have learned that the secret was right, and have reset their attempt counters. */
  readonly confirmed: readonly NodeId[];
  /** Nodes that gave a false answer, including answers that arrived after the key was recovered. */
  readonly faulty: readonly NodeId[];
  /** Nodes that destroyed a former record. */
  readonly retired: readonly NodeId[];
  readonly leftovers: readonly LeftoverRecord[];
  readonly missingAt: readonly NodeId[];
  /** Whether the record should be renewed now, without asking the user. `CustodianAccount` does that by itself. */
  readonly isRenewalDue: boolean;
  /** @internal */
  readonly isInEffect: boolean;
  readonly foreignAttempts: ReadonlyMap<NodeId, number>;
  readonly nodes: NodeOutcomes;
}

/** The result of `check` for a right secret. A wrong secret throws instead. */
export interface CheckResult {
  readonly record: RecordSummary;
  readonly settlement: SettlementReport;
}

/** Every node has stored the new record, or enough of them with `allowPartial`. Its secret recovers it. */
export interface EnrollResult {
  readonly record: RecordSummary;
  /**
   * Whether every node has activated the new record, and has destroyed the replaced records. If not, the next recovery continues that work.
   */
  readonly isComplete: boolean;
  /** Nodes that have activated the new record. */
  readonly active: readonly NodeId[];
  /** Nodes that may still hold a former record. */
  readonly stillHoldingOld: readonly NodeId[];
  readonly nodes: NodeOutcomes;
}

/** The result of a deletion, or of retiring records. */
export interface RemovalResult {
  /** Whether the removal is finished. If not, make the same call again. */
  readonly isComplete: boolean;
  /** Nodes that may still hold a record that should have been destroyed. */
  readonly remaining: readonly NodeId[];
  readonly nodes: NodeOutcomes;
}

export type CustodyStage =
  "describing" | "stretching" | "preparing" | "depositing" | "activating" | "evaluating" | "confirming" | "retiring" | "deleting";

/** A progress report: a stage of the operation has begun, or one node has finished that stage. */
export interface CustodyProgress {
  readonly stage: CustodyStage;
  readonly node?: NodeId;
  readonly outcome?: NodeOutcome;
  readonly done: number;
  readonly total: number;
  /** Set while the stage waits for nodes that have failed; see `outageTimeoutMs`. */
  readonly isResend?: true;
}
