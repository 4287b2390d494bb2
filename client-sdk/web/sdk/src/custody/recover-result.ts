import { zero } from "../base/bytes.js";
import { type RecoveryFacts, summaryOf } from "./account/description.js";
import type { OpenedRecord } from "./flows/opened-record.js";
import type { LeftoverRecord, NodeOutcomes, RecordSummary, SettlementReport } from "./results.js";
import type { NodeId } from "./set.js";

type Findings = Pick<RecoverResult, "isAccepted" | "wasLastAttempt" | "leftovers" | "foreignAttempts" | "nodes" | "settlement">;

/** A recovered key. Until you dispose this result, you can pass it to the client to change or delete its record. */
export class RecoverResult {
  /** The user's key. {@link dispose} zeroes these bytes. */
  readonly privateKey: Uint8Array<ArrayBuffer>;
  readonly contentType: string;
  readonly label: string;
  readonly record: RecordSummary;
  /** False if the option `accept` refused every key that the secret opened. The result then has the first of those keys. */
  readonly isAccepted: boolean;
  /** @internal */
  readonly wasLastAttempt: boolean;
  /** Other records that may hold another key. Warn the user if there are any. */
  readonly leftovers: readonly LeftoverRecord[];
  /** How many attempts other devices made, for each node that counted any. Somebody may have been guessing the secret. */
  readonly foreignAttempts: ReadonlyMap<NodeId, number>;
  readonly nodes: NodeOutcomes;
  /**
   * Resolves when slow nodes have answered, and the nodes were told to reset their attempt counters. It never rejects. Wait for it before
   * the page closes; otherwise the attempt stays used up until the next recovery.
   */
  readonly settlement: Promise<SettlementReport>;

  readonly #facts: RecoveryFacts;
  #opened: OpenedRecord | undefined;
  #uses = 0;

  /** @internal */
  constructor(opened: OpenedRecord, findings: Findings) {
    this.#opened = opened;
    this.privateKey = opened.payload.secret.slice();
    this.contentType = opened.payload.contentType;
    this.label = opened.payload.label;
    this.record = summaryOf(opened.header);
    this.#facts = { header: opened.header, sameKey: opened.sameKey, isOwned: (header) => opened.ownerOf(header) !== undefined };
    this.isAccepted = findings.isAccepted;
    this.wasLastAttempt = findings.wasLastAttempt;
    this.leftovers = findings.leftovers;
    this.foreignAttempts = findings.foreignAttempts;
    this.nodes = findings.nodes;
    this.settlement = findings.settlement;
  }

  /** @internal */
  get facts(): RecoveryFacts {
    return this.#facts;
  }

  /** Zeroes the key. A change that is running goes on with its own copy, and zeroes that at its end. */
  dispose(): void {
    zero(this.privateKey);
    if (this.#uses === 0) {
      this.#opened?.dispose();
    }
    this.#opened = undefined;
  }

  /**
   * Waits for the settlement, and runs `change` with the opened record. A {@link dispose} in the meantime zeroes that record only after the
   * change has ended, because the change would otherwise store zeros as the key.
   * @internal
   */
  async use<T>(change: (opened: OpenedRecord) => Promise<T>): Promise<T> {
    const opened = this.#opened;
    if (!opened) {
      throw new TypeError("the result of the recovery is disposed");
    }
    this.#uses++;
    try {
      await this.settlement;
      return await change(opened);
    } finally {
      this.#uses--;
      if (this.#uses === 0 && !this.#opened) {
        opened.dispose();
      }
    }
  }
}
