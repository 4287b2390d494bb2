/**
 * When this client destroys a record. It follows the rules of protocol.md, section 14, and is stricter: it changes only an account in a
 * usual state, and a recovery retires only redundant records until every participant has the present one in effect.
 */
import { type Header, nodesOf } from "../../cryptography/header.js";
import { RecordState } from "../../generated/custodian/v1/messages_pb.js";
import type { NodeOutcomes, RecordId } from "../results.js";
import type { NodeId } from "../set.js";
import type { AccountView, Destruction, ShownRecord } from "./account-view.js";
import { hasLowThreshold, MOST_LIVE_RECORDS, type Report } from "./node-view.js";

export interface RetirementFacts {
  readonly view: AccountView;
  /** The record that the secret opened. Undefined for a first enrolment. */
  readonly present: Header | undefined;
  /** The records that hold the same key as the present one, and those that the caller gives up. */
  readonly dispensable: readonly RecordId[];
}

/** Any two groups of this size share t of the n nodes. It is at least t + 1, unless t is n. */
export function quorumOf({ participants, threshold }: { participants: readonly unknown[]; threshold: number }): number {
  return Math.ceil((participants.length + threshold) / 2);
}

/**
 * Whether too few present nodes have answered. A retired node may be silent, since it may be gone for good.
 * @param needed Default: all of them, as for a deletion.
 */
export function lacksAnswers(view: AccountView, needed = view.set.participants.length): boolean {
  return view.set.participants.filter(({ id }) => !view.isSilent(id)).length < needed || view.couldHideWholeRecord;
}

/** Why no new record can go to so many nodes now. */
export function hindranceToChange(view: AccountView, needed: number): "outdatedSet" | "tooFewNodes" | undefined {
  if (view.unknown.length > 0) {
    return "outdatedSet";
  }
  return lacksAnswers(view, needed) || view.takers.length < needed ? "tooFewNodes" : undefined;
}

/** Whether a first enrolment can reach so many nodes. A node that has any record in effect does not take it. */
export function canEnrolAt(view: AccountView, needed: number): boolean {
  const isFree = (node: NodeId): boolean => !view.liveAt(node).some(({ state }) => state === RecordState.ACTIVE);
  return view.set.participants.filter(({ id }) => isFree(id)).length >= needed;
}

/**
 * The nodes at which a record is in the way that only their operator can remove. A thief of the login can enrol one wherever the user has
 * no record.
 * @param isOwned Undefined if the client has no owner keys.
 */
export function blockedNodes(view: AccountView, outcomes: NodeOutcomes, isOwned?: (header: Header) => boolean): NodeId[] {
  const mayBeUsers = ({ header }: Report): boolean => isOwned?.(header) === true || view.find(header)?.couldBeHeld === true;
  const blocked = view.set.nodes.filter(({ id, retired }) => {
    const live = view.liveAt(id);
    if (view.strays.includes(id) || hasLowThreshold(outcomes.get(id))) {
      // Beside the user's record, the unknown record is a change by a device with a newer set.
      return !live.some(mayBeUsers) && (!retired || view.couldHideWholeRecord);
    }
    // Without owner keys, a former record of the user looks the same.
    return isOwned !== undefined && !retired && live.some(({ state }) => state !== RecordState.PENDING) && !live.some(mayBeUsers);
  });
  return blocked.map(({ id }) => id).sort();
}

/**
 * The records that forbid an enrolment, a change or a deletion.
 * @param allowPartial A node that has missed a change keeps a former record, which opens nothing. That record is then no obstacle.
 */
export function obstacles({ view, present, dispensable }: RetirementFacts, allowPartial = false): ShownRecord[] {
  const isInTheWay = (record: ShownRecord): boolean => record.couldBeHeld || (!record.isOnlyPending && !allowPartial);
  return view.beside(present).filter((record) => !dispensable.includes(record.header.id) && isInTheWay(record));
}

