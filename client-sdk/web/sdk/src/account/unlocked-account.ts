import { equalBytes, unshared, zero } from "../base/bytes.js";
import type { RecoverResult } from "../custody/recover-result.js";
import type { RecordSummary } from "../custody/results.js";
import { type RootHolder, rootInFile } from "../keys/roots.js";
import { isBeingReplaced } from "../new-key/replacement-tag.js";
import type { FormerKeyOptions } from "../new-key/options.js";
import type { UserServers } from "../servers/user-servers.js";
import type { SheetsDeletion } from "../sheets/results.js";
import type { ReadAhead } from "../vault/account/read-ahead.js";
import type { VaultClient } from "../vault/client.js";
import type { VaultError } from "../vault/errors.js";
import { type Attention, attentionOf } from "./attention.js";
import { type Context, vaultCode } from "./context.js";
import { deleteEverything } from "./deletion.js";
import { AccountError } from "./errors.js";
import { findingsOf } from "./findings.js";
import { HeldKey, type KeySource, type Opener } from "./held-key.js";
import { destroyAtService, endLoginsLate, renewAtService, replaceKey } from "./new-key.js";
import { AccountNotices } from "./notices.js";
import type { PracticeOptions, ReplaceKeyOptions } from "./options.js";
import { askPractice, type Practice } from "./practice.js";
import { Renewals } from "./renewal.js";
import { canChangeForgottenSecret, changeForgottenSecret, changeSecret, confirm, freshStart, renew } from "./secrets.js";
import { AccountSheets } from "./sheets.js";

interface Opening {
  /**
   * Whether to create the vault if there is none. Only a new user expects that. For anybody else, a missing vault is reported as an error.
   */
  readonly beginsVault?: boolean;
  readonly readAhead?: ReadAhead;
  /**
   * Whether unlocking needs the vault to verify the key. Set for a key from a file, a recovery sheet or a passkey, which may be the wrong
   * key.
   */
  readonly checksKey?: boolean;
  /** The recovery that got the key from the service. The account disposes it. */
  readonly atService?: RecoverResult;
}

/** After these failures of the vault, a key still unlocks the account, so that the user can decide what to do, such as undo a reset. */
const FAILURES_FOR_USER_TO_DECIDE = ["notFound", "replaced", "untrustworthy", "accountGone"];

/**
 * An account that has the user's key in memory. Show {@link attention} after unlocking, and dispose the account to lock it.
 *
 * Make one change of the key at a time. Whoever holds this object can make any change. So if it has been unlocked for a while, first have
 * the user {@link confirm} the secret, or show their passkey or key file again.
 */
export class UnlockedAccount {
  readonly sheets: AccountSheets;
  readonly notices: AccountNotices;
  readonly #held: HeldKey;
  readonly #renewals: Renewals;
  #background: Promise<unknown> = Promise.resolve();
  #settlement: Promise<unknown> | undefined;

  private constructor(held: HeldKey) {
    this.#held = held;
    this.#renewals = new Renewals(held);
    this.sheets = new AccountSheets(held);
    this.notices = new AccountNotices(held);
  }

