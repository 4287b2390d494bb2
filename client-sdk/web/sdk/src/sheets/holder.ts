import { throwIfAborted } from "../base/aborting.js";
import { Arrivals } from "../base/arrivals.js";
import { equalBytes } from "../base/bytes.js";
import { pause, within } from "../base/time.js";
import { openEnvelope, zeroPayload } from "../cryptography/envelope.js";
import { accountIdOf, CHEAPEST, MOST_ATTEMPTS } from "../cryptography/header.js";
import { sheetNameOf } from "../cryptography/set-names.js";
import { shortage } from "../custody/account/description.js";
import { MemoryAttemptStore } from "../custody/attempt-store.js";
import type { CustodianClient } from "../custody/client.js";
import { Attempt } from "../custody/flows/attempt.js";
import { readLog } from "../custody/flows/history.js";
import { Operation, type Settings } from "../custody/flows/operation.js";
import type { CallOptions } from "../custody/options.js";
import type { CustodianSet, NodeId } from "../custody/set.js";
import { Custody } from "../generated/custodian/v1/custody_pb.js";
import type { SecretPayload } from "../generated/custodian/v1/messages_pb.js";
import { KeyTokens } from "../keys/key-tokens.js";
import { OpenedSheet } from "../keys/opened-sheet.js";
import { faulty, type NodeOutcome } from "../transport/outcome.js";
import type { SheetCode } from "./code.js";
import { SheetError } from "./errors.js";
import { absenceOf, heldSheet, opensByLogin, standingOf, toClaim, wouldAnswer } from "./holder-view.js";
import { CodeKeys } from "./keys.js";
import { dateOf, type NodeSheets, readHeld, readStatus, type SheetHeader, type SheetReport, termsOf } from "./node-sheets.js";
import type { SheetHolderOptions } from "./options.js";
import type { HeldSheet } from "./results.js";
import { type Answers, inState, marginOf, type ShownSheet, shownIn } from "./shown-sheets.js";
import { claimIdOf, openingIdsOf, type OpeningWay, whoOpened } from "./uses.js";

const CHECKPOINT_PAUSE_MS = 500;
const UNKNOWN_NODE: NodeOutcome = { condition: "outdatedSet", explanation: "the set lacks this node; the set may be out of date" };

/** What one Describe at all nodes has found. */
interface Found {
  readonly operation: Operation;
  readonly sheet: ShownSheet;
  /** An operation of the user who is logged in, if the sheet is theirs. */
  readonly own: Operation | undefined;
}

/**
 * Somebody who has the code of a recovery sheet. They need no account and no login, and the device keeps nothing.
 *
 * ```ts
 * const holder = new SheetHolder(CustodianSet.parse(setFile), SheetCode.parse(typed));
 * const { until } = await holder.claim();   // the nodes tell the owner
 * const opened = await holder.open();       // after `until`, with the same code on any device
 * ```
 *
 * Each method throws a {@link SheetError} with `unknown`, `deleted` or `wornOut`, or a `TooFewNodesError`. Without a login, a
 * `TokenRejectedError` means that the device's clock is wrong: see `clockAheadMs` in its nodes' refusals.
 */
export class SheetHolder {
  readonly #set: CustodianSet;
  readonly #keys: CodeKeys;
  readonly #settings: Settings;
  readonly #login: CustodianClient | undefined;
  readonly #claimIds: string[] = [];
  #running = 0;
  #isDisposed = false;

  /** @param code The holder keeps its own keys, so the caller may dispose it. */
  constructor(set: CustodianSet, code: SheetCode, options: SheetHolderOptions = {}) {
    const { login, patienceMs = 5000, attemptTimeoutMs, maxRetries, retryDelayMs, fetch, argon2id = login?.settings.argon2id } = options;
    this.#set = set.named(sheetNameOf(set.id, code.number));
    this.#keys = new CodeKeys(code, set.id);
    this.#login = login;
    const tokens = new KeyTokens(this.#keys.claim);
    this.#settings = {
      ...{ attemptTimeoutMs, maxRetries, retryDelayMs, fetch, patienceMs, isBySheet: true, token: (node) => tokens.tokenFor(node) },
      ...{ stretching: CHEAPEST, maxAttempts: MOST_ATTEMPTS, attemptStore: new MemoryAttemptStore(), slowNodeGraceMs: 0, argon2id },
    };
  }

  /** Shows whether the sheet works, and when it opens. It starts nothing, and tells nobody. */
  async check(options: CallOptions = {}): Promise<HeldSheet> {
    return this.#using(async () => heldOf(await this.#find(options)));
  }

