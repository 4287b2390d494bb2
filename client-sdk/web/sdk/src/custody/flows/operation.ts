import type { DescMessage, DescMethodUnary, MessageInitShape, MessageShape } from "@bufbuild/protobuf";
import { accountIdOf, type Header, type StretchingCost } from "../../cryptography/header.js";
import { ANSWERED, type NodeOutcome, UNANSWERED } from "../../transport/outcome.js";
import { type Reply, Server } from "../../transport/server.js";
import type { TokenCache } from "../../transport/token-cache.js";
import { checkToken, noToken, type User } from "../../transport/token.js";
import { quorumOf } from "../account/destroying.js";
import type { AttemptStore } from "../attempt-store.js";
import type { CallOptions, CustodianClientOptions } from "../options.js";
import type { CustodyProgress, CustodyStage, NodeOutcomes, RecordId } from "../results.js";
import type { CustodianSet, NodeId } from "../set.js";

/** A client's options, with the defaults that the flows need. */
export interface Settings extends CustodianClientOptions {
  readonly stretching: StretchingCost;
  readonly maxAttempts: number;
  readonly attemptStore: AttemptStore;
  readonly slowNodeGraceMs: number;
  readonly patienceMs: number;
  /** Set if the tokens are signed by a recovery sheet's own key, and come from no login. Such tokens name no user, and are not checked. */
  readonly isBySheet?: true;
  /** Set for an automatic renewal. The client then changes the record only if `renewalOf` says `now`, and every present node stores it. */
  readonly unasked?: { readonly sawDepositFail: boolean };
  /** Called with a new record's header, once the secret has been stretched for it. */
  readonly onStretched?: (header: Header) => void;
  /** Called with a new record's id before its first Deposit. */
  readonly onDepositing?: (record: RecordId) => unknown;
  /** Called before the first Deposit of a record that replaces another. */
  readonly onSuccessor?: (replaced: RecordId, record: RecordId) => unknown;
  /** Called after an enrolment or a change, with the new record and the present nodes that have not stored it. */
  readonly onStored?: (record: RecordId, missed: NodeId[]) => Promise<void>;
  /**
   * Called with the record that a change replaces, and the nodes that may hold it under a former secret: before the Deposits, and again at
   * the end. A renewal names no nodes, because the record's secret stays in use.
   */
  readonly onReplacing?: (record: RecordId, nodes: readonly NodeId[]) => Promise<void>;
  /** If set, it remembers the user of the first token, and all later operations refuse the tokens of any other user. */
  readonly login?: { user?: User };
  readonly tokenCache?: TokenCache;
}

/** Makes the calls of one operation of one user, and notes how each node fared. */
export class Operation {
  readonly #outcomes = new Map<NodeId, NodeOutcome>();
  #user: User | undefined;

  constructor(
    readonly set: CustodianSet,
    readonly settings: Settings,
    private readonly options: CallOptions,
  ) {}

  get signal(): AbortSignal | undefined {
    return this.options.signal;
  }

