import { toHex } from "../../base/bytes.js";
import { type Header, isSameRecord, nodesOf } from "../../cryptography/header.js";
import { RecordState } from "../../generated/custodian/v1/messages_pb.js";
import type { RecordAttempts } from "../results.js";
import type { CustodianSet, NodeId } from "../set.js";
import type { NodeView, Report } from "./node-view.js";

/** How far a node's generation may be above the t-th highest (protocol.md, section 3). */
const FARTHEST_CLAIM = 2n ** 16n;

/** One call that destroys a record at one node. Deleting the ACTIVE record takes the node's others along. */
export interface Destruction {
  readonly call: "retire" | "delete";
  readonly report: Report;
}

/** One record, with the reports of all nodes that show the same header. The words are those of protocol.md, section 14. */
export class ShownRecord {
  constructor(
    readonly header: Header,
    readonly reports: readonly Report[],
    private readonly set: CustodianSet,
    /** How many of its participants gave no usable answer. Unknown ones count, and gone ones do not. */
    readonly silent: number,
  ) {}

  get gone(): NodeId[] {
    return nodesOf(this.header).filter((node) => this.set.standingOf(node) === "gone");
  }

  /** Its participants that the set lacks. */
  get unknown(): NodeId[] {
    return nodesOf(this.header).filter((node) => this.set.standingOf(node) === "unknown");
  }

  /** Liars gain nothing by inventing participants. */
  get isHeld(): boolean {
    return this.reports.length >= Math.max(this.header.threshold, this.unknown.length > 0 ? this.set.threshold : 0);
  }

  get couldBeHeld(): boolean {
    return this.reports.length + this.silent >= this.header.threshold;
  }

  /** Calling a node gone may be a mistake. So this counts for all that a client destroys unasked. */
  get couldBeHeldWithGone(): boolean {
    return this.reports.length + this.silent + this.gone.length >= this.header.threshold;
  }

  get isActiveSomewhere(): boolean {
    return this.reports.some(({ state }) => state === RecordState.ACTIVE);
  }

  get isOnlyPending(): boolean {
    return this.reports.every(({ state }) => state === RecordState.PENDING);
  }

  /** How many nodes take an attempt now. */
  get free(): number {
    return this.reports.filter(({ attemptsLeft, delayMs, isUnavailable }) => attemptsLeft > 0 && delayMs === 0 && !isUnavailable).length;
  }

  /** A recovery needs t nodes. So the t-th best node counts, and one liar cannot announce a lockout. */
  get attempts(): RecordAttempts {
    const open = this.reports.filter(({ attemptsLeft }) => attemptsLeft > 0);
    const last = this.header.threshold - 1;
    return {
      attemptsLeft: open.map(({ attemptsLeft }) => attemptsLeft).sort((a, b) => b - a)[last] ?? 0,
      delayMs:
        open
          .filter(({ isUnavailable }) => !isUnavailable)
          .map(({ delayMs }) => delayMs)
          .sort((a, b) => a - b)[last] ?? 0,
      isExhausted: open.length + this.silent < this.header.threshold,
    };
  }
}

/** A user's account as the nodes show it at one moment. Nodes with a faulty answer count as silent. */
export class AccountView {
  /** Every record that some node shows, the newest first. */
  readonly records: readonly ShownRecord[];
  readonly nodes: readonly NodeView[];
  /**
   * The nodes that show a record with an unknown participant, which fewer than `min_threshold` nodes show. One liar could invent it, so the
   * view leaves it out. It could also be real, so no change touches these nodes.
   */
  readonly strays: readonly NodeId[];

