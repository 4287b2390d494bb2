/**
 * When a key should be stored again in a new record, and whether a client makes that renewal unasked (protocol.md, section 14, "Renew").
 */
import { type Header, nodesOf } from "../../cryptography/header.js";
import type { RecordId } from "../results.js";
import type { NodeId } from "../set.js";
import type { AccountView } from "./account-view.js";
import { hindranceToChange, lacksAnswers, quorumOf } from "./destroying.js";

/**
 * If only one node reports a reason to renew, the record must be this old. Otherwise one lying node could cause a renewal, and its mails to
 * the user, at each unlock.
 */
const AGE_FOR_SINGLE_REPORT_MS = 30 * 24 * 3600 * 1000;

/**
 * Once the user has this many records, the nodes' reports alone cause no automatic renewal. A lying node can keep each renewal from
 * destroying the former record, and each further record gives a thief more guesses.
 */
export const RECORD_LIMIT_FOR_RENEWAL = 3;

export interface Renewal {
  /** When to renew. `later`: a renewal is due, but is not possible now. `onRequest`: it carries a risk, so the user must ask for it. */
  readonly when: "never" | "later" | "onRequest" | "now";
  /** The nodes because of which the renewal is due. */
  readonly nodes: readonly NodeId[];
}

/**
 * Decides whether and when the present record should be renewed.
 * @param sameKey The other records that provably hold the same key.
 * @param now In Unix ms.
 * @param sawDepositFail Whether this device made the record, and so knows that a node has missed it.
 */
export function renewalOf(view: AccountView, present: Header, sameKey: readonly RecordId[], now: number, sawDepositFail = false): Renewal {
  const { set } = view;
  const participants = nodesOf(present);
  const left = participants.filter((node) => set.standingOf(node) !== "present");
  const joined = set.participants.map(({ id }) => id).filter((node) => !participants.includes(node));
  const withSameKey = view.beside(present).filter(({ header }) => sameKey.includes(header.id));
  const reportingNodes = new Set([
    ...view.lacking(present),
    ...view.exhausted(present),
    ...withSameKey.flatMap(({ reports }) => reports.map(({ node }) => node)),
  ]);
  const weaker = present.threshold < set.threshold ? participants : [];
  const nodes = [...new Set([...left, ...joined, ...weaker, ...reportingNodes])].sort();

  // A creation time far in the future also counts as old, because the device that made the record may have had a wrong clock.
  const isOld = Math.abs(now - Number(present.createdUnixMs)) > AGE_FOR_SINGLE_REPORT_MS;
  const hasSetChanged = left.length + joined.length + weaker.length > 0;
  const hasEnoughReports = reportingNodes.size >= (isOld || sawDepositFail ? 1 : 2);
  if (!hasSetChanged && !hasEnoughReports) {
    return { when: "never", nodes: [] };
  }
  // Wait until every present node answers. Otherwise the new record could have fewer key shares than the present record.
  if (lacksAnswers(view) || hindranceToChange(view, quorumOf(set))) {
    return { when: "later", nodes };
  }
  const others = view.beside(present).filter((record) => !withSameKey.includes(record));
  if (others.some((record) => record.couldBeHeld)) {
    return { when: "later", nodes };
  }
  // A renewal would destroy a record that closed nodes could complete if they came back, so it needs the user's request. PENDING records
  // are exempt: an interrupted renewal leaves them, and they must not block the next renewal.
  const destroysWhatGoneNodesComplete = others.some((record) => record.couldBeHeldWithGone && !record.isOnlyPending);
  const leavesNodeOut = view.takers.length < set.participants.length;
  // Lying nodes can hide their records. So the n-t+1 nodes that are certainly honest must be enough, also if they are fewer than t.
  const crowded = view.nodes.filter(({ live }) => live.length >= RECORD_LIMIT_FOR_RENEWAL);
  const hasTooManyRecords = !hasSetChanged && crowded.length >= Math.min(set.threshold, set.participants.length - set.threshold + 1);
  // A large change of the set needs the user's request, because the set file may be wrong. After it, fewer nodes than before, or the new
  // nodes alone, could guess the secret offline.
  const isLargeChange = set.threshold < present.threshold || joined.length >= set.threshold;
  const needsRequest = destroysWhatGoneNodesComplete || leavesNodeOut || hasTooManyRecords || isLargeChange;
  return { when: needsRequest ? "onRequest" : "now", nodes };
}