  get outcomes(): NodeOutcomes {
    return new Map(this.set.nodes.map(({ id }) => [id, this.#outcomes.get(id) ?? UNANSWERED]));
  }

  /** The user that the tokens name. It throws before the first valid token, so it is safe to read once a node has answered. */
  get user(): User {
    if (!this.#user) {
      throw new Error("no token has named the user yet");
    }
    return this.#user;
  }

  get accountId(): Uint8Array {
    return accountIdOf(this.set.id, this.user);
  }

  /** How many nodes must store a new record. */
  get needed(): number {
    return this.settings.unasked ? this.set.participants.length : this.neededActive(this.set);
  }

  /** At how many nodes a record must be ACTIVE before the records that it replaces may be destroyed. */
  neededActive(record: Parameters<typeof quorumOf>[0]): number {
    return this.settings.allowPartial ? quorumOf(record) : record.participants.length;
  }

  /** Asks the app for tokens until one names the user. It calls no node. */
  async identify(): Promise<User | undefined> {
    for (const { id } of this.set.nodes) {
      if (!this.#user) {
        await this.#tokenFor(id);
      }
    }
    return this.#user;
  }

  /** A new operation of the same user under another set_id, such as that of a later enrolment or a recovery sheet. */
  in(setId: string, settings: Partial<Settings> = {}): Operation {
    const other = new Operation(this.set.named(setId), { ...this.settings, ...settings }, this.options);
    other.#user = this.#user;
    return other;
  }

  /** Calls one node, and returns its answer. It never throws: after a failure it returns undefined, and {@link outcomes} says why. */
  async call<I extends DescMessage, O extends DescMessage>(
    node: NodeId,
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
    signal?: AbortSignal,
    onFailure?: (failure: NodeOutcome) => void,
  ): Promise<MessageShape<O> | undefined> {
    this.note(node, UNANSWERED);
    const address = this.set.nodes.find(({ id }) => id === node)?.address;
    const token = address === undefined ? undefined : await this.#tokenFor(node);
    if (address === undefined || token === undefined) {
      return undefined;
    }
    const server = new Server(address, this.settings);
    const send = (token: string): Promise<Reply<MessageShape<O>>> =>
      server.persist(() => server.unary(method, { ...request, setId: this.set.id }, { token, signal }), signal, onFailure);
    let reply = await send(token);
    const { tokenCache, token: ask, isBySheet } = this.settings;
    if ("failure" in reply && !isBySheet && tokenCache?.dropIfRejected(ask, node, token, reply.failure)) {
      const next = await this.#tokenFor(node);
      reply = next && next !== token ? await send(next) : reply;
    }
    this.note(node, "answer" in reply ? ANSWERED : reply.failure);
    return "answer" in reply ? reply.answer : undefined;
  }

  /** Records a node's outcome. The outcome `faulty` is not overwritten by a later one. */
  note(node: NodeId, outcome: NodeOutcome): void {
    if (this.#outcomes.get(node)?.condition !== "faulty") {
      this.#outcomes.set(node, outcome);
    }
  }

  /** Records a node as answered after it refused a call or did not know it. Use it where such a refusal is expected. */
  excuse(node: NodeId): void {
    this.#outcomes.set(node, ANSWERED);
  }

  /** Starts `work` for all these nodes in parallel, and reports their progress as one stage. */
  begin<T>(
    stage: CustodyStage,
    nodes: readonly NodeId[],
    work: (node: NodeId) => Promise<T>,
    more?: Pick<CustodyProgress, "isResend">,
  ): Promise<T>[] {
    let done = 0;
    this.report({ stage, done, total: nodes.length, ...more });
    return nodes.map(async (node) => {
      const result = await work(node);
      this.report({ stage, node, outcome: this.#outcomes.get(node), done: ++done, total: nodes.length, ...more });
      return result;
    });
  }

  /** Runs a stage to its end, and returns the nodes at which it succeeded. */
  async run(stage: CustodyStage, nodes: readonly NodeId[], work: (node: NodeId) => Promise<boolean>): Promise<NodeId[]> {
    const results = nodes.length > 0 ? await Promise.all(this.begin(stage, nodes, work)) : [];
    return nodes.filter((_, index) => results[index]);
  }

  report(progress: CustodyProgress): void {
    try {
      if (progress.total > 0) {
        this.options.progress?.(progress);
      }
    } catch {
      // An exception in the app's progress callback must not interrupt a change.
    }
  }

  async #tokenFor(node: NodeId): Promise<string | undefined> {
    const { token, audience, subjectClaim = "sub", login = {}, tokenCache } = this.settings;
    try {
      if (this.settings.isBySheet) {
        return await token(node);
      }
      const given = await (tokenCache?.get(token, node) ?? token(node));
      const checked = checkToken(given, audience?.(node) ?? node, subjectClaim, this.#user ?? login.user);
      login.user ??= { issuer: checked.issuer, subject: checked.subject };
      this.#user ??= checked;
      return checked.text;
    } catch (cause) {
      this.note(node, noToken(cause));
      return undefined;
    }
  }
}
