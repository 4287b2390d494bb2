/** A sheet as its holder sees it (sheets.md, section 7, "The holder"). Pure. It takes a threshold's word. */
import type { NodeId } from "../custody/set.js";
import { termsOf } from "./node-sheets.js";
import type { SheetState } from "./results.js";
import { type Answers, inState, marginOf, nodesIn, notStopped, type ShownSheet, shownIn, silentIn } from "./shown-sheets.js";

export interface HeldSheetStatus {
  readonly state: SheetState;
  /** When a waiting sheet opens, or an open one closes. */
  readonly untilMs?: number;
}

/** The header that a threshold of its participants shows. Of several, the one that most show. */
export function heldSheet(answers: Answers): ShownSheet | undefined {
  return shownIn(answers)
    .filter(({ header, reports }) => reports.length >= header.threshold)
    .sort((one, other) => other.reports.length - one.reports.length)[0];
}

/** Why {@link heldSheet} finds none. */
export function absenceOf(answers: Answers): "deleted" | "wornOut" | "unknown" | "tooFewNodes" {
  const { set, nodes } = answers;
  if (nodes.filter(({ accounts }) => accounts.some(({ tombstones }) => tombstones.length > 0)).length >= set.minThreshold) {
    return "deleted";
  }
  const shown = shownIn(answers);
  // A liar may show a false header while the nodes with the true one are silent. The holder must not throw that page away.
  const silentCouldHoldIt = silentIn(answers).length >= set.minThreshold;
  if (silentCouldHoldIt || shown.some((sheet) => marginOf(sheet) >= 0)) {
    return "tooFewNodes";
  }
  return shown.some(({ gone }) => gone.length > 0) ? "wornOut" : "unknown";
}

export function standingOf(sheet: ShownSheet): HeldSheetStatus {
  const { threshold } = sheet.header;
  const timesOf = (state: SheetState): number[] =>
    inState(sheet, state)
      .map(({ untilMs }) => untilMs)
      .sort((one, other) => one - other);
  const [closing, opening] = [timesOf("open"), timesOf("waiting")];
  if (closing.length >= threshold) {
    return { state: "open", untilMs: closing.at(-threshold) };
  }
  if (closing.length + opening.length >= threshold) {
    return { state: "waiting", untilMs: opening[threshold - closing.length - 1] };
  }
  return { state: notStopped(sheet).length < threshold ? "stopped" : "idle" };
}

/** The nodes that get a Claim. */
export function toClaim(sheet: ShownSheet): NodeId[] {
  return standingOf(sheet).state === "stopped" ? [] : nodesIn(inState(sheet, "idle"));
}

/** The owner's login opens only a sheet for the drawer. */
export function opensByLogin({ header }: ShownSheet, isOwn: boolean): boolean {
  return isOwn && termsOf(header).kind === "drawer";
}

/** The nodes that would answer an Evaluate. */
export function wouldAnswer(sheet: ShownSheet, isOwn: boolean): NodeId[] {
  return nodesIn(opensByLogin(sheet, isOwn) ? inState(sheet, "idle", "waiting", "open") : inState(sheet, "open"));
}
