import { isTransient, type NodeOutcome } from "../../transport/outcome.js";
import type { NodeId } from "../set.js";

const SHORTEST_PAUSE_MS = 2000;

/**
 * Decides where to resend a try that too few nodes have answered (protocol.md, section 14, "Resend").
 * @param missing How many valid answers are missing.
 * @param leftMs The rest of `outageTimeoutMs`.
 * @returns The nodes to ask again, each with the pause before that. Empty if they could not complete the threshold.
 */
export function resendsOf(failures: ReadonlyMap<NodeId, NodeOutcome>, missing: number, leftMs: number): Map<NodeId, number> {
  const pauses = [...failures]
    .filter(([, failure]) => isTransient(failure))
    .map(([node, { refusal }]) => [node, Math.max(SHORTEST_PAUSE_MS, refusal?.retryAfterMs ?? 0)] as const)
    .filter(([, pauseMs]) => pauseMs < leftMs);
  return new Map(missing > 0 && pauses.length >= missing ? pauses : []);
}
