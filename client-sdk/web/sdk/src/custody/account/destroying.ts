/**
 * Decides which records this client may destroy. It is stricter than protocol.md, section 14, in two ways. It refuses a change while any
 * record is one of the {@link obstacles}. And until the present record is ACTIVE at all its nodes, a recovery retires only
 * {@link redundantRecords}.
 */
import { type Header, isSameRecord, nodesOf } from "../../cryptography/header.js";
import { RecordState } from "../../generated/custodian/v1/messages_pb.js";
import type { NodeOutcomes, RecordId } from "../results.js";
import type { NodeId } from "../set.js";
import type { AccountView, Destruction, ShownRecord } from "./account-view.js";
import { hasLowThreshold, MOST_LIVE_RECORDS, type NodeView, type Report } from "./node-view.js";

export interface RetirementFacts {
  readonly view: AccountView;
  /** The record that the secret opened. Undefined for a first enrolment. */
  readonly present: Header | undefined;
  /** The records that may be destroyed: those that hold the same key as the present record, and those that the caller gives up. */
  readonly dispensable: readonly RecordId[];
}

/** The quorum of n nodes with threshold t: any two groups of this size have t nodes in common. It is at least t + 1, unless t is n. */
export function quorumOf({ participants, threshold }: { participants: readonly unknown[]; threshold: number }): number {
  return Math.ceil((participants.length + threshold) / 2);
}

/**
 * Whether a node's answer after the Deposits shows that no deletion has reached it. The node still has the replaced record, or another
 * device's recovery has activated the new record there, and may have retired the replaced record.
 */
export function rulesOutDeletion({ live }: NodeView, replaced: Header, next: Header): boolean {
  return live.some(({ header, state }) => isSameRecord(header, replaced) || (isSameRecord(header, next) && state !== RecordState.PENDING));
}

/**
 * Whether too few nodes have answered for a change or a deletion. Retired nodes need not answer, because they may have closed, unless the
 * nodes without an answer could hide a whole record.
 * @param needed How many present nodes must answer. Default: all, as for a deletion.
 */
export function lacksAnswers(view: AccountView, needed = view.set.participants.length): boolean {
  return view.set.participants.filter(({ id }) => !view.isSilent(id)).length < needed || view.couldHideWholeRecord;
}

/** Why a new record cannot be stored at `needed` nodes now. Undefined if it can. */
export function hindranceToChange(view: AccountView, needed: number): "outdatedSet" | "tooFewNodes" | undefined {
  if (view.unknown.length > 0) {
    return "outdatedSet";
  }
  return lacksAnswers(view, needed) || view.takers.length < needed ? "tooFewNodes" : undefined;
}

/** Whether `needed` nodes would accept a first enrolment. A node refuses it if the user has an ACTIVE record there. */
export function canEnrolAt(view: AccountView, needed: number): boolean {
  const isFree = (node: NodeId): boolean => !view.liveAt(node).some(({ state }) => state === RecordState.ACTIVE);
  return view.set.participants.filter(({ id }) => isFree(id)).length >= needed;
}

/**
 * The nodes with a record that blocks the user's changes, and that only the node's operator can remove. A thief of the login can enrol such
 * a record at any node where the user has none.
 * @param isOwned Whether the client has a record's owner key. Undefined if it has no owner keys.
 */
export function blockedNodes(view: AccountView, outcomes: NodeOutcomes, isOwned?: (header: Header) => boolean): NodeId[] {
  const mayBeUsers = ({ header }: Report): boolean => isOwned?.(header) === true || view.find(header)?.couldBeHeld === true;
  const blocked = view.set.nodes.filter(({ id, retired }) => {
    const live = view.liveAt(id);
    if (view.strays.includes(id) || hasLowThreshold(outcomes.get(id))) {
      // If the node also has the user's record, it is not blocked: the unknown record then comes from a device with a newer set file.
      return !live.some(mayBeUsers) && (!retired || view.couldHideWholeRecord);
    }
    // Only the owner keys can tell a thief's record from a former record of the user. Without them, the node is not reported.
    return isOwned !== undefined && !retired && live.some(({ state }) => state !== RecordState.PENDING) && !live.some(mayBeUsers);
  });
  return blocked.map(({ id }) => id).sort();
}

/**
 * The other records that block an enrolment, a change or a deletion, because that operation could destroy a key in them.
 * @param allowPartial Ignores records at too few nodes to be recovered, such as the former record at a node that missed a change.
 */
export function obstacles({ view, present, dispensable }: RetirementFacts, allowPartial = false): ShownRecord[] {
  const isInTheWay = (record: ShownRecord): boolean => record.couldBeHeld || (!record.isOnlyPending && !allowPartial);
  return view.beside(present).filter((record) => !dispensable.includes(record.header.id) && isInTheWay(record));
}

/**
 * The Retire calls to send after a recovery. They destroy former records of the same key, and records at too few nodes to be recovered.
 * @param active The nodes that confirmed the present record as ACTIVE.
 */
