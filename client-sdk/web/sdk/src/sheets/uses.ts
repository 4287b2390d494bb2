/** Tells one claim or opening of a sheet from every other (sheets.md, section 7, "Known uses"). Pure. */
import type { NodeLog } from "../custody/flows/history.js";
import type { SheetReport } from "./node-sheets.js";

/** An id names its node, so a lying node cannot make another node's report look known. */
export function claimIdOf({ node, number, claimedMs }: Pick<SheetReport, "node" | "number" | "claimedMs">): string {
  return `${node} ${number} claimed ${claimedMs}`;
}

export function openingIdOf({ node, number, byTokenMs }: Pick<SheetReport, "node" | "number" | "byTokenMs">): string {
  return `${node} ${number} opened ${byTokenMs}`;
}

/**
 * Who has opened a sheet at one node. The report has only the last time, so only the log shows a thief who came earlier.
 * @param own The digests of this holder's attempts.
 * @returns `unlogged` until the log has reached the report. A node shows an entry only after its next checkpoint.
 */
export function whoOpened({ header, byTokenMs }: SheetReport, log: NodeLog, own: ReadonlySet<string>): "holder" | "anybody" | "unlogged" {
  const openings = log.entries.filter(({ event, record }) => event === "evaluatedByToken" && record === header.id);
  if (log.isCutOff || openings.some(({ blinded }) => !own.has(blinded))) {
    return "anybody";
  }
  return openings.some(({ ms }) => ms >= byTokenMs) ? "holder" : "unlogged";
}