  /**
   * Unlocks the account with a key that the secret has just recovered from the custodians.
   * @internal
   */
  static async byRecovery(
    context: Context,
    start: number,
    recovered: RecoverResult,
    secret: string,
    opening: Opening,
  ): Promise<UnlockedAccount> {
    const held = new HeldKey(context, start, { key: recovered.privateKey, level: "custodians", isFromHolder: true, mayBeginVault: false });
    const account = new UnlockedAccount(held);
    account.#settlement = recovered.settlement;
    await held.keep(recovered);
    await Promise.all([context.rememberStart(start), account.#tryOpenVault(opening)]);
    // If only a threshold of nodes got the sign-up's record, it can never be in effect at enough nodes for a vault. A renewal repairs that.
    const settled = held.isSigningUp ? await recovered.settlement : undefined;
    if (settled && !settled.isInEffect && settled.missingAt.length > 0) {
      await renew(held, secret)
        .then(() => account.openVault())
        .catch(() => undefined);
    }
    // For a new user, wait until the owner key, which can change a forgotten secret, is stored. They may forget the secret before they ever
    // type it again.
    await (opening.beginsVault ? Promise.all([recovered.settlement, held.ownerKeyStored]) : undefined);
    account.#inBackground(account.#renewals.after(secret, opening.beginsVault));
    return account;
  }

  /**
   * Unlocks the account with a key that needed no secret, such as one from a file, a passkey or the service.
   * @internal
   */
  static async byKey(context: Context, source: KeySource, opening: Opening): Promise<UnlockedAccount> {
    const account = new UnlockedAccount(new HeldKey(context, await context.start(), source));
    if (opening.atService) {
      account.#settlement = opening.atService.settlement;
      account.#inBackground(renewAtService(context, opening.atService));
    }
    await account.#tryOpenVault(opening);
    const error = account.vaultError as Partial<VaultError> | undefined;
    if (opening.checksKey && error && !FAILURES_FOR_USER_TO_DECIDE.includes(error.failure ?? "")) {
      account.dispose();
      const isWrongKey = error.failure === "wrongRoot" || error instanceof AccountError;
      throw isWrongKey ? new AccountError("otherKey") : (error as Error);
    }
    return account;
  }

  /** The user's key. Do not change these bytes. {@link replaceKey} and {@link dispose} zero them, so keep only a copy from `slice()`. */
  get key(): Uint8Array<ArrayBuffer> {
    return unshared(this.#held.key);
  }

  /** Who keeps the key: the service, custodians or the user. */
  get level(): RootHolder {
    return this.#held.level;
  }

  /**
   * The open vault. The account disposes it, and gives another client after {@link replaceKey}.
   * @throws The {@link vaultError}, if there is one.
   */
  get vault(): VaultClient {
    const vault = this.#held.vaultOrThrow;
    if (!vault) {
      throw new TypeError("the account has no vault");
    }
    return vault;
  }

  /** Why the vault is not open. {@link attention} names the next step. */
  get vaultError(): Error | undefined {
    return this.#held.vaultError;
  }

  /** The custodians' record, if the user has typed its secret. */
  get record(): RecordSummary | undefined {
    return this.#held.recovered?.record;
  }

  /** Whether custodians keep this key under a secret, or should. */
  get hasSecret(): boolean {
    return this.#held.hasSecret;
  }

  /**
   * Whether the key came from where it is kept: the custodians, the service, or the file of a user who alone keeps it. False after
   * unlocking with a passkey, a recovery sheet, a spare key file or the app's copy, because those do not prove that the key is still there.
   */
  get isFromHolder(): boolean {
    return this.#held.isFromHolder;
  }

  /** Whether this device's sign-up has not reached the vault yet. {@link openVault} then finishes it. */
  get isSigningUp(): boolean {
    return this.#held.isSigningUp;
  }

  /** Whether {@link believeVault} would create a vault if there is none. */
  get mayBeginVault(): boolean {
    return this.#held.mayBeginVault;
  }

  /**
   * Whether the recovery used the last attempt, and too few custodians have reset their counters. This device may then have the only copy
   * of the key, so do not lock the account before {@link renew} has succeeded.
   */
  get isEndangered(): boolean {
    return this.#held.isEndangered;
  }

  /**
   * Whether a failed call may have stored the key under a new secret, so that the user should keep both secrets. If this is false after a
   * failure, the secret has not changed.
   */
  get mayHaveNewSecret(): boolean {
    return this.#held.context.unfinished !== undefined;
  }

  /** Whether {@link deleteEverything} has got past its checks. If this is false after a failure, the call has deleted nothing. */
  get hasDeletionBegun(): boolean {
    return this.#held.hasDeletionBegun;
  }

  /**
   * The underlying clients, for calls such as `history`. The custodians' client is for the enrolment that the user uses now. Calls on these
   * clients bypass the account's safety checks.
   */
  get servers(): UserServers {
    const { servers } = this.#held.context;
    return { ...servers, custodians: servers.custodians && this.#held.custodians };
  }

  /**
   * Resolves once the nodes were told that the secret was right, which resets their attempt counters. Keep the page open until then. It
   * never rejects.
   */
  get settlement(): Promise<unknown> {
    return Promise.resolve(this.#settlement);
  }

  /**
   * Waits for all steps in the background: resetting the attempt counters, renewing the record, storing the key that can change a forgotten
   * secret, repairing the recovery sheets' access to the vault, and cleaning up the service's records.
   */
  async idle(): Promise<void> {
    await Promise.all([this.#settlement, this.#background, this.#held.ownerKeyStored]);
  }

  /** Lists the warnings for the user, the most urgent first. It asks the servers, waits for slow ones, and costs no attempt. */
  async attention(): Promise<Attention[]> {
    return attentionOf(await this.#withTokenCache(() => findingsOf(this.#held, this.#renewals, this.sheets)));
  }

  /**
   * Says whether to ask the user for their secret, so that they remember it. If so, pass what they type to {@link confirm}, and call this
   * again after a wrong secret. It changes nothing, waits for slow custodians, and costs no attempt.
   */
  async practice(options: PracticeOptions = {}): Promise<Practice> {
    return this.#withTokenCache(() => askPractice(this.#held, options));
  }

  /** Tries to open the vault again after a failure. It needs no new recovery of the key, and finishes this device's own sign-up. */
  async openVault(): Promise<void> {
    return this.#withTokenCache(async () => {
      const createAccount = this.#held.isSigningUp && (await this.#held.mayStillBeginVault());
      return this.#open((client, key, options) => client.open(key, { ...options, createAccount }));
    });
  }

  /**
   * Accepts that the vault is missing, or has older data than this device saw. It creates a missing vault if {@link mayBeginVault}. Call it
   * only if the user expects that, such as after a restore that the operator has confirmed. Then show them `vault.lost`.
   */
  async believeVault(): Promise<void> {
    return this.#withTokenCache(async () => {
      const createAccount = await this.#renewals.runChange(() => this.#held.mayStillBeginVault());
      return this.#open((client, key, options) => client.open(key, { ...options, discardStore: true, createAccount }));
    });
  }

  /** Cancels a reset of the vault that somebody has asked for, or brings back the vault that a reset has set aside. */
  async undoReset(): Promise<void> {
    return this.#withTokenCache(async () => {
      const { context, recovered, vault, isFromHolder } = this.#held;
      if (!vault) {
        const mayDropOtherRoot = recovered ? !isBeingReplaced(recovered) : isFromHolder;
        return this.#open((client, key, options) => client.undoReset(key, options, mayDropOtherRoot));
      }
      // During a key replacement, two keys open the vault, and a freshly recovered key would remove the other one. This key may be
      // hours old, and so the outdated one. Therefore it is not passed as fresh, and both keys stay.
      const reopened = await this.#held.withKey(async (key) => (await vaultCode()).VaultClient.undoReset(key, context.vault));
      reopened.dispose();
      await vault.refresh();
    });
  }

  /**
   * Checks that the user knows the secret. A wrong secret costs an attempt. A renewal that is due follows in the background.
   * @throws {WrongSecretError | RecordChangedError} `RecordChangedError`: the secret opens another key by now.
   */
  async confirm(secret: string): Promise<void> {
    return this.#withTokenCache(async () => {
      await this.#renewals.runChange(() => confirm(this.#held, secret));
      this.#inBackground(this.#renewals.after(secret));
    });
  }

