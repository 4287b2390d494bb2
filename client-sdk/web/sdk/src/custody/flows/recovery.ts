import { throwIfAborted } from "../../base/aborting.js";
import { zero } from "../../base/bytes.js";
import { openEnvelope } from "../../cryptography/envelope.js";
import type { Header } from "../../cryptography/header.js";
import type { AccountView, ShownRecord } from "../account/account-view.js";
import { chosenRecord, hasAttemptsToSpare, recordsToTry } from "../account/choice.js";
import { absence, foreignAttempts, leftoversOf, shortage } from "../account/description.js";
import { type CustodyError, DamagedRecordError, LockedError, TooLittleMemoryError, WrongSecretError } from "../errors.js";
import type { CallOptions, RecoverOptions } from "../options.js";
import { RecoverResult } from "../recover-result.js";
import type { SettlementReport } from "../results.js";
import type { TypedSecret } from "../secrets/typed-secret.js";
import { AccountQuery, ownAttempts } from "./account-query.js";
import { Attempt } from "./attempt.js";
import { OpenedRecord } from "./opened-record.js";
import type { Operation, Settings } from "./operation.js";
import { settle } from "./settlement.js";

const MOST_TRIES = 4;

/** How the try at one record ended. */
type Try = { readonly record: ShownRecord } & (
  | { readonly end: "opened"; readonly opened: OpenedRecord; readonly isAccepted: boolean; readonly settlement: Promise<SettlementReport> }
  | { readonly end: "unreadable" }
  | { readonly end: "wrong"; readonly isCertain: boolean }
  | { readonly end: "notTried"; readonly error: CustodyError }
);

/** Starts Argon2id for a record that a recovery will probably try. It ignores a failure, because the recovery then runs Argon2id again. */
export function stretchEarly(secret: TypedSecret, header: Header, { argon2id }: Settings, { signal }: CallOptions): void {
  secret.stretchedFor(header, signal, argon2id).catch(() => undefined);
}

/** Tries a secret at the user's recoverable records, until one gives a key that the app accepts (protocol.md, section 14, "Recover"). */
export class Recovery {
  readonly #query: AccountQuery;
  readonly #tries: Try[] = [];

  constructor(
    private readonly operation: Operation,
    private readonly secret: TypedSecret,
    private readonly options: RecoverOptions,
  ) {
    this.#query = new AccountQuery(operation);
  }

  async run(): Promise<RecoverResult> {
    const view = await this.#query.decided();
    throwIfAborted(this.operation.signal);
    const { record: only } = this.options;
    const records = recordsToTry(view).filter(({ header }) => only === undefined || header.id === only);
    if (records.length === 0) {
      throw absence(view, this.operation.outcomes);
    }
    try {
      await this.#tryAll(view, records.slice(0, MOST_TRIES));
      return await this.#conclude(view);
    } catch (thrown) {
      this.#opened.forEach(({ opened }) => opened.dispose());
      throw thrown;
    }
  }

