/** Which record counts, and in which order a secret is tried (protocol.md, section 14). */
import { isSigned } from "../../cryptography/signatures.js";
import { RecordState } from "../../generated/custodian/v1/messages_pb.js";
import type { RecordAttempts } from "../results.js";
import type { AccountView, ShownRecord } from "./account-view.js";

/** The record in effect. Undefined if none is held. */
export function chosenRecord(view: AccountView): ShownRecord | undefined {
  const held = view.records.filter((record) => record.isHeld);
  const credible = held.filter((record) => view.isCredible(record));
  const eligible = credible.some((record) => record.isActiveSomewhere) ? credible : held;
  const ranked = [...eligible.filter((record) => record.isActiveSomewhere), ...eligible.filter((record) => !record.isActiveSomewhere)];
  return ranked.find((candidate) => olderThan(candidate, eligible).every((older) => follows(candidate, older, eligible)));
}

/**
 * The held records in the order of their tries. A newer record that the chosen one's owner signed comes before the chosen one: a change
 * was broken off, and a recovery with its secret finishes it. So does one that has overtaken it. Records that liars could have made up
 * come last.
 */
export function recordsToTry(view: AccountView): ShownRecord[] {
  const held = view.records.filter((record) => record.isHeld);
  const chosen = chosenRecord(view);
  const successors = held.filter((record) => chosen && (follows(record, chosen, held) || hasOvertaken(record, chosen)));
  const ordered = [...new Set([...successors, ...(chosen ? [chosen] : []), ...held])];
  return [...ordered.filter((record) => view.isCredible(record)), ...ordered.filter((record) => !view.isCredible(record))];
}

/** Whether the silent nodes can change neither the records to try, nor whether they take an attempt now. */
export function isDecided(view: AccountView): boolean {
  const isClear = (record: ShownRecord): boolean =>
    view.isCredible(record) && (record.free >= record.header.threshold || record.free + record.silent < record.header.threshold);
  return !view.couldHideRecord && view.records.filter((record) => record.isHeld).every(isClear);
}

/** Whether a device that has opened a record may try the secret at another one without being asked to. */
export function hasAttemptsToSpare({ attemptsLeft }: Pick<RecordAttempts, "attemptsLeft">, maxAttempts: number): boolean {
  return attemptsLeft > 1 && 2 * attemptsLeft > maxAttempts;
}

/**
 * A newer record can be in effect without a signature of the older one's owner: two devices have changed one record at once, or a record
 * in between is no longer held.
 */
function hasOvertaken(newer: ShownRecord, older: ShownRecord): boolean {
  const isReplaced = older.reports.some(({ state }) => state === RecordState.SUPERSEDED);
  return newer.header.generation > older.header.generation && (isReplaced || (newer.isActiveSomewhere && !older.isActiveSomewhere));
}

function olderThan(record: ShownRecord, records: readonly ShownRecord[]): ShownRecord[] {
  return records.filter(({ header }) => header.generation < record.header.generation);
}

/** Whether the older record's owner signed for the newer one, directly or through records in between. */
function follows(newer: ShownRecord, older: ShownRecord, records: readonly ShownRecord[]): boolean {
  const chain = [older];
  // The records are sorted with the newest first.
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
