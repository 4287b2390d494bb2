/** The answers of all nodes, sorted by sheet (sheets.md, section 7). Pure. */
import { toHex } from "../base/bytes.js";
import { nodesOf } from "../cryptography/header.js";
import type { CustodianSet, NodeId } from "../custody/set.js";
import type { NodeSheets, SheetHeader, SheetReport } from "./node-sheets.js";

/** What the nodes have answered. Every other node of the set is silent. */
export interface Answers {
  readonly set: CustodianSet;
  readonly nodes: readonly NodeSheets[];
}

/** One header, and how each of its participants stands to it. */
export interface ShownSheet {
  readonly number: number;
  readonly header: SheetHeader;
  readonly reports: readonly SheetReport[];
  /** Participants that answer without it. */
  readonly lacking: readonly NodeId[];
  /** Participants in the set file that gave no usable answer. */
  readonly silent: readonly NodeId[];
  /** Participants that the set file does not name. It may be older than the sheet, so they may hold it. */
  readonly unknown: readonly NodeId[];
  /** Participants that have closed for good. They hold nothing that anybody can reach. */
  readonly gone: readonly NodeId[];
}

export function silentIn({ set, nodes }: Answers): NodeId[] {
  return set.nodes.map(({ id }) => id).filter((id) => !nodes.some(({ node }) => node === id));
}

/** How many more participants the sheet can lose. Below 0, it no longer works. */
export function marginOf({ header, reports, silent, unknown }: ShownSheet): number {
  return reports.length + silent.length + unknown.length - header.threshold;
}

/** The participants that may still give their share. */
export function notStopped(sheet: ShownSheet): NodeId[] {
  return [...nodesIn(inState(sheet, "idle", "waiting", "open")), ...sheet.silent, ...sheet.unknown].sort();
}

/** A liar can show another header under a real record_id. So the header's bytes tell sheets apart. */
export function shownIn(answers: Answers): ShownSheet[] {
  const all = answers.nodes.flatMap(({ accounts }) => accounts.flatMap(({ live }) => live ?? []));
  const silentNodes = silentIn(answers);
  const hashOf = ({ header }: SheetReport): string => toHex(header.hash);
  return [...new Map(all.map((report) => [hashOf(report), report]))].map(([hash, { number, header }]) => {
    const reports = all.filter((report) => hashOf(report) === hash);
    const others = nodesOf(header).filter((id) => !reports.some(({ node }) => node === id));
    const silent = others.filter((id) => silentNodes.includes(id));
    const lacking = others.filter((id) => answers.nodes.some(({ node }) => node === id));
    const standing = (wanted: "unknown" | "gone"): NodeId[] => others.filter((id) => answers.set.standingOf(id) === wanted);
    return { number, header, reports, silent, lacking, unknown: standing("unknown"), gone: standing("gone") };
  });
}

export function inState({ reports }: ShownSheet, ...states: SheetReport["state"][]): SheetReport[] {
  return reports.filter(({ state }) => states.includes(state));
}

export function nodesIn(words: readonly { node: NodeId }[]): NodeId[] {
  return words.map(({ node }) => node).sort();
}
