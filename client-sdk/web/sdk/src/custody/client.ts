import { zero } from "../base/bytes.js";
import { using } from "../base/disposing.js";
import { isName, isWellFormed } from "../base/text.js";
import { type Header, isStretchingCost, MOST_ATTEMPTS } from "../cryptography/header.js";
import { warmUpCurve } from "../cryptography/oprf.js";
import { ownNameOf } from "../cryptography/set-names.js";
import type { SigningKey } from "../cryptography/signatures.js";
import { Custody } from "../generated/custodian/v1/custody_pb.js";
import { sendPreflights } from "../transport/preflights.js";
import { attemptTimeoutOf } from "../transport/server.js";
import type { AccountView } from "./account/account-view.js";
import { recordsToTry } from "./account/choice.js";
import { MemoryAttemptStore } from "./attempt-store.js";
import { AccountQuery, descriptionOf } from "./flows/account-query.js";
import { Enrolment } from "./flows/enrolment.js";
import { readHistory } from "./flows/history.js";
import { payloadFor, secretFor, withFormerRecords } from "./flows/new-record.js";
import { OpenedRecord } from "./flows/opened-record.js";
import { Operation, type Settings } from "./flows/operation.js";
import { Recovery, stretchEarly } from "./flows/recovery.js";
import { deleteAll, retire } from "./flows/removal.js";
import { signUp, type SignUpSteps } from "./flows/sign-up.js";
import { stateForChange, usualState } from "./flows/usual-state.js";
import type { AccountHistory } from "./history/results.js";
import type { CallOptions, CustodianClientOptions, EnrollOptions, RecoverOptions, RemoveOptions, ReplaceOptions } from "./options.js";
import type { RecoverResult } from "./recover-result.js";
import type { AccountDescription, CheckResult, EnrollResult, RecordId, RemovalResult } from "./results.js";
import { prepareStretching, USUAL_COST } from "./secrets/stretching.js";
import { TypedSecret } from "./secrets/typed-secret.js";
import type { CustodianSet } from "./set.js";

const FRESH_STARTS = [1, 2, 3, 4, 5, 6, 7, 8, 9];

const RECOVERY_CALLS = ["evaluate", "confirm"] as const;
const SIGN_UP_CALLS = ["prepare", "deposit", "activate", ...RECOVERY_CALLS, "getNotices", "setAddresses"] as const;

/** A recovery that has already fetched the user's records from the nodes, and only needs the secret. */
export interface RecoverySession {
  /** The user's records. Show the remaining attempts and the delay before the user types the secret. */
  readonly account: AccountDescription;
  /** Recovers the key. After a wrong secret, you can call it again. */
  recover(secret: string, options?: RecoverOptions): Promise<RecoverResult>;
}

/**
 * Keeps one user's key with a set of custodians, and gets it back on a new device.
 *
 * ```ts
 * const client = new CustodianClient(CustodianSet.parse(setFile), { token: (node) => tokenFor(node) });
 * await client.enroll(key, secret);
 *
 * const recovered = await client.recover(secret);   // on another device
 * use(recovered.privateKey);
 * recovered.dispose();
 * ```
 *
 * A recovery needs the secret and a threshold of nodes. It costs an attempt, which the nodes give back if the secret was right.
 *
 * An enrolment, a change and a deletion need every present node, but see `allowPartial`. They refuse if another record could hold another
 * key, and then change nothing. If a change is interrupted, the former or the new secret recovers the key. A recovery with the new secret
 * finishes the change.
 *
 * Failures of the protocol are a {@link CustodyError}. Wrong arguments are a `TypeError` or a `RangeError`.
 */
export class CustodianClient {
  readonly #settings: Settings;

  constructor(
    readonly custodians: CustodianSet,
    options: CustodianClientOptions,
  ) {
    this.#settings = settingsOf(options, custodians);
  }

