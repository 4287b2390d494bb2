/** Chooses the user's present record, and the order in which a recovery tries the secret at the records (protocol.md, section 14). */
import { isSigned } from "../../cryptography/signatures.js";
import { RecordState } from "../../generated/custodian/v1/messages_pb.js";
import type { RecordAttempts } from "../results.js";
import type { AccountView, ShownRecord } from "./account-view.js";

/** The user's present record. Undefined if no record is shown by enough nodes to recover it. */
export function chosenRecord(view: AccountView): ShownRecord | undefined {
  const held = view.records.filter((record) => record.isHeld);
  const credible = held.filter((record) => view.isCredible(record));
  const eligible = credible.some((record) => record.isActiveSomewhere) ? credible : held;
  const ranked = [...eligible.filter((record) => record.isActiveSomewhere), ...eligible.filter((record) => !record.isActiveSomewhere)];
  return ranked.find((candidate) => olderThan(candidate, eligible).every((older) => follows(candidate, older, eligible)));
}

/**
 * The recoverable records, in the order in which a recovery tries them. Newer records that replace the chosen record come first, because a
 * recovery with their secret finishes an interrupted change. The chosen record and the rest follow. Records that lying nodes could have
 * made up come last.
 */
export function recordsToTry(view: AccountView): ShownRecord[] {
  const held = view.records.filter((record) => record.isHeld);
  const chosen = chosenRecord(view);
  const successors = held.filter((record) => chosen && (follows(record, chosen, held) || hasOvertaken(record, chosen)));
  const ordered = [...new Set([...successors, ...(chosen ? [chosen] : []), ...held])];
  return [...ordered.filter((record) => view.isCredible(record)), ...ordered.filter((record) => !view.isCredible(record))];
}

/**
 * Whether a recovery can stop waiting: the missing answers can change neither which records to try, nor whether they accept an attempt, nor
 * whether they are locked for good.
 */
export function isDecided(view: AccountView): boolean {
  function isClear(record: ShownRecord): boolean {
    const { free, silent, header, attempts } = record;
    const isKnownNow = free >= header.threshold || free + silent < header.threshold;
    const isKnownForGood = attempts.attemptsLeft > 0 || attempts.isExhausted;
    return view.isCredible(record) && isKnownNow && isKnownForGood;
  }
  return !view.couldHideRecord && view.records.filter((record) => record.isHeld).every(isClear);
}

/** Whether a record has enough attempts left that a recovery may risk one unasked, after the secret has already opened another record. */
export function hasAttemptsToSpare({ attemptsLeft }: Pick<RecordAttempts, "attemptsLeft">, maxAttempts: number): boolean {
  return attemptsLeft > 1 && 2 * attemptsLeft > maxAttempts;
}

/**
 * Whether the nodes' states show that the newer record has replaced the older record. That can happen without a signature by the older
 * record's owner key: two devices changed one record at once, or too few nodes still have a record in between.
 */
function hasOvertaken(newer: ShownRecord, older: ShownRecord): boolean {
  const isReplaced = older.reports.some(({ state }) => state === RecordState.SUPERSEDED);
  return newer.header.generation > older.header.generation && (isReplaced || (newer.isActiveSomewhere && !older.isActiveSomewhere));
}

function olderThan(record: ShownRecord, records: readonly ShownRecord[]): ShownRecord[] {
  return records.filter(({ header }) => header.generation < record.header.generation);
}

/** Whether the older record's owner key signed its replacement by the newer record, directly or through a chain of records in between. */
function follows(newer: ShownRecord, older: ShownRecord, records: readonly ShownRecord[]): boolean {
  const chain = [older];
  // `records` has the newest first, and the chain must grow from the oldest.
  for (const record of records.toReversed()) {
    if (record.header.generation <= newer.header.generation && olderThan(record, chain).some((former) => replaces(record, former))) {
      chain.push(record);
    }
  }
  return newer !== older && chain.includes(newer);
}

function replaces({ header, reports }: ShownRecord, former: ShownRecord): boolean {
  return reports.some(({ node, replaceSignature }) =>
    isSigned({ purpose: "replace", node, header }, replaceSignature, former.header.ownerPublicKey),
  );
}
