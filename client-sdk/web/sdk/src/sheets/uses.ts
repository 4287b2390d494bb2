/** Tells one claim or opening of a sheet from every other (sheets.md, section 7, "Known uses"). Pure. */
import type { NodeLog } from "../custody/flows/history.js";
import type { SheetReport } from "./node-sheets.js";

/** An id names its node, so a lying node cannot make another node's report look known. */
export function claimIdOf({ node, number, claimedMs }: Pick<SheetReport, "node" | "number" | "claimedMs">): string {
  return `${node} ${number} claimed ${claimedMs}`;
}

/** A sheet opens by its token after the wait. One for the drawer also opens at once by the owner's login. */
export type OpeningWay = keyof typeof WAYS;

const WAYS = {
  token: { time: "byTokenMs", event: "evaluatedByToken", word: "opened" },
  login: { time: "byLoginMs", event: "evaluatedByLogin", word: "opened by login" },
} as const;

/** One id for each report that shows an opening in this way. */
export function openingIdsOf(
  reports: readonly Pick<SheetReport, "node" | "number" | "byTokenMs" | "byLoginMs">[],
  way: OpeningWay,
): string[] {
  const { time, word } = WAYS[way];
  return reports.filter((report) => report[time] > 0).map((report) => `${report.node} ${report.number} ${word} ${report[time]}`);
}

/**
 * Who has opened a sheet in this way at one node. The report has only the last time, so only the log shows a thief who came earlier.
 * @param own The digests of this holder's attempts.
 * @returns `unlogged` until the log has reached the report. A node shows an entry only after its next checkpoint.
 */
export function whoOpened(report: SheetReport, log: NodeLog, own: ReadonlySet<string>, way: OpeningWay): "holder" | "anybody" | "unlogged" {
  const openings = log.entries.filter(({ event, record }) => event === WAYS[way].event && record === report.header.id);
  if (log.isCutOff || openings.some(({ blinded }) => !own.has(blinded))) {
    return "anybody";
  }
  return openings.some(({ ms }) => ms >= report[WAYS[way].time]) ? "holder" : "unlogged";
}
