import type { NodeOutcomes } from "../results.js";
import type { NodeId } from "../set.js";

export type HistoryEventKind =
  /** A new key or a new secret was stored. It does not count yet. */
  | "stored"
  /** A new key or a new secret came into effect. */
  | "enrolled"
  /** An attempt to recover the key was not completed. The secret may have been wrong; no node can know. */
  | "attempt"
  /** The key was recovered or checked with the right secret. */
  | "recovered"
  /** A replaced record was removed. */
  | "removed"
  | "deleted"
  /** The node's operator looked at the records. They have no key and no secret that the operator could read. */
  | "seenByOperator"
  | "destroyedByOperator"
  /** The node goes on from a backup. It limits the attempts until the next recovery. */
  | "restored"
  /** The node moved its part to a newer key of its HSM. Nothing changes for the user. */
  | "resealed";

/** An event, as one or more nodes report it. */
export interface HistoryEvent {
  /** The earliest of {@link times}. */
  readonly time: Date;
  readonly kind: HistoryEventKind;
  readonly nodes: readonly NodeId[];
  /** The time that each node reports, by its own clock. */
  readonly times: ReadonlyMap<NodeId, Date>;
  /** Whether the `attemptStore` knows this attempt. Undefined if the event is no attempt, or if the nodes' entries do not tell. */
  readonly isFromThisDevice: boolean | undefined;
}

/** All that happened to a user's records, from the logs of the nodes. */
export interface AccountHistory {
  /** Newest first. */
  readonly events: readonly HistoryEvent[];
  /** A node whose log is not in order is `faulty`, and its events are left out. */
  readonly nodes: NodeOutcomes;
  /** The nodes whose signatures were checked with `logKeys`. If it is empty, nothing was verified. */
  readonly signedBy: readonly NodeId[];
  /** Those of {@link signedBy} that proved that there are no other events. */
  readonly complete: readonly NodeId[];
  /**
   * Those of {@link signedBy} whose log a majority of the other nodes has signed too. If some are missing, these may show a false log or
   * an old one. An empty list says nothing: the nodes do not witness one another, or too few are there to sign.
   */
  readonly witnessed: readonly NodeId[];
  /** Nodes that have older events than those shown here. Reading stops at 20,000 entries, or after three times `attemptTimeoutMs`. */
  readonly cutOff: readonly NodeId[];
}
