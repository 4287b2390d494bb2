import { toHex } from "../../base/bytes.js";
import { type Header, isSameRecord, nodesOf } from "../../cryptography/header.js";
import { RecordState } from "../../generated/custodian/v1/messages_pb.js";
import type { RecordAttempts } from "../results.js";
import type { CustodianSet, NodeId } from "../set.js";
import type { NodeView, Report } from "./node-view.js";

/**
 * A node's highest generation (a record's version number) is ignored as a lie if it exceeds the t-th highest by more than this
 * (protocol.md, section 3).
 */
const FARTHEST_CLAIM = 2n ** 16n;

/** One call that destroys a record at one node. Deleting the ACTIVE record also destroys the user's other records at that node. */
export interface Destruction {
  readonly call: "retire" | "delete";
  readonly report: Report;
}

/**
 * One record, with the reports of all nodes that show the same header. Section 14 of protocol.md defines terms such as "held" and
 * "credible".
 */
export class ShownRecord {
  constructor(
    readonly header: Header,
    readonly reports: readonly Report[],
    private readonly set: CustodianSet,
    /** How many of the record's nodes gave no usable answer. It includes nodes that the set file lacks, but not nodes that have closed. */
    readonly silent: number,
  ) {}

  /** The record's nodes that the set file lists as closed for good. */
  get gone(): NodeId[] {
    return nodesOf(this.header).filter((node) => this.set.standingOf(node) === "gone");
  }

  /** The record's nodes that the set file does not list. */
  get unknown(): NodeId[] {
    return nodesOf(this.header).filter((node) => this.set.standingOf(node) === "unknown");
  }

  /**
   * Whether enough nodes show the record to recover it. A record that names unknown nodes must also reach the set's threshold, so that
   * lying nodes gain nothing by inventing participants.
   */
  get isHeld(): boolean {
    return this.reports.length >= Math.max(this.header.threshold, this.unknown.length > 0 ? this.set.threshold : 0);
  }

  /** Whether the record would reach its threshold if all its nodes that did not answer have it. */
  get couldBeHeld(): boolean {
    return this.reports.length + this.silent >= this.header.threshold;
  }

  /**
   * Whether the record would reach its threshold if all its nodes that did not answer or have closed have it. The client checks this before
   * it destroys a record unasked, because the set file may list a node as closed by mistake.
   */
  get couldBeHeldWithGone(): boolean {
    return this.reports.length + this.silent + this.gone.length >= this.header.threshold;
  }

  get isActiveSomewhere(): boolean {
    return this.reports.some(({ state }) => state === RecordState.ACTIVE);
  }

  get isOnlyPending(): boolean {
    return this.reports.every(({ state }) => state === RecordState.PENDING);
  }

  /** How many nodes would accept an attempt at this record now. */
  get free(): number {
    return this.reports.filter(({ attemptsLeft, delayMs, isUnavailable }) => attemptsLeft > 0 && delayMs === 0 && !isUnavailable).length;
  }

  /**
   * The record's remaining attempts and delay. A recovery needs t nodes, so these are the values of the t-th best node. One lying node
   * therefore cannot make the record look locked.
   */
  get attempts(): Required<RecordAttempts> {
    const open = this.reports.filter(({ attemptsLeft }) => attemptsLeft > 0);
    const last = this.header.threshold - 1;
    const atThreshold = (count: (report: Report) => number): number => open.map(count).sort((a, b) => b - a)[last] ?? 0;
    const attemptsLeft = atThreshold((report) => report.attemptsLeft);
    return {
      attemptsLeft,
      attemptsLater: atThreshold((report) => report.attemptsLeft + report.attemptsLater) - attemptsLeft,
      delayMs:
        open
          .filter(({ isUnavailable }) => !isUnavailable)
          .map(({ delayMs }) => delayMs)
          .sort((a, b) => a - b)[last] ?? 0,
      isExhausted: open.length + this.silent < this.header.threshold,
    };
  }
}

/** A user's records as the nodes show them at one moment. A node with a faulty answer is treated like a node that did not answer. */
export class AccountView {
  /** Every record that some node shows, the newest first. */
  readonly records: readonly ShownRecord[];
  readonly nodes: readonly NodeView[];
  /**
   * The nodes that show a doubtful record: it names a node that the set file lacks, and fewer than `min_threshold` nodes show it. A lying
   * node could have invented the record, so the view omits it. It could also be real, so no change touches these nodes.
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

  /** The nodes that the user's records name, and that the set file does not list. */
  get unknown(): NodeId[] {
    return [...new Set(this.records.flatMap((record) => record.unknown))].sort();
  }

  /** The nodes that can store a new record now: they are not retired, have answered, and show no doubtful record. */
  get takers(): NodeId[] {
    return this.set.participants.map(({ id }) => id).filter((node) => !this.isSilent(node) && !this.strays.includes(node));
  }

  /** The nodes of the set that gave no usable answer, retired ones included. */
  get silent(): NodeId[] {
    return this.set.nodes.map(({ id }) => id).filter((node) => this.isSilent(node));
  }

  /**
   * Whether the nodes that did not answer or show a doubtful record are so many that they alone could hold a recoverable record that this
   * view lacks.
   */
  get couldHideWholeRecord(): boolean {
    return this.silent.length + this.strays.length >= this.set.minThreshold;
  }

  /**
   * Whether nodes that did not answer could hide a recoverable record: either alone, or by completing a record that too few nodes show. The
   * hidden record could be the user's newest.
   */
  get couldHideRecord(): boolean {
    return this.couldHideWholeRecord || this.records.some((record) => !record.isHeld && record.couldBeHeld);
  }

  /**
   * The generation (version number) for a new record: one above the highest plausible generation. So a lying node cannot push the counter
   * to its limit.
   */
  get nextGeneration(): bigint {
    const claims = this.nodes.map(({ highestGeneration }) => highestGeneration).sort((a, b) => Number(b - a));
    const limit = (claims[this.set.threshold - 1] ?? 0n) + FARTHEST_CLAIM;
    return (claims.find((claim) => claim <= limit) ?? 0n) + 1n;
  }

  isSilent(node: NodeId): boolean {
    return !this.answers.some((view) => view.node === node);
  }

  /** Whether so many nodes show a record that lying nodes alone cannot have made it up. */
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

  /** Returns the view without the records that these successful calls have destroyed. */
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

  /** All records except the record with this header. */
  beside(header: Header | undefined): ShownRecord[] {
    return this.records.filter((record) => !header || !isSameRecord(record.header, header));
  }
}