  /** Like {@link confirm}, for a user who keeps their own key file: returns whether `file` contains the account's key. */
  confirmKey(file: Uint8Array): boolean {
    const shown = rootInFile(file);
    const isConfirmed = this.level === "own" && equalBytes(shown, this.key);
    zero(shown);
    this.#held.isFromHolder ||= isConfirmed;
    return isConfirmed;
  }

  /**
   * Changes the secret. After a crash, the former or the new secret unlocks, and unlocking with the new secret finishes the change.
   * @returns Whether the change is known to be finished. If not, the user should keep both secrets until the new one has unlocked.
   * @throws {AccountError} `needsSecret`: the user has not typed the present secret. Call {@link confirm} first. `earlierSecret`: a
   * failed call has stored another new secret. Repeating the call with that secret finishes the change.
   */
  async changeSecret(newSecret: string): Promise<boolean> {
    return this.#change(() => changeSecret(this.#held, newSecret));
  }

  /**
   * Stores the key in a new record at the present custodians, with all attempts unused. If it is interrupted, the same secret still
   * unlocks.
   */
  async renew(secret: string): Promise<void> {
    return this.#change(() => renew(this.#held, secret));
  }

  /**
   * Whether {@link changeForgottenSecret} works now. During an outage it throws, because "no" would send the user to a needless fresh start.
   * @throws {TooFewNodesError | TokenRejectedError | VaultError} It also passes on an error of the `ownerKeyStore`. Try again later.
   */
  async canChangeForgottenSecret(): Promise<boolean> {
    return this.#withTokenCache(() => canChangeForgottenSecret(this.#held));
  }

  /**
   * Sets a new secret without asking for the former secret, which stops working. This also replaces a record that has no attempts left.
   * @throws {AccountError} `needsFreshStart`: neither the vault nor the `ownerKeyStore` has the owner key that can replace this record.
   * `otherKey`: the record is known to hold another key. `earlierSecret`: as for {@link changeSecret}.
   */
  async changeForgottenSecret(newSecret: string): Promise<void> {
    return this.#change(() => changeForgottenSecret(this.#held, newSecret));
  }

  /**
   * Has the custodians keep the same key a second time, under a new secret. The former record and its secret stay.
   * @param number An unused enrolment number from `starts`. Default: the lowest.
   * @returns The new enrolment's number. Tell it to the user, because a new device asks for it.
   * @throws {AccountError} `otherKey`: the key does not open the vault, or the present record is known to hold another key.
   */
  async freshStart(newSecret: string, number?: number): Promise<number> {
    return this.#change(() => freshStart(this.#held, newSecret, number));
  }

