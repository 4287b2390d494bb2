/** What a device changes after unlocking (sheets.md, section 7, "After unlocking"). Pure. It needs a threshold's word for each change. */
import { fromBase64Url, toBase64Url } from "../base/base64.js";
import { toHex } from "../base/bytes.js";
import { sheetNameOf, sheetNumberOf } from "../cryptography/set-names.js";
import type { RecordId } from "../custody/results.js";
import type { SheetPass } from "../vault/slots/passes.js";
import type { SheetHeader } from "./node-sheets.js";
import { holdsKey } from "./recovery-key.js";
import { type Answers, inState, marginOf, notStopped, type ShownSheet, shownIn, silentIn } from "./shown-sheets.js";

/** Another device may still be making a younger sheet. */
const UNFINISHED_AFTER_MS = 15 * 60 * 1000;

export function passOf({ setId, recordId, sheet }: SheetHeader): SheetPass {
  return { set: setId, record: toBase64Url(recordId), key: toBase64Url(sheet.passPublicKey) };
}

export function isSamePass(one: SheetPass, other: SheetPass): boolean {
  return one.set === other.set && one.record === other.record && one.key === other.key;
}

/** The passes that the vault should have, and lacks. */
export function missingPasses(answers: Answers, key: Uint8Array, held: readonly SheetPass[]): SheetPass[] {
  return shownIn(answers)
    .filter((sheet) => deservesPass(sheet, answers, key))
    .map(({ header }) => passOf(header))
    .filter((pass) => !held.some((other) => isSamePass(pass, other)));
}

/** The sheets that give this key to their holder, and for which the vault has no pass. */
export function withoutPass(answers: Answers, key: Uint8Array, held: readonly SheetPass[]): RecordId[] {
  const unstopped = shownIn(answers).filter((sheet) => notStopped(sheet).length >= sheet.header.threshold && holdsKey(sheet.header, key));
  // One node can show a real sheet with another pass. That is no reason to warn.
  const isVouchedFor = (sheet: ShownSheet): boolean => sheet.reports.length >= answers.set.minThreshold;
  return unstopped
    .filter((sheet) => isVouchedFor(sheet) && !held.some((pass) => isSamePass(pass, passOf(sheet.header))))
    .map(({ header }) => header.id);
}

export function deservesPass(sheet: ShownSheet, answers: Answers, key: Uint8Array): boolean {
  const { number, header, reports } = sheet;
  const showing = inState(sheet, "idle", "waiting", "open").length;
  // After the set's threshold has risen, fewer nodes than that may hold a sheet. Their word counts if no node could contradict it.
  const isDisputed = countKnowing(answers, number, header.id) > reports.length;
  const isUnanimous = !isDisputed && silentIn(answers).every((node) => answers.set.standingOf(node) !== "present");
  return showing >= header.threshold && (showing >= answers.set.threshold || isUnanimous) && holdsKey(header, key);
}

/** How many nodes show a record with any header, or its tombstone. */
function countKnowing({ nodes }: Answers, number: number, id: RecordId): number {
  const accounts = nodes.flatMap((node) => node.accounts.filter((account) => account.number === number));
  return accounts.filter(({ live, tombstones }) => live?.header.id === id || tombstones.some((one) => toHex(one.recordId) === id)).length;
}

/** Whether the pass belongs to a sheet of this set that is stopped or deleted. */
export function isVoid(pass: Pick<SheetPass, "set" | "record">, answers: Answers): boolean {
  const { set, nodes } = answers;
  const [number = 0, id] = [sheetNumberOf(pass.set), toHex(fromBase64Url(pass.record))];
  if (number === 0 || pass.set !== sheetNameOf(set.id, number)) {
    return false;
  }
  const accounts = nodes.flatMap((node) => node.accounts.filter((account) => account.number === number));
  if (countKnowing(answers, number, id) < set.minThreshold) {
    // These few may lie, while the sheet works at nodes that only a newer set file names.
    return false;
  }
  const shown = shownIn(answers).filter((sheet) => sheet.number === number && sheet.header.id === id);
  if (shown.some(({ unknown }) => unknown.length > 0)) {
    return false;
  }
  // A later version may have made a header that this one refuses. A node need not give the record_id beside it.
  const refused = accounts.filter(({ unread }) => unread === id || unread === "");
  const working = shown.flatMap((sheet) => inState(sheet, "idle", "waiting", "open")).length + refused.length;
  // A node may have been declared gone by mistake.
  const unheard = silentIn(answers).length + Math.max(0, ...shown.map(({ gone }) => gone.length));
  const threshold = shown.length > 0 ? Math.min(...shown.map(({ header }) => header.threshold)) : set.minThreshold;
  // Liars alone cannot say that the sheet has ended. And it must be closed even if every unheard node still has it.
  const isVouchedFor = nodes.length - working >= set.threshold;
  const mayStillOpen = working + unheard >= threshold;
  return isVouchedFor && !mayStillOpen;
}

/**
 * What is left of sheets that hold this key, and that nobody can open, even if their gone nodes come back. If a sheet names an unknown
 * node, this device's set file may be the older one, and the sheet may work.
 */
export function unfinishedSheets(answers: Answers, key: Uint8Array, nowMs: number): ShownSheet[] {
  return shownIn(answers).filter((sheet) => {
    const isLostEvenWithGone = marginOf(sheet) + sheet.gone.length < 0;
    const isRemnant = isLostEvenWithGone && sheet.unknown.length === 0;
    const isAbandoned = nowMs - Number(sheet.header.createdUnixMs) > UNFINISHED_AFTER_MS;
    return isRemnant && isAbandoned && holdsKey(sheet.header, key);
  });
}
