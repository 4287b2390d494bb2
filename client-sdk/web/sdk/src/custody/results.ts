import type { NodeOutcome } from "../transport/outcome.js";
import type { NodeId } from "./set.js";

/** 32 hexadecimal digits. */
export type RecordId = string;

export type NodeOutcomes = ReadonlyMap<NodeId, NodeOutcome>;

/** A record is one enrolment of a key under a secret. */
export interface RecordSummary {
  readonly id: RecordId;
  readonly generation: bigint;
  /** As the device that made it claimed. */
  readonly created: Date | undefined;
  readonly threshold: number;
  readonly maxAttempts: number;
  readonly participants: readonly NodeId[];
}

/** The attempts of a record. One lying node cannot make them look worse. */
export interface RecordAttempts {
  readonly attemptsLeft: number;
  /** The wait before the next attempt; 0 if there is none. */
  readonly delayMs: number;
  readonly isExhausted: boolean;
}

/** A record beside the present one. If it is held, its secret can replace or delete the present key: warn the user. */
export interface LeftoverRecord {
  readonly record: RecordSummary;
  /** The nodes that show it. */
  readonly nodes: readonly NodeId[];
  /** Whether enough nodes may have it to give its key back. */
  readonly isHeld: boolean;
  readonly isNewer: boolean;
}

/** What the nodes hold for a user. Reading it costs no attempt. */
export interface AccountDescription extends RecordAttempts {
  /** Undefined if the nodes keep no key, or if too few have answered: {@link absence} says which. */
  readonly record: RecordSummary | undefined;
  /** The error that a recovery would throw for lack of a record. */
  readonly absence: Error | undefined;
  readonly leftovers: readonly LeftoverRecord[];
  /** Nodes that lack the record. A renewal brings it there. */
  readonly missingAt: readonly NodeId[];
  /** Nodes at which the record has no attempt left. A renewal cures that. */
  readonly exhaustedAt: readonly NodeId[];
  /** The nodes for which a renewal is due. It is empty while a present node is silent. */
  readonly renewalFor: readonly NodeId[];
  /** @internal */
  readonly renewalNeedsRequest: boolean;
  /**
   * Nodes with a record that only their operator can remove.
   * @internal
   */
  readonly blockedAt: readonly NodeId[];
  /** Participants that the set lacks: the set file is out of date. Recovery works, and no change does. */
  readonly unknownNodes: readonly NodeId[];
  /**
   * So many nodes have the record ACTIVE that no enrolment can withdraw or displace it.
   * @internal
   */
  readonly isInEffect: boolean;
  /** For each node that has some, the attempts that this device did not make. Somebody may be guessing. */
  readonly foreignAttempts: ReadonlyMap<NodeId, number>;
  readonly nodes: NodeOutcomes;
}

/** What happened after a recovery gave the key. */
export interface SettlementReport {
  /** Nodes that gave the attempts back. */
  readonly confirmed: readonly NodeId[];
  /** Nodes that lied, also those that were found out late. */
  readonly faulty: readonly NodeId[];
  /** Nodes that destroyed a former record. */
  readonly retired: readonly NodeId[];
  readonly leftovers: readonly LeftoverRecord[];
  readonly missingAt: readonly NodeId[];
  /** Whether to renew now, without asking the user. The account does that by itself. */
  readonly isRenewalDue: boolean;
  /** @internal */
  readonly isInEffect: boolean;
  readonly foreignAttempts: ReadonlyMap<NodeId, number>;
  readonly nodes: NodeOutcomes;
}

/** The secret is right. */
export interface CheckResult {
  readonly record: RecordSummary;
  readonly settlement: SettlementReport;
}

/** Every node has stored the new record, or enough of them with `allowPartial`. Its secret recovers it. */
export interface EnrollResult {
  readonly record: RecordSummary;
  /** Whether every node has put it into effect, and has destroyed what it replaces. If not, the next recovery goes on with that. */
  readonly isComplete: boolean;
  /** Nodes that have put it into effect. */
  readonly active: readonly NodeId[];
  /** Nodes that may still hold a former record. */
  readonly stillHoldingOld: readonly NodeId[];
  readonly nodes: NodeOutcomes;
}

/** The result of a deletion, or of retiring records. */
export interface RemovalResult {
  /** If it is false, make the same call again. */
  readonly isComplete: boolean;
  /** Nodes that may still hold what was to go. */
  readonly remaining: readonly NodeId[];
  readonly nodes: NodeOutcomes;
}

export type CustodyStage =
  "describing" | "stretching" | "preparing" | "depositing" | "activating" | "evaluating" | "confirming" | "retiring" | "deleting";

/** A stage has begun, or one node has ended it. */
export interface CustodyProgress {
  readonly stage: CustodyStage;
  readonly node?: NodeId;
  readonly outcome?: NodeOutcome;
  readonly done: number;
  readonly total: number;
}