/**
 * After a recovery: former records with the same key, and remains that open nothing.
 * @param active The nodes that confirmed the present record as ACTIVE.
 */
export function afterRecovery(situation: RetirementFacts & { present: Header }, active: readonly NodeId[]): Destruction[] {
  const { view, present, dispensable } = situation;
  const mayBeNeeded = (record: ShownRecord): boolean => record.couldBeHeldWithGone && !dispensable.includes(record.header.id);
  const kept = view.beside(present).filter((record) => mayBeNeeded(record) || record.unknown.length > 0);
  // A record between a kept one and the present one stays too: its signature links them.
  const isLink = ({ header }: ShownRecord): boolean =>
    kept.some((older) => view.isCredible(older) && older.header.generation < header.generation);
  const isSettled = nodesOf(present).every((node) => active.includes(node));
  const candidates = isSettled ? view.beside(present) : redundantRecords(situation, active);
  const going = candidates.filter((record) => record.header.id !== present.id && !kept.includes(record) && !isLink(record));
  return retire(going, active);
}

/**
 * The former records that may go although some participants have not confirmed the present record. Otherwise one liar could keep the
 * honest nodes full for ever.
 */
function redundantRecords({ view, present, dispensable }: RetirementFacts & { present: Header }, active: readonly NodeId[]): ShownRecord[] {
  // Where the present record is only PENDING, its enrolment can still withdraw it.
  if (active.length < present.threshold) {
    return [];
  }
  // Every group of honest nodes that gives such a record back also gives the present record back.
  const isRedundant = ({ header, reports, gone }: ShownRecord): boolean => {
    const unconfirmed = nodesOf(header).filter((node) => !active.includes(node) && !gone.includes(node));
    const mayBeElsewhere = unconfirmed.some((node) => view.isSilent(node) || reports.some((report) => report.node === node));
    return !mayBeElsewhere && header.threshold >= present.threshold;
  };
  const former = view.beside(present).filter(({ header }) => dispensable.includes(header.id));
  // If a liar could choose which records stay, it could cause a renewal at every unlock. So all go or none, unless a node needs room.
  const isFull = active.some((node) => view.liveAt(node).length >= MOST_LIVE_RECORDS);
  return former.every(isRedundant) || isFull ? former.filter(isRedundant) : [];
}

/**
 * On request: the records that the caller gives up.
 * @param needed At how many nodes the present record must be ACTIVE.
 */
export function onRequest(
  view: AccountView,
  present: Header,
  givenUp: readonly RecordId[],
  active: readonly NodeId[],
  needed = present.participants.length,
): Destruction[] {
  const going = view.beside(present).filter(({ header }) => header.id !== present.id && givenUp.includes(header.id));
  return active.length >= needed ? retire(going, active) : [];
}

/**
 * After the Activates of a new record, when there was no obstacle: all former records, also at nodes that have left the set.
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
  const formerNodes = view.nodes.filter(
    ({ node, live }) =>
      view.set.standingOf(node) === "retired" && !view.strays.includes(node) && !live.some(({ header }) => header.id === kept?.id),
  );
  const going = view.records.filter(({ header }) => header.id !== kept?.id);
  return [...retire(going, active), ...formerNodes.flatMap(({ live }) => deleteAll(live, isOwned))];
}

/**
 * The records that forbid a deletion although they are given up: they are in effect, and no owner key reaches them. The deletion would
 * leave them for good, because it destroys the only record that can replace them.
 */
export function outOfReach(view: AccountView, isOwned: (header: Header) => boolean): ShownRecord[] {
  const canReplaceAt = (node: NodeId): boolean =>
    view.liveAt(node).some(({ state, header }) => state === RecordState.SUPERSEDED && isOwned(header));
  return view.records.filter(
    ({ header, reports }) => !isOwned(header) && reports.some(({ state, node }) => state === RecordState.ACTIVE && canReplaceAt(node)),
  );
}

/** For a deletion without an obstacle: everything that the owner keys reach. */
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
