import { type Header, nodesOf } from "../../cryptography/header.js";
import { Custody } from "../../generated/custodian/v1/custody_pb.js";
import { RecordState, type SecretPayload } from "../../generated/custodian/v1/messages_pb.js";
import { isTokenTrouble } from "../../transport/outcome.js";
import type { AccountView } from "../account/account-view.js";
import { summaryOf } from "../account/description.js";
import { afterChange, rulesOutDeletion } from "../account/destroying.js";
import { type CustodyError, EnrollmentRefusedError, RecordChangedError, TokenRejectedError } from "../errors.js";
import type { EnrollResult } from "../results.js";
import type { TypedSecret } from "../secrets/typed-secret.js";
import type { NodeId } from "../set.js";
import { describeAt } from "./account-query.js";
import { destroy } from "./destruction.js";
import { NewRecord } from "./new-record.js";
import type { OpenedRecord } from "./opened-record.js";
import type { Operation } from "./operation.js";
import { type Deposit, prepare } from "./preparation.js";
import { activate } from "./usual-state.js";

/** The record that a change replaces. */
export interface ReplacedRecord {
  readonly record: OpenedRecord;
  readonly isKept: boolean;
  /** Whether the change keeps both the key and the secret. */
  readonly isRenewal: boolean;
}

/** Stores a new record at the nodes, and activates it only if enough of them have stored it (protocol.md, section 14, "Enrol"). */
export class Enrolment {
  /** The nodes that have answered Prepare, and so can get a Deposit. */
  readonly #nodes: readonly NodeId[];

  /** @param view The user's records, after `usualState` has checked that none of them blocks the enrolment. */
  private constructor(
    private readonly operation: Operation,
    private readonly view: AccountView,
    private readonly record: NewRecord,
    private readonly deposits: ReadonlyMap<NodeId, Deposit>,
    private readonly replaced: ReplacedRecord | undefined,
  ) {
    this.#nodes = view.takers.filter((node) => deposits.has(node));
  }

  static async run(
    operation: Operation,
    view: AccountView,
    payload: SecretPayload,
    secret: TypedSecret,
    replaced?: ReplacedRecord,
  ): Promise<EnrollResult> {
    const record = await NewRecord.make(operation, view.nextGeneration, payload, { former: replaced?.record.header });
    try {
      // A crash during Prepare leaves nothing at the nodes.
      const deposits = await prepare(operation, record, secret, view.takers, operation.needed);
      const enrolment = new Enrolment(operation, view, record, deposits, replaced);
      await enrolment.#reportFormerSecret(replaced ? nodesOf(replaced.record.header) : []);
      await (replaced && operation.settings.onSuccessor?.(replaced.record.header.id, record.header.id));
      await operation.settings.onDepositing?.(record.header.id);
      // A crash here leaves a PENDING record. If t nodes have it, its secret recovers it. Else the next enrolment displaces it.
      const stored = await enrolment.#deposit();
      // A crash before a withdrawal leaves the key in the PENDING record, even if another device has deleted the replaced record.
      await enrolment.#withdrawIfDeleted();
      // From the first Activate on, nothing is rolled back. After a crash, the next recovery with the new secret finishes the change.
      const result = await enrolment.#putIntoEffect(stored);
      await enrolment.#reportFormerSecret(result.stillHoldingOld);
      return result;
    } finally {
      record.dispose();
    }
  }

  /**
   * Stores the new record as PENDING, and returns the nodes that have it. Nodes with another enrolment's PENDING record come last, because
   * the Deposit destroys that record, and its enrolment may be about to activate it.
   */
  async #deposit(): Promise<NodeId[]> {
    const needed = this.operation.needed;
    const occupied = this.#nodes.filter((node) => this.#pendingAt(node));
    const free = this.#nodes.filter((node) => !occupied.includes(node));
    const stored = await this.#depositAt(free);
    if (stored.length + occupied.length < needed) {
      throw await this.#undo(free);
    }
    stored.push(...(await this.#depositAt(occupied)));
    if (stored.length < needed) {
      throw await this.#undoAfterDisplacing();
    }
    return this.#nodes.filter((node) => stored.includes(node));
  }

  /**
   * Withdraws the new record unless a threshold of nodes still have the replaced record. An empty node accepts any Deposit, so the change
   * would otherwise undo a deletion that another device has made meanwhile.
   */
  async #withdrawIfDeleted(): Promise<void> {
    const { operation, replaced } = this;
    if (!replaced) {
      return;
    }
    const { header } = replaced.record;
    const holders = this.view.find(header)?.reports ?? [];
    // The question has an operation of its own, so that the result still says why a node has missed its Deposit.
    const question = operation.in(operation.set.id);
    const answers = await Promise.all(holders.map(({ node }) => describeAt(question, node)));
    const keeping = answers.filter((answer) => answer && rulesOutDeletion(answer, header, this.record.header)).length;
    if (keeping >= header.threshold) {
      return;
    }
    const mayBeKept = keeping + answers.filter((answer) => !answer).length >= header.threshold;
    question.outcomes.forEach((outcome, node) => operation.note(node, outcome));
    const refusal = await this.#undoAfterDisplacing();
    throw mayBeKept ? refusal : new RecordChangedError(operation.outcomes);
  }

