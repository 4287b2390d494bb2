import { Arrivals } from "../../base/arrivals.js";
import { equalBytes, randomBytes, sha256, toHex, xor, zero } from "../../base/bytes.js";
import { pause, within } from "../../base/time.js";
import { WORD } from "../../cryptography/curve.js";
import type { Header } from "../../cryptography/header.js";
import { Blinding } from "../../cryptography/oprf.js";
import { RecordKeys } from "../../cryptography/record-keys.js";
import { interpolate, type Share } from "../../cryptography/shamir.js";
import { isSigned, type SigningKey } from "../../cryptography/signatures.js";
import { Custody } from "../../generated/custodian/v1/custody_pb.js";
import type { EvaluateResponse, RecordState } from "../../generated/custodian/v1/messages_pb.js";
import { faulty, mayHaveActed, type NodeOutcome } from "../../transport/outcome.js";
import { resendsOf } from "../account/outage.js";
import type { NodeId } from "../set.js";
import type { Operation } from "./operation.js";

/** The protobuf fields of an Evaluate answer that are reserved for refreshing key shares. This version refuses an answer that has them. */
const REFRESH_FIELDS = [10, 11, 12];

interface Question {
  readonly node: NodeId;
  readonly index: number;
  readonly attemptId: Uint8Array;
  readonly blinding: Blinding;
}

/** The answer of a node that has counted the attempt. `good` has its key share and envelope if the answer passed all checks. */
interface Answer extends Question {
  readonly sequence: bigint;
  readonly good?: Share & { readonly envelope: Uint8Array };
}

/** A threshold of key shares that combine to the record's recovery key, with the keys derived from it. So the secret was right. */
export interface MatchingShares {
  readonly keys: RecordKeys;
  readonly envelope: Uint8Array;
  readonly shares: readonly Share[];
}

/** One try of a secret at one record, at all its participants at once (protocol.md, section 14, "Recover"). */
export class Attempt {
  readonly #calls: Map<NodeId, Promise<Answer | undefined>>;
  readonly #answers: Arrivals<Answer | undefined>;
  /** The last failure of each node that has not answered. */
  readonly #failures = new Map<NodeId, NodeOutcome>();
  #isAnswerLost = false;
  #searched = 0;
  #match: MatchingShares | undefined;

  private constructor(
    private readonly operation: Operation,
    readonly header: Header,
    private readonly questions: readonly Question[],
    private readonly claimKey: SigningKey | undefined,
  ) {
    this.#calls = new Map(questions.map((question) => [question.node, this.#ask(question)]));
    this.#answers = new Arrivals(operation.begin("evaluating", [...this.#calls.keys()], async (node) => this.#calls.get(node)));
  }

  /**
   * Sends the attempt to the nodes. It cannot be aborted, because the client needs the answers to reset the nodes' attempt counters.
   * @param claimKey A recovery sheet's key, which signs each request if the logged-in user opens that sheet.
   */
  static async send(operation: Operation, header: Header, stretched: Uint8Array, claimKey?: SigningKey): Promise<Attempt> {
    const asked = header.participants.filter(({ nodeId }) => operation.set.nodes.some(({ id }) => id === nodeId));
    const questions = await Promise.all(
      asked.map(async ({ nodeId: node, index }) => {
        const blinding = await Blinding.make({ accountId: header.accountId, recordId: header.recordId, node, stretched });
        return { node, index, attemptId: randomBytes(16), blinding };
      }),
    );
    try {
      await operation.settings.attemptStore.add(questions.map(({ blinding }) => toHex(sha256(blinding.blinded))));
    } catch {
      // A failing store must not block the recovery. At worst, this attempt is later reported as another device's.
    }
    return new Attempt(operation, header, questions, claimKey);
  }

  /** How many answers have passed all checks. */
  get goodAnswers(): number {
    return this.#good.length;
  }

  /** Whether any node has answered, and so has counted the attempt against the record's limit. */
  get isCharged(): boolean {
    return this.#answers.results.some((answer) => answer !== undefined);
  }

  /** Whether any node has counted the attempt, or may have counted it while its answer was lost. */
  get mayBeCharged(): boolean {
    return this.isCharged || this.#isAnswerLost;
  }

  /** Whether a failure to match proves the secret wrong. Among 2t - 1 valid answers, t are honest, so a right secret would have matched. */
  get isConclusive(): boolean {
    return this.goodAnswers >= 2 * this.header.threshold - 1;
  }

  /** Waits for the first t key shares that combine to the record's recovery key. Undefined if no t shares do. */
  async match(): Promise<MatchingShares | undefined> {
    await this.#answers.until(() => this.goodAnswers >= this.header.threshold);
    await this.#resendDuringOutage();
    let isOver = false;
    await within(
      this.operation.settings.patienceMs,
      this.#answers.until(() => isOver || this.#search() || this.isConclusive),
    );
    isOver = true;
    return this.#match;
  }

