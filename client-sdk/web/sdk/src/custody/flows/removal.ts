import { throwIfAborted } from "../../base/aborting.js";
import type { Header } from "../../cryptography/header.js";
import { leftoversOf } from "../account/description.js";
import { forDeletion, onRequest, outOfReach } from "../account/destroying.js";
import { RecordChangedError, SeveralKeysError } from "../errors.js";
import type { RecordId, RemovalResult } from "../results.js";
import type { NodeId } from "../set.js";
import { AccountQuery } from "./account-query.js";
import { destroy } from "./destruction.js";
import type { OpenedRecord } from "./opened-record.js";
import type { Operation } from "./operation.js";
import { usualState } from "./usual-state.js";

/** Deletes the user's records at all nodes. */
export async function deleteAll(operation: Operation, present: OpenedRecord, givenUp?: readonly RecordId[]): Promise<RemovalResult> {
  const view = await usualState(operation, present, givenUp, true);
  if (!present.isOf(operation.accountId)) {
    throw new RecordChangedError(operation.outcomes);
  }
  const isOwned = (header: Header): boolean => present.ownerOf(header) !== undefined;
  const remaining = outOfReach(view, isOwned);
  if (remaining.length > 0) {
    throw new SeveralKeysError(leftoversOf(remaining, present.header), operation.outcomes);
  }
  const done = await destroy(operation, forDeletion(view, isOwned), ({ report }) => present.ownerOf(report.header));
  const holding = view.after(done).nodes.filter(({ live }) => live.length > 0);
  return resultOf(operation, [...holding.map(({ node }) => node), ...view.silent, ...view.unknown]);
}

/** Destroys the named records, and keeps the present record. */
export async function retire(operation: Operation, present: OpenedRecord, records: readonly RecordId[]): Promise<RemovalResult> {
  const view = await new AccountQuery(operation).whole();
  throwIfAborted(operation.signal);
  const active = view.active(present.header);
  if (active.length === 0 && !view.couldHideRecord) {
    throw new RecordChangedError(operation.outcomes);
  }
  const calls = onRequest(view, present.header, records, active, operation.neededActive(present.header));
  const done = await destroy(operation, calls, () => present.owner);
  const holding = view.after(done).nodes.filter(({ live }) => live.some(({ header }) => records.includes(header.id)));
  return resultOf(operation, [...holding.map(({ node }) => node), ...view.silent]);
}

/**
 * The result of a removal. Unknown nodes and unreachable retired nodes are listed in `remaining`, but do not make it incomplete: no retry
 * reaches an unknown node, and a retired node may have closed for good.
 */
function resultOf({ set, outcomes }: Operation, remaining: NodeId[]): RemovalResult {
  const isGone = (node: NodeId): boolean =>
    set.standingOf(node) === "unknown" ||
    (set.standingOf(node) === "retired" && ["unreachable", "timedOut"].includes(outcomes.get(node)?.condition ?? ""));
  return { isComplete: remaining.every(isGone), remaining: remaining.sort(), nodes: outcomes };
}
