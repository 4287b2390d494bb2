/** Makes one list of events from the reports of several nodes. */
import type { NodeId } from "../set.js";
import type { Report } from "./reports.js";
import type { HistoryEvent } from "./results.js";

/** Reports of different nodes are the same event only within this time. */
const WINDOW_MS = 2 * 60 * 1000;

/** All that decides whether two reports tell of the same event. */
type Word = Omit<Report, "kind"> & { readonly kind: string };

/** Newest first. */
export function merge(reports: readonly Report[]): HistoryEvent[] {
  return gather(reports)
    .flatMap(eventOf)
    .sort((one, other) => other.time.getTime() - one.time.getTime());
}

/** The reports of each event, the earliest first. */
export function gather<T extends Word>(reports: readonly T[]): T[][] {
  const alike = new Map<string, T[]>();
  for (const report of [...reports].sort(byTime)) {
    const name = `${report.kind === "recovered" ? "attempt" : report.kind} ${report.record}`;
    const group = alike.get(name) ?? [];
    group.push(report);
    alike.set(name, group);
  }
  return [...alike.values()].flatMap(join);
}

/**
 * Joins the reports of one event, and begins with those that are nearest in time. Only the time shows which belong together, because each
 * node gets its own blinded point, attempt_id and token. A lying node can invent attempts between two honest reports. So if two distances
 * are the same whole second, the reports of nodes with fewer reports are joined first.
 * @param reports Of one kind and one record, in order of time.
 */
function join<T extends Word>(reports: readonly T[]): T[][] {
  const counts = new Map<NodeId, number>();
  reports.forEach(({ node }) => counts.set(node, (counts.get(node) ?? 0) + 1));
  const pairs = neighbours(reports).map(([earlier, later]) => ({
    earlier,
    later,
    ms: later.ms - earlier.ms,
    count: Math.max(counts.get(earlier.node) ?? 0, counts.get(later.node) ?? 0),
  }));
  pairs.sort((one, other) => Math.floor(one.ms / 1000) - Math.floor(other.ms / 1000) || one.count - other.count || one.ms - other.ms);

  const events = new Map(reports.map((report) => [report, [report]]));
  for (const { earlier, later } of pairs) {
    const [some = [], others = []] = [events.get(earlier), events.get(later)];
    if (some.every((one) => others.every((other) => mayBeOne(one, other)))) {
      some.push(...others);
      others.forEach((report) => events.set(report, some));
    }
  }
  return [...new Set(events.values())].map((event) => event.sort(byTime));
}

/** Each report with the last one before it of every other node. */
function neighbours<T extends Word>(reports: readonly T[]): [T, T][] {
  const last = new Map<NodeId, T>();
  return reports.flatMap((later) => {
    const before = [...last.values()].filter((earlier) => mayBeOne(earlier, later));
    last.set(later.node, later);
    return before.map((earlier): [T, T] => [earlier, later]);
  });
}

function mayBeOne(one: Word, other: Word): boolean {
  const isSameDevice = one.isOwn === undefined || other.isOwn === undefined || one.isOwn === other.isOwn;
  return one.node !== other.node && Math.abs(one.ms - other.ms) <= WINDOW_MS && isSameDevice;
}

function eventOf(reports: readonly Report[]): HistoryEvent | [] {
  const [first] = reports;
  if (!first) {
    return [];
  }
  // A recovery ends before slow nodes have heard of it, so most of the nodes decide.
  const isRecovery = reports.filter(({ kind }) => kind === "recovered").length * 2 > reports.length;
  return {
    time: new Date(first.ms),
    kind: isRecovery ? "recovered" : first.kind === "recovered" ? "attempt" : first.kind,
    nodes: reports.map(({ node }) => node),
    times: new Map(reports.map(({ node, ms }) => [node, new Date(ms)])),
    isFromThisDevice: reports.find(({ isOwn }) => isOwn !== undefined)?.isOwn,
  };
}

function byTime(one: Word, other: Word): number {
  return one.ms - other.ms;
}