  /**
   * Sends Confirm to each node as soon as it has answered, which resets that node's attempt counter. It notes a node with a false key share
   * as faulty.
   * @param isAllowed Selects the nodes. A Confirm also activates a PENDING record, which the caller may not want.
   * @returns The nodes that confirmed, each with the state of the record there.
   */
  async confirm({ keys, shares }: MatchingShares, isAllowed: (node: NodeId) => boolean): Promise<Map<NodeId, RecordState>> {
    const { operation, header } = this;
    const states = new Map<NodeId, RecordState>();
    await operation.run("confirming", [...this.#calls.keys()].filter(isAllowed), async (node) => {
      const answer = await this.#calls.get(node);
      if (!answer) {
        return false;
      }
      const { attemptId, sequence, good } = answer;
      if (good && !isOnPolynomial(good, shares)) {
        operation.note(node, faulty("its share does not fit those of the others"));
      }
      const signature = keys.confirm.sign({ purpose: "confirm", node, header, attemptId, sequence });
      const confirmed = await operation.call(node, Custody.method.confirm, { recordId: header.recordId, attemptId, sequence, signature });
      if (confirmed) {
        states.set(node, confirmed.state);
      }
      return confirmed !== undefined;
    });
    return states;
  }

  /** Waits for the outstanding answers, and then zeroes all key shares and blinds. */
  async dispose(): Promise<void> {
    await this.#answers.all();
    this.questions.forEach(({ blinding }) => blinding.dispose());
    zero(...this.#good.map(({ value }) => value));
  }

  get #good(): NonNullable<Answer["good"]>[] {
    return this.#answers.results.flatMap((answer) => answer?.good ?? []);
  }

  /** Resends this try, because a new one would cost another attempt. An abort of the operation ends that after the running calls. */
  async #resendDuringOutage(): Promise<void> {
    const { operation, header } = this;
    const end = performance.now() + (operation.settings.outageTimeoutMs ?? 60_000);
    while (this.mayBeCharged && !operation.signal?.aborted) {
      const pauses = resendsOf(this.#failures, header.threshold - this.goodAnswers, end - performance.now());
      if (pauses.size === 0) {
        return;
      }
      for (const question of this.questions.filter(({ node }) => pauses.has(node))) {
        const waiting = pause((pauses.get(question.node) ?? 0) * (1 + Math.random() / 2), operation.signal);
        this.#calls.set(
          question.node,
          waiting.then(() => (operation.signal?.aborted ? undefined : this.#ask(question))),
        );
      }
      this.#answers.add(operation.begin("evaluating", [...pauses.keys()], async (node) => this.#calls.get(node), { isResend: true }));
      await this.#answers.until(() => this.goodAnswers >= header.threshold);
    }
  }

  /** Searches for t key shares that give the recovery key. Each call tries only the combinations that include a newly arrived share. */
  #search(): boolean {
    const good = this.#good;
    for (const newest of good.slice(this.#searched)) {
      for (const others of subsets(good.slice(0, this.#searched++), this.header.threshold - 1)) {
        const shares = [...others, newest];
        const candidate = interpolate(shares, 0);
        const keys = RecordKeys.of(this.header, candidate);
        zero(candidate);
        if (keys) {
          this.#match = { keys, envelope: newest.envelope, shares };
          return true;
        }
      }
    }
    return false;
  }

  async #ask(question: Question): Promise<Answer | undefined> {
    const { node, index, attemptId, blinding } = question;
    const request = {
      recordId: this.header.recordId,
      attemptId,
      blinded: blinding.blinded,
      claimSignature: this.claimKey?.sign({ purpose: "evaluate", node, header: this.header, attemptId, blinded: blinding.blinded }),
    };
    const answer = await this.operation.call(node, Custody.method.evaluate, request, undefined, (failure) => {
      this.#failures.set(node, failure);
      this.#isAnswerLost ||= mayHaveActed(failure);
    });
    if (!answer) {
      return undefined;
    }
    this.#failures.delete(node);
    // The node has counted the attempt. So keep its sequence number for the Confirm, even if the answer is faulty.
    const charged = { ...question, sequence: answer.sequence };
    const fault = faultOf(answer, node, this.header);
    const mask = fault ? undefined : await blinding.mask(answer.evaluated);
    blinding.dispose();
    if (!mask) {
      this.operation.note(node, faulty(fault ?? "its evaluation is no point of the curve"));
      return charged;
    }
    const good = { index, value: xor(answer.maskedShare, mask), envelope: answer.envelope };
    zero(mask);
    return { ...charged, good };
  }
}

/**
 * Says what is wrong with a node's answer, if anything. The key share must have the owner's signature. Otherwise a node could forge a share
 * that works for just one guess of the secret, and learn from the client's success whether that guess is right.
 */
function faultOf(answer: EvaluateResponse, node: NodeId, header: Header): string | undefined {
  const { maskedShare, depositSignature } = answer;
  if (answer.$unknown?.some(({ no }) => REFRESH_FIELDS.includes(no))) {
    return "its answer has a refreshed share, which this version cannot use";
  }
  if (
    maskedShare.length !== WORD ||
    !isSigned({ purpose: "deposit", node, header, maskedShare }, depositSignature, header.ownerPublicKey)
  ) {
    return "its share is not the one that the owner signed";
  }
  return equalBytes(sha256(answer.envelope), header.envelopeDigest) ? undefined : "its envelope is not the header's";
}

function isOnPolynomial(share: Share, shares: readonly Share[]): boolean {
  const expected = interpolate(shares, share.index);
  const isEqual = equalBytes(expected, share.value);
  zero(expected);
  return isEqual;
}

function* subsets<T>(items: readonly T[], size: number): Generator<T[]> {
  if (size === 0) {
    yield [];
    return;
  }
  for (const [at, item] of items.slice(0, Math.max(0, items.length - size + 1)).entries()) {
    for (const rest of subsets(items.slice(at + 1), size - 1)) {
      yield [item, ...rest];
    }
  }
}