export function afterRecovery(situation: RetirementFacts & { present: Header }, active: readonly NodeId[]): Destruction[] {
  const { view, present, dispensable } = situation;
  const mayBeNeeded = (record: ShownRecord): boolean => record.couldBeHeldWithGone && !dispensable.includes(record.header.id);
  const kept = view.beside(present).filter((record) => mayBeNeeded(record) || record.unknown.length > 0);
  // A record that is newer than a kept record stays too. Its replacement signature may link the kept record to the present record.
  const isLink = ({ header }: ShownRecord): boolean =>
    kept.some((older) => view.isCredible(older) && older.header.generation < header.generation);
  const isSettled = nodesOf(present).every((node) => active.includes(node));
  const candidates = isSettled ? view.beside(present) : redundantRecords(situation, active);
  const toRetire = candidates.filter((record) => record.header.id !== present.id && !kept.includes(record) && !isLink(record));
  return retire(toRetire, active);
}

/**
 * The former records of the same key that may be destroyed although some nodes have not confirmed the present record. Without this rule,
 * one lying node could block all cleanup, until the honest nodes reach their limit of records and refuse every change.
 */
function redundantRecords({ view, present, dispensable }: RetirementFacts & { present: Header }, active: readonly NodeId[]): ShownRecord[] {
  // The present record must be ACTIVE at a threshold of nodes. Where it is only PENDING, its enrolment can still delete it.
  if (active.length < present.threshold) {
    return [];
  }
  // A record is redundant if every group of honest nodes that can recover it can also recover the present record.
  const isRedundant = ({ header, reports, gone }: ShownRecord): boolean => {
    const unconfirmed = nodesOf(header).filter((node) => !active.includes(node) && !gone.includes(node));
    const mayBeElsewhere = unconfirmed.some((node) => view.isSilent(node) || reports.some((report) => report.node === node));
    return !mayBeElsewhere && header.threshold >= present.threshold;
  };
  const former = view.beside(present).filter(({ header }) => dispensable.includes(header.id));
  // Destroy all former records or none, unless a node has reached its limit of records. If a lying node could choose which records stay, it
  // could cause a renewal at every unlock.
  const isFull = active.some((node) => view.liveAt(node).length >= MOST_LIVE_RECORDS);
  const mayRetire = former.every(isRedundant) || isFull;
  return mayRetire ? former.filter(isRedundant) : [];
}

/**
 * The Retire calls that destroy the records that the caller has explicitly given up.
 * @param needed At how many nodes the present record must be ACTIVE.
 */
export function onRequest(
  view: AccountView,
  present: Header,
  givenUp: readonly RecordId[],
  active: readonly NodeId[],
  needed = present.participants.length,
): Destruction[] {
  const toRetire = view.beside(present).filter(({ header }) => header.id !== present.id && givenUp.includes(header.id));
  return active.length >= needed ? retire(toRetire, active) : [];
}

/**
 * The calls that destroy the former records after a new record was activated, also at retired nodes. The caller must have checked that
 * there are no {@link obstacles}.
 * @param kept The replaced record, if the caller keeps it.
 * @param needed At how many nodes the new record must be ACTIVE.
 */
export function afterChange(
  view: AccountView,
  kept: Header | undefined,
  active: readonly NodeId[],
  isOwned: (header: Header) => boolean,
  needed = view.set.participants.length,
): Destruction[] {
  if (active.length < needed) {
    return [];
  }
  const formerNodes = view.nodes.filter(({ node, live }) => {
    const hasKeptRecord = live.some(({ header }) => header.id === kept?.id);
    return view.set.standingOf(node) === "retired" && !view.strays.includes(node) && !hasKeptRecord;
  });
  const toRetire = view.records.filter(({ header }) => header.id !== kept?.id);
  return [...retire(toRetire, active), ...formerNodes.flatMap(({ live }) => deleteAll(live, isOwned))];
}

/**
 * The records that block a deletion even if the caller gives them up: they are ACTIVE, and the client lacks their owner keys. They would
 * stay for ever, because the deletion destroys the only record whose owner key can replace them.
 */
export function outOfReach(view: AccountView, isOwned: (header: Header) => boolean): ShownRecord[] {
  const canReplaceAt = (node: NodeId): boolean =>
    view.liveAt(node).some(({ state, header }) => state === RecordState.SUPERSEDED && isOwned(header));
  return view.records.filter(
    ({ header, reports }) => !isOwned(header) && reports.some(({ state, node }) => state === RecordState.ACTIVE && canReplaceAt(node)),
  );
}

/** The Delete calls for all records whose owner keys the client has. The caller must have checked that there are no {@link obstacles}. */
export function forDeletion(view: AccountView, isOwned: (header: Header) => boolean): Destruction[] {
  return view.nodes.flatMap(({ live }) => deleteAll(live, isOwned));
}

function retire(records: readonly ShownRecord[], active: readonly NodeId[]): Destruction[] {
  return records
    .flatMap((record) => record.reports)
    .filter(({ node, state }) => active.includes(node) && state !== RecordState.PENDING)
    .map((report) => ({ call: "retire", report }));
}

function deleteAll(live: readonly Report[], isOwned: (header: Header) => boolean): Destruction[] {
  const owned = live.filter(({ header }) => isOwned(header));
  const active = owned.filter(({ state }) => state === RecordState.ACTIVE);
  return (active.length > 0 ? active : owned).map((report) => ({ call: "delete", report }));
}
