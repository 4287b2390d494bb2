/** The sheets as their owner sees them (sheets.md, section 7, "The owner"). Pure. One node's word is enough for a claim or an Evaluate. */
import { equalBytes, toHex } from "../base/bytes.js";
import { labelIn } from "./label.js";
import { dateOf, type SheetReport, termsOf, type Tombstone } from "./node-sheets.js";
import { holdsKey } from "./recovery-key.js";
import type { OwnSheet, SheetState } from "./results.js";
import { type Answers, inState, marginOf, nodesIn, notStopped, type ShownSheet, shownIn } from "./shown-sheets.js";
import { successorOf } from "./successor-rule.js";
import { claimIdOf, openingIdsOf } from "./uses.js";

const NUMBERS = [1, 2, 3, 4, 5, 6, 7, 8, 9];

/** The live sheets, and the deleted ones that somebody has opened. */
export function ownSheets(answers: Answers, key?: Uint8Array): OwnSheet[] {
  const shown = shownIn(answers);
  const orphans = tombstonesIn(answers).filter((tombstone) => !shown.some((sheet) => isOf(tombstone, { ...sheet.header, ...sheet })));
  const opened = orphans.filter(({ byTokenMs, byLoginMs }) => byTokenMs > 0 || byLoginMs > 0);
  const deleted = opened
    .filter((tombstone) => opened.find((first) => isOf(first, tombstone)) === tombstone)
    .map((first) =>
      deletedSheet(
        first,
        orphans.filter((tombstone) => isOf(tombstone, first)),
        key,
      ),
    );
  const live = shown.map((sheet) => ownSheet(sheet, answers, key));
  const wasAnyDeleted = tombstonesIn(answers).some((tombstone) => key && holdsKey(tombstone, key));
  return [...live.map((sheet) => ({ ...sheet, successor: successorOf(sheet, live, wasAnyDeleted) })), ...deleted].sort(
    (one, other) => one.number - other.number || other.nodes.length - one.nodes.length || one.id.localeCompare(other.id),
  );
}

export function ownSheet(sheet: ShownSheet, answers: Answers, key?: Uint8Array): OwnSheet {
  const { number, header, reports, lacking } = sheet;
  const state = stateOf(sheet);
  const stopped = inState(sheet, "stopped");
  const times = inState(sheet, state).map(({ untilMs }) => untilMs);
  const unstopped = stopped.length > 0 ? reports.filter((report) => !stopped.includes(report)) : [];
  return {
    number,
    id: header.id,
    state,
    ...termsOf(header),
    claimed: earliest(inState(sheet, "waiting", "open").map(({ claimedMs }) => claimedMs)),
    until: state === "waiting" ? earliest(times) : state === "open" ? dateOf(Math.max(...times)) : undefined,
    ...evaluations([...reports, ...tombstonesIn(answers).filter((tombstone) => isOf(tombstone, { ...header, number }))]),
    hasUnusedClaim: hasUnusedClaim(sheet),
    claimIds: inState(sheet, "waiting", "open").map(claimIdOf),
    holdsKey: key && holdsKey(header, key),
    label: key && labelIn(header.kdf.salt, key, header.recordId),
    stoppedAt: nodesIn(stopped),
    disagreeing: [...nodesIn(unstopped), ...lacking].sort(),
    notStoppedAt: notStopped(sheet),
    isStoppedInEffect: stopped.length > 0 && notStopped(sheet).length < header.threshold,
    isDeletedInEffect: isDeletedInEffect(sheet, answers),
    margin: marginOf(sheet),
    canBeHeld: marginOf(sheet) >= 0,
    shouldBeReplaced: shouldBeReplaced(sheet, answers),
    successor: undefined,
    unknownNodes: sheet.unknown,
    nodes: nodesIn(reports),
  };
}

/** The lowest number at which no node shows a live record. */
export function freeNumber({ nodes }: Answers): number | undefined {
  const used = nodes.flatMap(({ accounts }) => accounts.filter(({ live, unread }) => live !== undefined || unread !== undefined));
  return NUMBERS.find((free) => !used.some(({ number }) => number === free));
}

function stateOf(sheet: ShownSheet): SheetState {
  const claimed = (["open", "waiting"] as const).find((state) => inState(sheet, state).length > 0);
  return claimed ?? (notStopped(sheet).length === 0 ? "stopped" : "idle");
}

/**
 * Only a tombstone proves a deletion: a silent node may have the sheet, and so may a node whose database is behind and lacks it. Liars are
 * fewer than the threshold. The threshold is also a majority, so the other participants cannot open the sheet.
 */
function isDeletedInEffect({ number, header, lacking }: ShownSheet, answers: Answers): boolean {
  const tombstones = tombstonesIn(answers).filter((tombstone) => isOf(tombstone, { ...header, number }));
  return lacking.filter((node) => nodesIn(tombstones).includes(node)).length >= header.threshold;
}

/** A node that has missed a Stop stays open for a former claim. It must not hide a new claim at the others. */
function hasUnusedClaim(sheet: ShownSheet): boolean {
  const openedMs = Math.max(...sheet.reports.map(({ byTokenMs }) => byTokenMs));
  return inState(sheet, "waiting").length > 0 || inState(sheet, "open").some(({ claimedMs }) => claimedMs > openedMs);
}

/** An unknown participant is no reason. A device with an old set file would replace a good sheet with a worse one. */
function shouldBeReplaced(sheet: ShownSheet, { set }: Answers): boolean {
  const hasLeaver = sheet.header.participants.some(({ nodeId }) => ["retired", "gone"].includes(set.standingOf(nodeId)));
  return hasLeaver || (sheet.lacking.length > 0 && marginOf(sheet) <= 1);
}

function deletedSheet(first: Tombstone, tombstones: readonly Tombstone[], key: Uint8Array | undefined): OwnSheet {
  return {
    ...{
      number: first.number,
      id: toHex(first.recordId),
      state: "deleted",
      ...evaluations(tombstones),
      holdsKey: key && holdsKey(first, key),
    },
    ...{ kind: undefined, waitMs: undefined, created: undefined, claimed: undefined, until: undefined },
    ...{ stoppedAt: [], notStoppedAt: [], isStoppedInEffect: false, disagreeing: [], unknownNodes: [], nodes: [] },
    ...{ margin: undefined, canBeHeld: false, shouldBeReplaced: false, successor: undefined },
  };
}

function evaluations(
  words: readonly (SheetReport | Tombstone)[],
): Pick<OwnSheet, "evaluatedByToken" | "evaluatedByLogin" | "openingIds" | "loginOpeningIds"> {
  return {
    openingIds: openingIdsOf(words, "token"),
    loginOpeningIds: openingIdsOf(words, "login"),
    evaluatedByToken: dateOf(Math.max(...words.map(({ byTokenMs }) => byTokenMs))),
    evaluatedByLogin: dateOf(Math.max(...words.map(({ byLoginMs }) => byLoginMs))),
  };
}

function earliest(times: readonly number[]): Date | undefined {
  return dateOf(Math.min(...times.filter((ms) => ms > 0)));
}

function tombstonesIn({ nodes }: Answers): Tombstone[] {
  return nodes.flatMap(({ accounts }) => accounts.flatMap(({ tombstones }) => tombstones));
}

function isOf(tombstone: Tombstone, { number, recordId, commitment }: Pick<Tombstone, "number" | "recordId" | "commitment">): boolean {
  return tombstone.number === number && equalBytes(tombstone.recordId, recordId) && equalBytes(tombstone.commitment, commitment);
}