  /**
   * Starts the wait. Each node tells the owner, so call this only when the person asks for it. Another claim changes nothing at a node that
   * has the first.
   * @throws {SheetError} Also with `stopped`.
   */
  async claim(options: CallOptions = {}): Promise<HeldSheet> {
    return this.#using(async () => {
      const found = await this.#find(options);
      const { sheet } = found;
      const nodes = toClaim(sheet);
      const reports = await Promise.all(
        sheet.reports.map(async (report) => (nodes.includes(report.node) ? { ...report, ...(await claimAt(report.node, found)) } : report)),
      );
      throwIfAborted(options.signal);
      const after = { ...found, sheet: { ...sheet, reports } };
      const started = inState(after.sheet, "waiting").filter(({ node }) => nodes.includes(node));
      this.#claimIds.push(...started.map(claimIdOf));
      const held = heldOf(after);
      if (held.state === "stopped" || held.state === "idle") {
        const claimed = inState(after.sheet, "waiting", "open").length;
        throw held.state === "stopped" ? new SheetError("stopped", held.nodes) : shortage(sheet.header.threshold, claimed, held.nodes);
      }
      return held;
    });
  }

  /**
   * Gets the key. The nodes tell the owner. It can be repeated while the sheet is open.
   * @throws {SheetError} Also with `notClaimed`, `waiting`, `stopped` or `damaged`.
   */
  async open(options: CallOptions = {}): Promise<OpenedSheet> {
    return this.#using(async () => {
      const found = await this.#find(options, (sheet) => standingOf(sheet).state === "open");
      const { header, number } = found.sheet;
      const held = heldOf(found);
      if (!held.canOpen) {
        throw refusalOf(found, held);
      }
      const payload = await this.#evaluate(loginFor(found) ?? found.operation, header);
      const { secret, issuer, subject } = payload;
      const key = secret.slice();
      zeroPayload(payload);
      return new OpenedSheet({ key, number, issuer, subject, isOwn: held.isOwn }, this.#keys.passFor(key));
    });
  }

  /** The `claimIds` of the owner's list for the waits that this holder has started. */
  get claimIds(): readonly string[] {
    return [...this.#claimIds];
  }

  /**
   * The `openingIds` and `loginOpeningIds` of the owner's list, for the nodes whose logs show that only this holder has opened the sheet in
   * that way. It is empty without the owner's login. It waits up to `patienceMs` for the logs.
   */
  async openingIds(options: CallOptions = {}): Promise<string[]> {
    return this.#using(async () => {
      const digests = new Set(await this.#settings.attemptStore.all());
      if (digests.size === 0) {
        return [];
      }
      const { sheet, own } = await this.#find(options);
      const ids: string[] = [];
      let isOver = false;
      const ask = async (report: SheetReport, way: OpeningWay): Promise<void> => {
        const shown = openingIdsOf([report], way);
        while (own && shown.length > 0 && !isOver) {
          const log = await readLog(own, report.node);
          const who = log && whoOpened(report, log, digests, way);
          if (who === "holder") {
            ids.push(...shown);
          }
          if (who !== "unlogged") {
            return;
          }
          await pause(CHECKPOINT_PAUSE_MS);
        }
      };
      const asking = sheet.reports.flatMap((report) => [ask(report, "token"), ask(report, "login")]);
      await within(this.#settings.patienceMs, Promise.allSettled(asking));
      isOver = true;
      throwIfAborted(options.signal);
      return [...ids];
    });
  }

  /** Zeroes the keys, once the running calls have ended. */
  dispose(): void {
    this.#isDisposed = true;
    this.#zeroIfDone();
  }

  async #using<T>(work: () => Promise<T>): Promise<T> {
    if (this.#isDisposed) {
      throw new TypeError("the sheet's holder is disposed");
    }
    this.#running++;
    try {
      return await work();
    } finally {
      this.#running--;
      this.#zeroIfDone();
    }
  }

  #zeroIfDone(): void {
    if (this.#isDisposed && this.#running === 0) {
      this.#keys.dispose();
    }
  }

  /** Once a threshold shows the sheet, slow nodes get only some more time. */
  async #find({ progress, signal }: CallOptions, isEnough: (sheet: ShownSheet) => boolean = () => false): Promise<Found> {
    const operation = new Operation(this.#set, this.#settings, { progress, signal });
    const ids = this.#set.nodes.map(({ id }) => id);
    const arrivals = new Arrivals(operation.begin("describing", ids, (node) => this.#describe(operation, node)));
    const answers = (): Answers => ({ set: this.#set, nodes: arrivals.results.filter((answer) => answer !== undefined) });
    const isFound = (test: (sheet: ShownSheet) => boolean): boolean => [heldSheet(answers())].some((sheet) => sheet && test(sheet));
    await arrivals.until(() => isFound(() => true));
    await within(
      this.#settings.patienceMs,
      arrivals.until(() => isFound(isEnough)),
    );
    throwIfAborted(signal);

    const sheet = heldSheet(answers());
    if (!sheet) {
      const absence = absenceOf(answers());
      const showing = answers().nodes.filter(({ accounts }) => accounts.some(({ live }) => live)).length;
      const needed = Math.max(this.#set.minThreshold, showing + 1);
      const strangers = shownIn(answers()).flatMap(({ unknown }) => unknown.map((node) => [node, UNKNOWN_NODE] as const));
      const outcomes = new Map([...operation.outcomes, ...strangers]);
      throw absence === "tooFewNodes" ? shortage(needed, showing, outcomes) : new SheetError(absence, outcomes);
    }
    // A sheet has no attempts, so the app's store of them stays as it is. The holder's own store tells its openings from a thief's.
    const login = this.#login?.begin({ progress, signal }).in(this.#set.id, { attemptStore: this.#settings.attemptStore });
    const isOwn = login && (await login.identify()) && equalBytes(login.accountId, sheet.header.accountId);
    return { operation, sheet, own: isOwn ? login : undefined };
  }

  async #describe(operation: Operation, node: NodeId): Promise<NodeSheets | undefined> {
    const answer = await operation.call(node, Custody.method.describe, {}, operation.signal);
    const refusal = operation.outcomes.get(node)?.refusal;
    // A node names a time or the audience only to a key that it knows. Any other refusal means that it has no such sheet.
    if (refusal?.reason === "TOKEN_REJECTED" && refusal.clockAheadMs === undefined && refusal.field !== "aud") {
      operation.excuse(node);
      return { node, accounts: [] };
    }
    const read = answer && readHeld(answer, node, this.#set, this.#keys.claim.publicKey);
    if (read && "condition" in read) {
      operation.note(node, read);
      return undefined;
    }
    return read;
  }

  /** Steps 2 to 4 of a recovery. The payload is for the caller to zero. */
  async #evaluate(operation: Operation, header: SheetHeader): Promise<SecretPayload> {
    operation.report({ stage: "stretching", done: 0, total: 1 });
    // The holder keeps the stretched secret for further tries, so no signal may end this.
    const stretched = await this.#keys.secret.stretchedFor(header, undefined, this.#settings.argon2id);
    throwIfAborted(operation.signal);
    const attempt = await Attempt.send(operation, header, stretched, operation.settings.isBySheet ? undefined : this.#keys.claim);
    const match = await attempt.match();
    void attempt.dispose();
    if (!match && attempt.goodAnswers < header.threshold) {
      throw endOf(header, operation) ?? shortage(header.threshold, attempt.goodAnswers, operation.outcomes);
    }
    if (!match && !attempt.isConclusive) {
      // The header has this code's claim key, so the secret is right and a node lies. More nodes can outvote it.
      throw shortage(attempt.goodAnswers + 1, attempt.goodAnswers, operation.outcomes);
    }
    const payload = match && (await openEnvelope(match.keys.envelopeKey, header, match.envelope));
    match?.keys.dispose();
    if (payload && equalBytes(accountIdOf(header.setId, payload), header.accountId)) {
      return payload;
    }
    if (payload) {
      zeroPayload(payload);
    }
    throw new SheetError("damaged", operation.outcomes);
  }
}

/** The state after the Claim. Undefined if the node has not taken it. */
async function claimAt(node: NodeId, { operation, sheet }: Found): Promise<Partial<ReturnType<typeof readStatus>>> {
  const answer = await operation.call(node, Custody.method.claim, { recordId: sheet.header.recordId }, operation.signal);
  const status = readStatus(answer);
  if (status?.state === "waiting" || status?.state === "open") {
    return status;
  }
  if (answer) {
    operation.note(node, faulty("it took the claim, and shows no wait"));
  }
  return operation.outcomes.get(node)?.refusal?.reason === "WRONG_STATE" ? { state: "stopped" } : undefined;
}

/** The owner may have stopped or deleted the sheet between Describe and Evaluate. */
function endOf({ participants, threshold }: SheetHeader, { outcomes, set }: Operation): SheetError | undefined {
  const reachable = participants.filter(({ nodeId }) => set.standingOf(nodeId) !== "gone");
  const isEndedBy = (reason: string): boolean =>
    reachable.filter(({ nodeId }) => outcomes.get(nodeId)?.refusal?.reason !== reason).length < threshold;
  const problem = isEndedBy("RECORD_DESTROYED") ? "deleted" : isEndedBy("WRONG_STATE") ? "stopped" : undefined;
  return problem && new SheetError(problem, outcomes);
}

function loginFor({ own, sheet }: Found): Operation | undefined {
  return opensByLogin(sheet, own !== undefined) ? own : undefined;
}

function heldOf({ operation, sheet, own }: Found): HeldSheet {
  const { state, untilMs } = standingOf(sheet);
  return {
    number: sheet.number,
    state,
    ...termsOf(sheet.header),
    until: dateOf(untilMs),
    isOwn: own !== undefined,
    canOpen: wouldAnswer(sheet, own !== undefined).length >= sheet.header.threshold,
    unclaimed: toClaim(sheet),
    silent: [...sheet.silent, ...sheet.unknown].sort(),
    margin: marginOf(sheet),
    nodes: operation.outcomes,
  };
}

function refusalOf(found: Found, { state, until, nodes }: HeldSheet): Error {
  if (state !== "stopped" && loginFor(found)) {
    return shortage(found.sheet.header.threshold, wouldAnswer(found.sheet, true).length, nodes);
  }
  return new SheetError(state === "stopped" || state === "waiting" ? state : "notClaimed", nodes, { until });
}