  get #opened(): Extract<Try, { end: "opened" }>[] {
    return this.#tries.filter((tried) => tried.end === "opened");
  }

  async #tryAll(view: AccountView, records: readonly ShownRecord[]): Promise<void> {
    for (const record of records) {
      if (this.#opened.some(({ isAccepted }) => isAccepted)) {
        return;
      }
      const isKnown = this.#opened.some(({ opened }) => opened.sameKey.includes(record.header.id));
      const isAffordable =
        this.#opened.length === 0 || this.options.tryOlderRecords || hasAttemptsToSpare(record.attempts, record.header.maxAttempts);
      // Once the secret has proved right, skip records that lying nodes could have made up: a try there lets them test a guess of it.
      const isSafe = view.isCredible(record) || this.#tries.every(({ end }) => end === "wrong" || end === "notTried");
      if (!isKnown && isAffordable && isSafe) {
        this.#tries.push(await this.#tryAt(record, view));
      }
    }
  }

  async #tryAt(record: ShownRecord, view: AccountView): Promise<Try> {
    const { operation } = this;
    const { header } = record;
    if (record.free < header.threshold) {
      const { delayMs, isExhausted } = record.attempts;
      const error =
        delayMs > 0 || isExhausted
          ? new LockedError(record.attempts, operation.outcomes)
          : shortage(header.threshold, record.free, operation.outcomes);
      return { record, end: "notTried", error };
    }

    operation.report({ stage: "stretching", done: 0, total: 1 });
    let stretched: Uint8Array;
    try {
      stretched = await this.secret.stretchedFor(header, operation.signal, operation.settings.argon2id);
    } catch (thrown) {
      // Too little memory skips only this record, because the secret may open another. A larger device or a lying node may have set how
      // much memory this record's password hashing needs.
      if (thrown instanceof TooLittleMemoryError) {
        return { record, end: "notTried", error: thrown };
      }
      throw thrown;
    }
    throwIfAborted(operation.signal);
    const attempt = await Attempt.send(operation, header, stretched);
    const match = await attempt.match();
    if (!match) {
      void attempt.dispose();
      return attempt.goodAnswers >= header.threshold
        ? { record, end: "wrong", isCertain: attempt.isConclusive }
        : { record, end: "notTried", error: shortage(header.threshold, attempt.goodAnswers, operation.outcomes, attempt) };
    }

    const payload = await openEnvelope(match.keys.envelopeKey, header, match.envelope);
    if (!payload) {
      await settle(operation, this.#query, attempt, match, undefined);
      return { record, end: "unreadable" };
    }
    const opened = new OpenedRecord(header, payload, match.keys.owner, this.secret);
    try {
      const needsNoChoice = this.options.acceptsOnlyRecord && view.beside(header).length === 0;
      const isAccepted = needsNoChoice || (await this.#accepts(payload.secret));
      const settlement = settle(operation, this.#query, attempt, match, isAccepted ? opened.sameKey : undefined);
      return { record, end: "opened", opened, isAccepted, settlement };
    } catch (thrown) {
      // The app's `accept` has thrown, but the secret was right. So the nodes must still reset their attempt counters.
      opened.dispose();
      await settle(operation, this.#query, attempt, match, undefined);
      throw thrown;
    }
  }

  /** Asks the app's `accept` about a copy of the key. If the app zeroed the original, a later change would store zeros as the key. */
  async #accepts(key: Uint8Array): Promise<boolean> {
    const copy = new Uint8Array(key);
    try {
      return (await this.options.accept?.(copy)) ?? true;
    } finally {
      // If the app has transferred the copy to a worker, its length is 0 here, and it cannot be zeroed.
      if (copy.length > 0) {
        zero(copy);
      }
    }
  }

  async #conclude(view: AccountView): Promise<RecoverResult> {
    const best = this.#opened.find(({ isAccepted }) => isAccepted) ?? this.#opened[0];
    if (!best) {
      throw await this.#failure(view);
    }
    this.#opened.filter((other) => other !== best).forEach(({ opened }) => opened.dispose());
    const { opened, isAccepted } = best;
    const others = view.beside(opened.header).filter((record) => record.couldBeHeld && !opened.sameKey.includes(record.header.id));
    return new RecoverResult(opened, {
      isAccepted,
      wasLastAttempt: best.record.attempts.attemptsLeft + best.record.attempts.attemptsLater === 1,
      leftovers: leftoversOf(others, opened.header),
      foreignAttempts: foreignAttempts(view, await ownAttempts(this.operation)),
      nodes: this.operation.outcomes,
      settlement: Promise.all(this.#opened.map(({ settlement }) => settlement)).then(() => best.settlement),
    });
  }

  /**
   * The error for a recovery that opened no record. It calls the secret wrong only if it was tried at every record that may be the present
   * one and has attempts left.
   */
  async #failure(view: AccountView): Promise<CustodyError> {
    const nodes = this.operation.outcomes;
    if (this.#tries.some(({ end }) => end === "unreadable")) {
      return new DamagedRecordError(nodes);
    }
    const wrong = this.#tries.filter((tried) => tried.end === "wrong");
    const inEffect = chosenRecord(view)?.header.generation ?? 0n;
    const untried = this.#tries.filter((tried) => tried.end === "notTried");
    const relevant = untried.filter(
      ({ record }) => wrong.length === 0 || (view.isCredible(record) && record.header.generation >= inEffect),
    );
    const mayOpenLater = relevant.find(({ record }) => !record.attempts.isExhausted);
    const shown = wrong.find(({ record }) => record.header.generation === inEffect) ?? wrong[0];
    if (mayOpenLater || !shown) {
      return (mayOpenLater ?? relevant[0])?.error ?? absence(view, nodes);
    }

    // Ask the nodes again, because only a new description has the delay that this wrong attempt has caused.
    const now = (await new AccountQuery(this.operation).decided()).find(shown.record.header);
    const attempts = now?.isHeld ? now.attempts : afterMiss(shown.record.attempts);
    const isCertain = !view.couldHideRecord && wrong.every((tried) => tried.isCertain);
    const mayBeLocked = untried.length > 0;
    return new WrongSecretError(attempts, isCertain, mayBeLocked, nodes);
  }
}

/** Estimates a record's attempts after a wrong secret, for when the nodes no longer answer. */
function afterMiss(before: ShownRecord["attempts"]): ShownRecord["attempts"] {
  return before.attemptsLeft === 1 && before.attemptsLater > 0
    ? { ...before, attemptsLater: before.attemptsLater - 1, delayMs: 24 * 3600 * 1000 }
    : { ...before, attemptsLeft: before.attemptsLeft - 1 };
}