  constructor(
    readonly set: CustodianSet,
    private readonly answers: readonly NodeView[],
  ) {
    const reports = new Map<string, [Report, ...Report[]]>();
    for (const report of answers.flatMap(({ live }) => live)) {
      reports.set(toHex(report.header.hash), [report, ...(reports.get(toHex(report.header.hash)) ?? [])]);
    }
    const silentIn = (header: Header): number =>
      nodesOf(header).filter((node) => this.isSilent(node) && set.standingOf(node) !== "gone").length;
    const all = [...reports]
      .sort(
        ([oneHash, [one]], [otherHash, [other]]) =>
          Number(other.header.generation - one.header.generation) || (oneHash < otherHash ? -1 : 1),
      )
      .map(([, same]) => new ShownRecord(same[0].header, same, set, silentIn(same[0].header)));
    this.records = all.filter((record) => record.unknown.length === 0 || record.reports.length >= set.minThreshold);
    const leftOut = all.flatMap((record) => (this.records.includes(record) ? [] : record.reports));
    this.nodes = answers.map((view) => ({ ...view, live: view.live.filter((report) => !leftOut.includes(report)) }));
    this.strays = [...new Set(leftOut.map(({ node }) => node))];
  }

  /** The participants of these records that the set lacks. */
  get unknown(): NodeId[] {
    return [...new Set(this.records.flatMap((record) => record.unknown))].sort();
  }

  /** The present nodes that a new record can go to. */
  get takers(): NodeId[] {
    return this.set.participants.map(({ id }) => id).filter((node) => !this.isSilent(node) && !this.strays.includes(node));
  }

  /** The nodes of the set that gave no usable answer, retired ones included. */
  get silent(): NodeId[] {
    return this.set.nodes.map(({ id }) => id).filter((node) => this.isSilent(node));
  }

  /** Whether enough nodes could hold a record that is not in the view. */
  get couldHideWholeRecord(): boolean {
    return this.silent.length + this.strays.length >= this.set.minThreshold;
  }

  /** Whether the silent nodes could complete a record, or hold one that nobody has shown. It could be the newest. */
  get couldHideRecord(): boolean {
    return this.couldHideWholeRecord || this.records.some((record) => !record.isHeld && record.couldBeHeld);
  }

  /** The generation of a new record. A liar cannot use up the account's generations. */
  get nextGeneration(): bigint {
    const claims = this.nodes.map(({ highestGeneration }) => highestGeneration).sort((a, b) => Number(b - a));
    const limit = (claims[this.set.threshold - 1] ?? 0n) + FARTHEST_CLAIM;
    return (claims.find((claim) => claim <= limit) ?? 0n) + 1n;
  }

  isSilent(node: NodeId): boolean {
    return !this.answers.some((view) => view.node === node);
  }

  /** Whether so many nodes show a record that liars alone cannot have made it up. */
  isCredible(record: ShownRecord): boolean {
    return record.reports.length >= this.set.threshold;
  }

  liveAt(node: NodeId): readonly Report[] {
    return this.nodes.find((view) => view.node === node)?.live ?? [];
  }

  find(header: Header): ShownRecord | undefined {
    return this.records.find((record) => isSameRecord(record.header, header));
  }

  /** The present nodes that have answered, and lack this record. */
  lacking(header: Header): NodeId[] {
    const shows = (node: NodeId): boolean => this.liveAt(node).some((report) => isSameRecord(report.header, header));
    return this.set.participants.map(({ id }) => id).filter((node) => !this.isSilent(node) && !shows(node));
  }

  /** The nodes at which this record has no attempt left. */
  exhausted(header: Header): NodeId[] {
    return (this.find(header)?.reports ?? []).flatMap(({ node, attemptsLeft }) => (attemptsLeft === 0 ? node : [])).sort();
  }

  /** The nodes that show this record as ACTIVE. */
  active(header: Header): NodeId[] {
    return (this.find(header)?.reports ?? []).flatMap(({ node, state }) => (state === RecordState.ACTIVE ? node : []));
  }

  /** The view after these calls have succeeded. */
  after(done: readonly Destruction[]): AccountView {
    const isDestroyed = (shown: Report): boolean =>
      done.some(
        ({ call, report }) => report === shown || (call === "delete" && report.state === RecordState.ACTIVE && report.node === shown.node),
      );
    return new AccountView(
      this.set,
      this.answers.map((view) => ({ ...view, live: view.live.filter((report) => !isDestroyed(report)) })),
    );
  }

  /** All records but this one. */
  beside(header: Header | undefined): ShownRecord[] {
    return this.records.filter((record) => !header || !isSameRecord(record.header, header));
  }
}
