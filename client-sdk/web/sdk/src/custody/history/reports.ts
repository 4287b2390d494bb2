import { MOST_ATTEMPTS } from "../../cryptography/header.js";
import type { NodeEntry } from "../../log/entry.js";
import type { RecordId } from "../results.js";
import type { NodeId } from "../set.js";
import type { HistoryEventKind } from "./results.js";

/** One node's word about one event. */
export interface Report {
  readonly node: NodeId;
  readonly ms: number;
  readonly kind: HistoryEventKind;
  readonly record: RecordId;
  readonly isOwn: boolean | undefined;
}

/** The other entries belong to an attempt that has an entry of its own. */
const KINDS: Partial<Record<NodeEntry["event"], HistoryEventKind>> = {
  deposited: "stored",
  activated: "enrolled",
  charged: "attempt",
  retired: "removed",
  deleted: "deleted",
  shownToOperator: "seenByOperator",
  destroyedByOperator: "destroyedByOperator",
  restored: "restored",
  resealed: "resealed",
};

/** An attempt that a node counts, and the place of its report. */
interface Counted {
  readonly attempt: string;
  readonly place: number;
}

/**
 * The events that one node tells of. A client can use an attempt_id again, after a refund or a later Confirm. So each entry is read with
 * the attempts that the node counted at that moment.
 * @param entries Newest first.
 * @param own The digests of this device's attempts.
 */
export function reportsOf(entries: readonly NodeEntry[], own: ReadonlySet<string>): Report[] {
  const reports = new Map<number, Report>();
  const counted = new Map<RecordId, Counted[]>();
  entries.toReversed().forEach((entry, place) => {
    const { server: node, ms, event, record, attempt, blinded } = entry;
    if (attempt && (event === "charged" || event === "refunded" || event === "confirmed")) {
      const before = counted.get(record) ?? [];
      settle(
        reports,
        before.find((known) => known.attempt === attempt),
        event === "confirmed",
      );
      counted.set(record, countedAfter(before, entry, place));
    }
    const kind = KINDS[event];
    if (kind) {
      reports.set(place, { node, ms, kind, record, isOwn: event === "charged" && blinded ? own.has(blinded) : undefined });
    }
  });
  return [...reports.values()];
}

/** A refund takes a report back. So does a second charge of an attempt that counts: the node's clock was ahead at the first. */
function settle(reports: Map<number, Report>, counted: Counted | undefined, isConfirmed: boolean): void {
  const report = counted && reports.get(counted.place);
  if (report && isConfirmed) {
    reports.set(counted.place, { ...report, kind: "recovered" });
  } else if (report) {
    reports.delete(counted.place);
  }
}

function countedAfter(before: readonly Counted[], { event, attempt, attemptsUsed }: NodeEntry, place: number): Counted[] {
  const others = before.filter((known) => known.attempt !== attempt);
  if (event === "charged") {
    // Only a faulty node counts more, and searching them would take ever longer.
    return [...others, { attempt, place }].slice(-MOST_ATTEMPTS);
  }
  // A Confirm ends all attempts, or only those before its own, and logs how many are left.
  return event === "confirmed" ? others.slice(Math.max(0, others.length - attemptsUsed)) : others;
}
