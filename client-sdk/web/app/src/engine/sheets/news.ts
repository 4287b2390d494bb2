/** Turns what the custodians say of sheets into what the page shows. Pure. */
import type { CustodianNode, NodeOutcome } from "@custodian/client/custody";
import type { OwnSheet, SheetChange, SheetList } from "@custodian/client/sheets";
import type { SheetNews, SheetsLeft } from "../../bridge/sheets.js";

/** @param stops The last outcome of each Stop, by the sheet's id. */
export function newsOf(list: SheetList, stops: ReadonlyMap<string, SheetChange>, custodians: readonly CustodianNode[]): SheetNews {
  const named = (ids: readonly string[]): string[] => operatorsOf(ids, custodians);
  return {
    sheets: list.sheets.map(({ nodes, disagreeing, stoppedAt, ...sheet }) => {
      const stop = stops.get(sheet.id);
      return {
        ...sheet,
        notStoppedAt: named(sheet.notStoppedAt),
        lackingAt: named(disagreeing.filter((id) => !nodes.includes(id))),
        onlyStoppedAt: sheet.state === "stopped" ? [] : named(stoppedAt),
        stop: stop && { missing: named(stop.missing), isInEffect: stop.isInEffect, isLoginEnded: isLoginEnded(stop.nodes) },
      };
    }),
    silent: named(list.silent),
    canMake: !hasPresent(list.silent, custodians),
    isLoginEnded: isLoginEnded(list.nodes),
    isSupported: !hasPresent(list.tooOld, custodians),
    shortestWaitMs: list.shortestWaitMs,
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