  /**
   * Replaces the user's key, after a theft or to change who keeps it. The account then uses the new key. If the call fails, nothing is
   * lost: call it again. An app that has its own keys and no vault must pass `newKey`.
   * @throws {NewKeyError | CustodyError | VaultError}
   */
  async replaceKey(options: ReplaceKeyOptions): Promise<void> {
    return this.#withTokenCache(async () => {
      await this.#renewals.runChange(() => replaceKey(this.#held, options));
      await this.#tryOpenVault({});
    });
  }

  /**
   * Notes on this device that the key is stolen, so that {@link attention} warns until it is replaced. Call it if you use `lockOut` before
   * {@link replaceKey}.
   */
  async noteTheft(): Promise<void> {
    return this.#held.noteTheft();
  }

  /** Whether the user has reported a theft or begun to replace the stolen key, and that key is still valid. */
  async isTheftUnfinished(): Promise<boolean> {
    return this.#held.isTheftUnfinished();
  }

  /**
   * Destroys the key that the custodians still keep after the user has switched to a key file. It needs that key's secret.
   * @returns False if the custodians keep the vault's present key, which is not destroyed.
   */
  async destroyFormerKey(options: Pick<FormerKeyOptions, "ask" | "recovered">): Promise<boolean> {
    return (await vaultCode()).destroyFormerKey({ ...options, ...this.servers, holder: "custodians" });
  }

  /**
   * Deletes the recovery sheets, the vault and the key, for good. At the custodians, the user must have typed the secret. After a failure,
   * call it again on this object: the secret may no longer open what is left. The user's other enrolments (see `starts`) stay.
   * @returns The sheets that the `missing` nodes may still have. Tell the user to destroy those pages.
   * @throws {AccountError | SeveralKeysError} With `needsSecret`, `nodesMissing` and several keys, nothing was deleted.
   */
  async deleteEverything(): Promise<Pick<SheetsDeletion, "left" | "missing">> {
    return this.#change(() => deleteEverything(this.#held));
  }

  /**
   * Locks the account, and zeroes its keys. A running renewal keeps its copies until {@link idle} resolves. The next unlocking repeats any
   * other unfinished background work.
   */
  dispose(): void {
    this.#held.dispose();
  }

  /** Runs one public call with a token cache, so that the app is asked only once for each server's token. */
  async #withTokenCache<T>(work: () => Promise<T>): Promise<T> {
    return this.#held.context.tokens.during(work);
  }

  async #change<T>(change: () => Promise<T>): Promise<T> {
    return this.#withTokenCache(() => this.#renewals.runChange(change));
  }

  /**
   * Opens the vault, if the app has one, and starts the cleanup. It never throws, so that a failing vault does not discard the recovered
   * key.
   */
  async #tryOpenVault({ beginsVault = false, readAhead }: Opening): Promise<void> {
    if (!this.#held.context.servers.vault) {
      this.#startCleanup();
      return beginsVault ? this.#held.context.note({ signUp: undefined }) : undefined;
    }
    this.#held.isSigningUp = beginsVault;
    const createAccount = beginsVault && this.mayBeginVault;
    // Create a vault only once enough nodes have the record ACTIVE. A PENDING record can be recovered, but its enrolment may still delete
    // it.
    const mayCreate = this.#held.recovered?.settlement.then(({ isInEffect }) => isInEffect);
    const opener: Opener = (client, key, options) => client.open(key, { ...options, createAccount, mayCreate, readAhead });
    await this.#open(opener, beginsVault).catch(() => undefined);
  }

  async #open(opener: Opener, isNewRecord = false): Promise<void> {
    await this.#held.openVault(opener, isNewRecord);
    this.#startCleanup();
  }

  /**
   * Starts the cleanup in the background. It destroys a former key at the service, and ends a thief's logins. Once the nodes have reset
   * their attempt counters and the owner key is stored, it also repairs the recovery sheets' permissions to read the vault.
   */
  #startCleanup(): void {
    const held = this.#held;
    this.#inBackground(
      Promise.all([this.settlement, held.ownerKeyStored]).then(() => held.context.servers.custodians && this.sheets.tidyOnce()),
    );
    this.#inBackground(destroyAtService(held));
    this.#inBackground(endLoginsLate(held.context));
  }

  /** Adds a background step that {@link idle} waits for. A failure is ignored, because the next unlocking repeats the step. */
  #inBackground(step: Promise<unknown>): void {
    this.#background = Promise.all([this.#background, this.#held.context.tokens.keepFor(() => step).catch(() => undefined)]);
  }
}