  async #depositAt(nodes: readonly NodeId[]): Promise<NodeId[]> {
    return this.operation.run("depositing", nodes, async (node) => {
      const answer = await this.operation.call(node, Custody.method.deposit, {
        ...this.deposits.get(node),
        replacesPending: this.#pendingAt(node)?.recordId,
        ...this.#replacement(node),
      });
      return answer?.state === RecordState.PENDING || answer?.state === RecordState.ACTIVE;
    });
  }

  /**
   * Signs the permission to replace a node's record. It uses the owner key of the replaced record, or of an earlier record if the node
   * missed a change. A node without a record gets the signature too, because nothing else links the new record to the record at former
   * nodes.
   */
  #replacement(node: NodeId): { replacesRecordId?: Uint8Array; replaceSignature?: Uint8Array } {
    const owners = this.replaced?.record.owners ?? [];
    const settled = this.view.liveAt(node).filter(({ state }) => state !== RecordState.PENDING);
    const owner = owners.find(({ key }) => settled.some(({ header }) => key.owns(header))) ?? owners[0];
    return {
      replacesRecordId: owner?.recordId,
      replaceSignature: owner?.key.sign({ purpose: "replace", node, header: this.record.header }),
    };
  }

  /**
   * Rolls back after both rounds of Deposits. A displaced record was PENDING at fewer than t nodes, or its key is given up. If fewer than t
   * nodes were free, the new record stays there to block them. Otherwise the other enrolment could become ACTIVE at those few nodes alone,
   * where nobody could recover or replace it.
   */
  async #undoAfterDisplacing(): Promise<CustodyError> {
    const occupied = this.#nodes.filter((node) => this.#pendingAt(node));
    const staysAtFree = this.#nodes.length - occupied.length < this.operation.set.threshold;
    return this.#undo(staysAtFree ? occupied : this.#nodes);
  }

  /** Rolls the enrolment back: it deletes the new PENDING record, also at nodes whose answer was lost. Returns the error to throw. */
  async #undo(nodes: readonly NodeId[]): Promise<CustodyError> {
    const outcomes = this.operation.outcomes;
    const { header, keys } = this.record;
    const state = RecordState.PENDING;
    await this.operation.run("deleting", nodes, async (node) => {
      const signature = keys.owner.sign({ purpose: "delete", node, header, state });
      return (await this.operation.call(node, Custody.method.delete, { recordId: header.recordId, state, signature })) !== undefined;
    });
    const waits = [...outcomes.values()].flatMap(({ refusal }) => refusal?.retryAfterMs ?? []);
    return [...outcomes.values()].some(isTokenTrouble)
      ? new TokenRejectedError(outcomes)
      : new EnrollmentRefusedError(waits.length > 0 ? Math.max(...waits) : undefined, outcomes);
  }

  async #putIntoEffect(stored: readonly NodeId[]): Promise<EnrollResult> {
    const { operation, view, replaced } = this;
    const { header, keys } = this.record;
    const active = await operation.run("activating", stored, (node) => activate(operation, node, header, keys.owner));
    const displaced = stored.filter((node) =>
      ["RECORD_DESTROYED", "RECORD_NOT_FOUND"].includes(operation.outcomes.get(node)?.refusal?.reason ?? ""),
    );
    if (stored.length - displaced.length < header.threshold) {
      throw new EnrollmentRefusedError(undefined, operation.outcomes);
    }
    const missed = nodesOf(header).filter((node) => !stored.includes(node));
    await operation.settings.onStored?.(header.id, missed);

    const kept = replaced?.isKept ? replaced.record.header : undefined;
    const calls = afterChange(
      view,
      kept,
      active,
      (former) => replaced?.record.ownerOf(former) !== undefined,
      operation.neededActive(header),
    );
    const done = await destroy(operation, calls, ({ call, report }) =>
      call === "retire" ? keys.owner : replaced?.record.ownerOf(report.header),
    );
    const old = view
      .after(done)
      .beside(kept)
      .flatMap(({ reports }) => reports.filter(({ state }) => state !== RecordState.PENDING));
    const unasked = view.silent.filter((node) => replaced?.record.header.participants.some(({ nodeId }) => nodeId === node));
    return {
      record: summaryOf(header),
      isComplete: active.length === header.participants.length && old.length === 0,
      active,
      stillHoldingOld: [...new Set([...old.map(({ node }) => node), ...unasked])].sort(),
      nodes: operation.outcomes,
    };
  }

  async #reportFormerSecret(nodes: readonly NodeId[]): Promise<void> {
    const { operation, replaced } = this;
    if (replaced && !replaced.isKept) {
      await operation.settings.onReplacing?.(replaced.record.header.id, replaced.isRenewal ? [] : nodes);
    }
  }

  #pendingAt(node: NodeId): Header | undefined {
    return this.view.liveAt(node).find(({ state }) => state === RecordState.PENDING)?.header;
  }
}
