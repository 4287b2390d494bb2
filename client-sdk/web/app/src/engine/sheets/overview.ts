/** Turns what the custodians say of sheets into what the page shows. Pure. */
import type { CustodianNode, NodeOutcome } from "@custodian/client/custody";
import type { OwnSheet, SheetChange, SheetList, TidiedSheets } from "@custodian/client/sheets";
import { problemOf } from "../../bridge/problem.js";
import { isClaimed, type KnownUses, type SheetOverview, type SheetsLeft } from "../../bridge/sheets.js";

/** What the worker knows beside the custodians' last list. */
export interface KnownSheetFacts extends Pick<TidiedSheets, "withoutPass" | "vaultError"> {
  /** The last outcome of each Stop, by the sheet's id. */
  readonly stops: ReadonlyMap<string, SheetChange>;
  readonly labels: ReadonlyMap<string, string>;
  readonly hasSheets: boolean;
  readonly knownUses: KnownUses;
}

/** An ended login or a broken connection must not make a claim disappear. So a sheet stays as it was while most of its nodes are silent. */
export function withUnanswered(list: SheetList, before: readonly OwnSheet[]): SheetList {
  const isUnanswered = ({ nodes }: OwnSheet): boolean => 2 * nodes.filter((id) => list.silent.includes(id)).length > nodes.length;
  const hasAlarm = ({ id }: OwnSheet): boolean => list.sheets.some((now) => now.id === id && isClaimed(now));
  const kept = before.filter((sheet) => isUnanswered(sheet) && !hasAlarm(sheet));
  const sheets = [...kept, ...list.sheets.filter((now) => !kept.some(({ id }) => id === now.id))];
  return { ...list, sheets: sheets.sort((one, other) => one.number - other.number) };
}

/** The remains of a deleted sheet open nothing. So the page treats it as any deleted sheet, which it lists only if somebody has opened it. */
export function withoutRemains<List extends SheetList>(list: List): List {
  const sheets = list.sheets.flatMap((sheet): OwnSheet | [] => {
    if (!sheet.isDeletedInEffect) {
      return sheet;
    }
    const wasOpened = sheet.evaluatedByToken !== undefined || sheet.evaluatedByLogin !== undefined;
    return wasOpened ? { ...sheet, state: "deleted", nodes: [], shouldBeReplaced: false, successor: undefined } : [];
  });
  return { ...list, sheets };
}

export function overviewOf(
  list: SheetList,
  { stops, labels, hasSheets, knownUses, withoutPass, vaultError }: KnownSheetFacts,
  custodians: readonly CustodianNode[],
): SheetOverview {
  const named = (ids: readonly string[]): string[] => operatorsOf(ids, custodians);
  const rows = list.sheets.map(({ number, state }) => (state === "deleted" ? -number : number));
  return {
    sheets: list.sheets.map(({ nodes, disagreeing, stoppedAt, ...sheet }, at) => {
      const [stop, twins] = [stops.get(sheet.id), rows.slice(0, at).filter((row) => row === rows[at]).length];
      return {
        ...sheet,
        label: sheet.label ?? labels.get(sheet.id),
        repeat: twins > 0 ? twins + 1 : undefined,
        lacksPass: sheet.state !== "stopped" && withoutPass.includes(sheet.id),
        notStoppedAt: named(sheet.notStoppedAt),
        lackingAt: named(disagreeing.filter((id) => !nodes.includes(id))),
        onlyStoppedAt: sheet.state === "stopped" ? [] : named(stoppedAt),
        stop: stop && { missing: named(stop.missing), isInEffect: stop.isInEffect, isLoginEnded: isLoginEnded(stop.nodes) },
      };
    }),
    // Tidying can always be repeated, so the person need not look first.
    vaultProblem: vaultError && { ...problemOf(vaultError), mayHaveChanged: false },
    silent: named(list.silent),
    canMake: !hasPresent(list.silent, custodians),
    isLoginEnded: isLoginEnded(list.nodes),
    isUnwatched: hasSheets && isLoginEnded(list.nodes),
    shortestWaitMs: list.shortestWaitMs,
    knownUses,
  };
}

/** Undefined if some custodians have answered, and keep none. */
export function sheetsLeftOf(
  left: readonly OwnSheet[],
  missing: readonly string[],
  custodians: readonly CustodianNode[],
): SheetsLeft | undefined {
  return left.length > 0 || missing.length === custodians.length
    ? { numbers: left.map(({ number }) => number), missing: operatorsOf(missing, custodians) }
    : undefined;
}

export function operatorsOf(ids: readonly string[], custodians: readonly CustodianNode[]): string[] {
  return [...new Set(ids.map((id) => custodians.find((node) => node.id === id)?.operator ?? id))];
}

export function hasPresent(ids: readonly string[], custodians: readonly CustodianNode[]): boolean {
  return custodians.some(({ id, retired }) => !retired && ids.includes(id));
}

export function isLoginEnded(outcomes: ReadonlyMap<string, NodeOutcome>): boolean {
  return [...outcomes.values()].some(({ condition, refusal }) => condition === "noToken" || refusal?.isLoginEnded);
}