  /** Asks what the nodes hold. It costs no attempt. */
  async describe(options: CallOptions = {}): Promise<AccountDescription> {
    return (await this.#describe(options)).account;
  }

  /**
   * Lists what happened to the user's key, from the logs of all nodes. It costs no attempt. Events of the last seconds may be missing.
   * Unlike `custody history`, it does not notice that a node has lost events since the last call.
   */
  async history(options: CallOptions = {}): Promise<AccountHistory> {
    return readHistory(this.begin(options));
  }

  /**
   * Stores a key under a secret, for a user who has no key with these custodians yet.
   * @throws {AlreadyEnrolledError}
   * @throws {SeveralKeysError} The remains of a former record are in the way. Make a fresh start.
   */
  async enroll(key: Uint8Array, secret: string, options: EnrollOptions = {}): Promise<EnrollResult> {
    return this.#withKeyAndSecret(key, secret, options, async (copy, typed) => {
      const payload = payloadFor(copy, options);
      const operation = this.begin(options);
      return Enrolment.run(operation, await usualState(operation), payload, typed);
    });
  }

  /**
   * Gets the key back.
   * @throws {WrongSecretError | LockedError | RecordNotFoundError | TooFewNodesError}
   */
  async recover(secret: string, options: RecoverOptions = {}): Promise<RecoverResult> {
    return this.#recover(secret, options);
  }

  /**
   * Begins a recovery before the user has typed the secret. It also starts the worker for Argon2id, and warms up the curve's code.
   * @throws {RecordNotFoundError | TooFewNodesError}
   */
  async prepareRecovery(options: CallOptions = {}): Promise<RecoverySession> {
    const [{ view, account }] = await Promise.all([this.#describe(options), this.warmUp("recovery")]);
    if (account.absence) {
      throw account.absence;
    }
    return { account, recover: async (secret, later = options) => this.#recover(secret, later, recordsToTry(view)[0]?.header) };
  }

  /** Checks that the secret recovers the key, without returning the key. */
  async check(secret: string, options: RecoverOptions = {}): Promise<CheckResult> {
    return this.#withRecovered(secret, options, async ({ record, settlement }) => ({ record, settlement: await settlement }));
  }

  /** Stores the same key under another secret. */
  async changeSecret(oldSecret: string, newSecret: string, options: ReplaceOptions = {}): Promise<EnrollResult> {
    // Validate the new secret before the recovery, so that a refused new secret costs no attempt.
    if (newSecret !== oldSecret) {
      this.newSecret(newSecret).dispose();
    }
    return this.#withRecovered(oldSecret, options, (recovered) => this.replace(recovered, recovered.privateKey, newSecret, options));
  }

  /**
   * Replaces a recovered record by a new record with this key and this secret. The key may stay the same, and so may even a weak secret.
   * @throws {SeveralKeysError | RecordChangedError | EnrollmentRefusedError | TooFewNodesError}
   */
  async replace(recovered: RecoverResult, key: Uint8Array, secret: string, options: ReplaceOptions = {}): Promise<EnrollResult> {
    return this.with({ allowWeakSecret: true }).#withKeyAndSecret(key, secret, options, (copy, typed) =>
      recovered.use(async (opened) => {
        if (!opened.wasOpenedBy(typed)) {
          this.newSecret(secret).dispose();
        }
        return this.#change(opened, copy, typed, options);
      }),
    );
  }

  /** Makes a new record with the same key and secret, at the present nodes. */
  async renew(recovered: RecoverResult, secret: string, options: RemoveOptions = {}): Promise<EnrollResult> {
    return using(new TypedSecret(secret), (typed) =>
      recovered.use(async (opened) => {
        if (!opened.wasOpenedBy(typed)) {
          throw new RangeError("secret should be the one that recovered the record; replace takes another");
        }
        return this.#change(opened, opened.payload.secret, typed, options, true);
      }),
    );
  }

  /** Destroys leftover records for good, such as one that `keepFormerRecord` kept. Every node must have activated the recovered record. */
  async retire(recovered: RecoverResult, records: readonly RecordId[], options: CallOptions = {}): Promise<RemovalResult> {
    return recovered.use((opened) => retire(this.begin(options), opened, records));
  }

  /**
   * Destroys the user's record at all nodes, for good. If the result is not complete, call this again with the same recovery: the secret
   * alone may no longer open what is left. Recovery sheets stay, and still give the key back, so delete them first.
   * @throws {SeveralKeysError} Also with `giveUp`, if a newer record is active. Pass that record as `giveUp` to {@link renew}, and recover
   * again.
   */
  async delete(recovered: RecoverResult, options: RemoveOptions = {}): Promise<RemovalResult> {
    return recovered.use((opened) => deleteAll(this.begin(options), opened, options.giveUp));
  }

  /**
   * The client for a user who has lost the secret, still has the key, and makes a fresh start. Use only a number that the user has picked:
   * a thief of the login could have enrolled a guess of the secret under another number, and would learn from a try there whether the guess
   * is right.
   * @param number 1 to 9.
   */
  forRestart(number: number): CustodianClient {
    const name = `${ownNameOf(this.custodians.id)}.again-${number}`;
    if (!FRESH_STARTS.includes(number) || !isName(name)) {
      throw new RangeError("number should be 1 to 9, and the set_id at most 55 characters");
    }
    return new CustodianClient(this.custodians.named(name), this.#settings);
  }

  /** What the nodes hold under each number of {@link forRestart}. Numbers under which they certainly hold no key are left out. */
  async describeRestarts({ signal }: CallOptions = {}): Promise<Map<number, AccountDescription>> {
    const all = await Promise.all(
      FRESH_STARTS.map(async (number) => [number, await this.forRestart(number).describe({ signal })] as const),
    );
    return new Map(all.filter(([, { absence }]) => absence?.name !== "RecordNotFoundError"));
  }

  /**
   * Enrols a key, and recovers it as a new device would.
   * @internal
   */
  async enrollAndRecover(key: Uint8Array, secret: string, options: RecoverOptions, steps: SignUpSteps): Promise<RecoverResult> {
    this.#sendPreflights(SIGN_UP_CALLS);
    return signUp(this.begin(options), key, secret, options, steps);
  }

  /**
   * Sends a browser's preflights, starts the worker for Argon2id, and warms up the curve's code.
   * @internal
   */
  async warmUp(purpose: "recovery" | "signUp"): Promise<void> {
    this.#sendPreflights(purpose === "signUp" ? SIGN_UP_CALLS : RECOVERY_CALLS);
    prepareStretching(this.#settings.argon2id);
    await warmUpCurve();
  }

  /**
   * Replaces a record by means of its owner key, without its secret. The caller must make sure that the record holds `key`, because this
   * call cannot check that.
   * @internal
   */
  async replaceAsOwner(
    owner: { header: Header; key: SigningKey },
    key: Uint8Array,
    secret: string,
    options: CallOptions,
  ): Promise<EnrollResult> {
    return this.#withKeyAndSecret(key, secret, options, (copy, typed) =>
      using(new OpenedRecord(owner.header, payloadFor(copy.slice(), {}), owner.key, typed), (opened) =>
        this.#change(opened, copy, typed, options),
      ),
    );
  }

  /**
   * Like {@link describe}, but also uses what a recovery has revealed: the owner keys, and which records hold the same key.
   * @internal
   */
  async describeAfter(recovered: RecoverResult | undefined): Promise<AccountDescription> {
    return (await this.#describe({}, recovered)).account;
  }

  /**
   * A copy of this client whose {@link describe} waits for slow nodes as long as the timeout of one request.
   * @internal
   */
  patient(): CustodianClient {
    const slowNodeGraceMs = Math.max(this.#settings.slowNodeGraceMs, attemptTimeoutOf(this.#settings));
    return this.with({ slowNodeGraceMs });
  }

  /** @internal */
  with(settings: Partial<Settings>): CustodianClient {
    return new CustodianClient(this.custodians, { ...this.#settings, ...settings });
  }

  /** @internal */
  get settings(): Settings {
    return this.#settings;
  }

  /** @internal */
  begin(options: CallOptions): Operation {
    return new Operation(this.custodians, this.#settings, options);
  }

  /**
   * Validates and normalises the secret for a new record. It throws for a weak secret, unless `allowWeakSecret` is set.
   * @internal
   */
  newSecret(secret: string): TypedSecret {
    return secretFor(secret, this.#settings);
  }

  async #describe(options: CallOptions, recovered?: RecoverResult): Promise<{ view: AccountView; account: AccountDescription }> {
    const operation = this.begin(options);
    const view = await new AccountQuery(operation).decided(this.#settings.slowNodeGraceMs);
    return { view, account: await descriptionOf(view, operation, recovered) };
  }

  /** @param expected The record that will probably be tried. To save time, Argon2id runs for it while the nodes are asked again. */
  #recover(secret: string, options: RecoverOptions, expected?: Header): Promise<RecoverResult> {
    return using(new TypedSecret(secret), (typed) => {
      const recovery = new Recovery(this.begin(options), typed, options);
      this.#sendPreflights(RECOVERY_CALLS);
      if (expected) {
        stretchEarly(typed, expected, this.#settings, options);
      }
      return recovery.run();
    });
  }

  #sendPreflights(calls: readonly (keyof typeof Custody.method)[]): void {
    const methods = calls.map((call) => Custody.method[call]);
    this.custodians.participants.forEach(({ address }) => sendPreflights(address, methods, this.#settings));
  }

  async #withRecovered<T>(secret: string, options: RecoverOptions, work: (recovered: RecoverResult) => Promise<T>): Promise<T> {
    return using(await this.recover(secret, options), work);
  }

  async #change(
    former: OpenedRecord,
    key: Uint8Array,
    secret: TypedSecret,
    options: ReplaceOptions,
    isRenewal = false,
  ): Promise<EnrollResult> {
    const payload = payloadFor(key, options, former.payload);
    const operation = this.begin(options);
    const view = await stateForChange(operation, former, options.giveUp);
    return Enrolment.run(operation, view, withFormerRecords(payload, former, view), secret, {
      record: former,
      isKept: options.keepFormerRecord ?? false,
      isRenewal,
    });
  }

  /** Validates the input for a new record, and runs `work` on a copy of the key, so that the caller may zero its own bytes at once. */
  async #withKeyAndSecret<T>(
    key: Uint8Array,
    secret: string,
    options: EnrollOptions,
    work: (key: Uint8Array, secret: TypedSecret) => Promise<T>,
  ): Promise<T> {
    if (!(key instanceof Uint8Array) || key.length === 0) {
      throw new TypeError("key should be a Uint8Array that is not empty");
    }
    if (![options.label, options.contentType].every((text) => isWellFormed(text ?? ""))) {
      throw new TypeError("label and contentType should have no half of a character");
    }
    const typed = this.newSecret(secret);
    const copy = new Uint8Array(key);
    return using(typed, () => work(copy, typed)).finally(() => zero(copy));
  }
}

function settingsOf(options: CustodianClientOptions, { nodes }: CustodianSet): Settings {
  const {
    stretching = USUAL_COST,
    maxAttempts = 10,
    attemptStore = new MemoryAttemptStore(),
    slowNodeGraceMs = 500,
    patienceMs = 5000,
  } = options;
  if (!isStretchingCost(stretching)) {
    throw new RangeError("stretching should have 19456 to 1048576 KiB, 1 to 16 iterations and 1 to 16 lanes");
  }
  if (!Number.isInteger(maxAttempts) || maxAttempts < 1 || maxAttempts > MOST_ATTEMPTS) {
    throw new RangeError(`maxAttempts should be 1 to ${MOST_ATTEMPTS}`);
  }
  if (new Set(nodes.map(({ id }) => options.audience?.(id) ?? id)).size < nodes.length) {
    throw new RangeError("audience should differ from node to node");
  }
  return { ...options, stretching, maxAttempts, attemptStore, slowNodeGraceMs, patienceMs };
}
