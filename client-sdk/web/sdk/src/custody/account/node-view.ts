/** Checks one node's answer to Describe (protocol.md, sections 9 and 14). */
import { equalBytes, toHex } from "../../base/bytes.js";
import { FieldError } from "../../base/json.js";
import { WORD } from "../../cryptography/curve.js";
import { type Header, nodesOf, parseHeader, RECORD_ID_SIZE } from "../../cryptography/header.js";
import { type DescribeResponse, RecordState, type RecordStatus } from "../../generated/custodian/v1/messages_pb.js";
import { faulty, type NodeOutcome } from "../../transport/outcome.js";
import type { CustodianSet, NodeId } from "../set.js";

/** A record that is not destroyed, as one node describes it. */
export interface Report {
  readonly node: NodeId;
  readonly header: Header;
  readonly state: RecordState;
  readonly attemptsLeft: number;
  /** After a restore: how many attempts follow those left, one a day. */
  readonly attemptsLater: number;
  readonly delayMs: number;
  /** Whether the node has an outage, and cannot evaluate an attempt at this record. `delayMs` is then only an estimate. */
  readonly isUnavailable: boolean;
  readonly replaceSignature: Uint8Array;
  /** The digests of the attempts since the last Confirm, in hexadecimal. */
  readonly attempts: readonly string[];
  /** How many attempts the node counts without listing their digests. 0 if the node says that a restore from a backup has added them. */
  readonly unlistedAttempts: number;
}

export interface NodeView {
  readonly node: NodeId;
  readonly live: readonly Report[];
  /** The highest generation among the user's records at this node, including destroyed records. */
  readonly highestGeneration: bigint;
}

export const MOST_LIVE_RECORDS = 8;
const LOWEST_THRESHOLD = "at least the set's lowest";
const LONGEST_DELAY_MS = 366 * 24 * 3600 * 1000;

/** The node's view, or why its answer cannot be used. */
export function readDescription(answer: DescribeResponse, node: NodeId, set: CustodianSet, accountId: Uint8Array): NodeView | NodeOutcome {
  try {
    demand(answer.nodeId === node, "node_id", "its own name");
    demand(answer.setId === set.id, "set_id", "that of the request");
    const statuses = answer.records.filter((status) => !isTombstone(status));
    demand(statuses.length <= MOST_LIVE_RECORDS, "records", `at most ${MOST_LIVE_RECORDS} live ones`);
    const live = statuses.map((status) => readReport(status, node, set, accountId));
    demand(new Set(live.map(({ header }) => header.id)).size === live.length, "records", "distinct");
    for (const state of [RecordState.PENDING, RecordState.ACTIVE]) {
      demand(live.filter((report) => report.state === state).length <= 1, "records", "at most one PENDING and one ACTIVE record");
    }
    const claims = [...answer.records, ...live.map(({ header }) => header)];
    return { node, live, highestGeneration: claims.reduce((highest, { generation }) => (generation > highest ? generation : highest), 0n) };
  } catch (thrown) {
    if (thrown instanceof FieldError) {
      return faulty(`in its description, ${thrown.message}`);
    }
    throw thrown;
  }
}

/** A problem to report about a node whose answer is valid: a record names a node that the set file lacks, or the node has an outage. */
export function troubleIn({ live }: NodeView, set: CustodianSet): NodeOutcome | undefined {
  const stranger = live.flatMap(({ header }) => nodesOf(header)).find((name) => set.standingOf(name) === "unknown");
  if (stranger) {
    return { condition: "outdatedSet", explanation: `it shows a record with ${stranger}, which the set lacks; the set may be out of date` };
  }
  const refusal = { reason: "HSM_UNAVAILABLE", isLoginEnded: false };
  return live.some(({ isUnavailable }) => isUnavailable)
    ? { condition: "refused", explanation: "it cannot evaluate now", refusal }
    : undefined;
}

/**
 * Whether a node was called faulty for showing a record with too low a threshold. The node may still be honest, because a thief of the
 * login can enrol a record with any threshold.
 */
export function hasLowThreshold(outcome: NodeOutcome | undefined): boolean {
  return outcome?.condition === "faulty" && outcome.explanation.endsWith(LOWEST_THRESHOLD);
}

export function isTombstone({ state, header, recordId }: RecordStatus): boolean {
  return state === RecordState.DESTROYED && header.length === 0 && recordId.length === RECORD_ID_SIZE;
}

function readReport(status: RecordStatus, node: NodeId, set: CustodianSet, accountId: Uint8Array): Report {
  const { state, attempts, attemptsUsed, attemptsRemaining, attemptsLater, retryAfterMs } = status;
  demand([RecordState.PENDING, RecordState.ACTIVE, RecordState.SUPERSEDED].includes(state), "state", "a known one");
  const header = parseHeader(status.header);
  demand(header.setId === set.id && equalBytes(header.accountId, accountId), "header", "of this user in this set");
  demand(nodesOf(header).includes(node), "header.participants", "a list with this node");
  demand(header.threshold >= set.minThreshold, "header.threshold", LOWEST_THRESHOLD);
  demand(status.recordId.length === 0 || equalBytes(status.recordId, header.recordId), "record_id", "the header's");
  demand(status.generation === 0n || status.generation === header.generation, "generation", "the header's");
  demand(attemptsRemaining <= Math.max(0, header.maxAttempts - attemptsUsed), "attempts_remaining", "no more than the record allows");
  demand(retryAfterMs >= 0n, "retry_after_ms", "not negative");
  demand(attempts.length <= attemptsUsed && attempts.every(({ length }) => length === WORD), "attempts", "a digest for each attempt");
  demand(attemptsLater <= (attemptsRemaining > 0 ? attemptsUsed - attempts.length : 0), "attempts_later", "no more than the record allows");
  return {
    node,
    header,
    state,
    attemptsLeft: attemptsRemaining,
    attemptsLater,
    delayMs: Math.min(Number(retryAfterMs), LONGEST_DELAY_MS),
    isUnavailable: status.unavailable,
    replaceSignature: status.replaceSignature,
    attempts: attempts.map((digest) => toHex(digest)),
    unlistedAttempts: status.restored ? 0 : attemptsUsed - attempts.length,
  };
}

export function demand(holds: boolean, field: string, expected: string): void {
  if (!holds) {
    throw new FieldError(field, expected);
  }
}
