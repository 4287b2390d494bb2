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
import type { ReplaceKeyOptions } from "./options.js";
import { Renewals } from "./renewal.js";
import { canChangeForgottenSecret, changeForgottenSecret, changeSecret, confirm, freshStart, renew } from "./secrets.js";
import { AccountSheets } from "./sheets.js";

interface Opening {
  /** Whether the user expects a new vault. Otherwise one that is missing may be lost, and they must hear of that. */
  readonly beginsVault?: boolean;
  readonly readAhead?: ReadAhead;
  /** Only the vault can tell that this key is the user's. */
  readonly checksKey?: boolean;
  /** The recovery from the service. The account takes it over. */
  readonly atService?: RecoverResult;
}

/** After these failures, the vault has not refused the key, and the user must decide something. */
const TO_DECIDE = ["notFound", "replaced", "untrustworthy", "accountGone"];

/**
 * An account whose key is back. Show {@link attention} after unlocking, and dispose the account to lock it.
 *
 * Make one change of the key at a time. Whoever holds this object can make any. So if it has been unlocked for a while, first have the
 * user {@link confirm} the secret, or show their passkey or key file again.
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

  /** @internal */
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
    // A record that is only PENDING answers a recovery, and its enrolment can still withdraw it.
    const beginsVault = opening.beginsVault && (await recovered.settlement).isInEffect;
    await Promise.all([context.rememberStart(start), account.#begin({ ...opening, beginsVault })]);
    // A new user may forget their secret before they ever type it again.
    await (opening.beginsVault ? held.ownerKeyStored : undefined);
    account.#later(account.#renewals.after(secret, opening.beginsVault));
    return account;
  }

  /** @internal */
  static async byKey(context: Context, source: KeySource, opening: Opening): Promise<UnlockedAccount> {
    const account = new UnlockedAccount(new HeldKey(context, await context.start(), source));
    if (opening.atService) {
      account.#settlement = opening.atService.settlement;
      account.#later(renewAtService(context, opening.atService));
    }
    await account.#begin(opening);
    const error = account.vaultError as Partial<VaultError> | undefined;
    if (opening.checksKey && error && !TO_DECIDE.includes(error.failure ?? "")) {
      account.dispose();
      throw error.failure === "wrongRoot" || error instanceof AccountError ? new AccountError("otherKey") : (error as Error);
    }
    return account;
  }

  /** The user's key. Do not change these bytes. {@link replaceKey} and {@link dispose} zero them. */
  get key(): Uint8Array<ArrayBuffer> {
    return unshared(this.#held.key);
  }

  /** Who keeps the key. */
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

  /** False after a passkey, a sheet, a spare file and a copy. Those do not show that the level still has the key. */
  get isFromHolder(): boolean {
    return this.#held.isFromHolder;
  }

  /** Whether {@link believeVault} would begin a vault if there is none. */
  get mayBeginVault(): boolean {
    return this.#held.mayBeginVault;
  }

  /** The secret took the last attempt, and the custodians have not given it back. Do not lock the account before {@link renew} works. */
  get isEndangered(): boolean {
    return this.#held.isEndangered;
  }

  /** The lower level, such as for `history`. Its custodians' client has the user's number. It lacks the account's guards. */
  get servers(): UserServers {
    const { servers } = this.#held.context;
    return { ...servers, custodians: servers.custodians && this.#held.custodians };
  }

  /** The nodes give the attempt of the unlocking back in the background. Keep the page until then. It never rejects. */
  get settlement(): Promise<unknown> {
    return Promise.resolve(this.#settlement);
  }

  /** Waits for all steps in the background: the settlement, a renewal, the owner key, the sheets' passes, and the service's records. */
  async idle(): Promise<void> {
    await Promise.all([this.#settlement, this.#background, this.#held.ownerKeyStored]);
  }

  /** All that the user must know, the most urgent entry first. It asks the servers, waits for slow ones, and costs no attempt. */
  async attention(): Promise<Attention[]> {
    return attentionOf(await this.#call(() => findingsOf(this.#held, this.#renewals, this.sheets)));
  }

  /** Tries to open the vault again, with the key that is back. */
  async openVault(): Promise<void> {
    return this.#call(() => this.#open((client, key, options) => client.open(key, options)));
  }

  /**
   * Takes the vault's word for a vault that is gone or shows older data, and begins one if there is none. Call it only if the user expects
   * that, such as after a restore that the operator has confirmed. Then show them the vault's `lost`.
   */
  async believeVault(): Promise<void> {
    return this.#call(async () => {
      const createAccount = await this.#renewals.apart(() => this.#held.mayStillBeginVault());
      return this.#open((client, key, options) => client.open(key, { ...options, discardStore: true, createAccount }));
    });
  }

  /** Ends a reset that somebody has asked for, or brings back the vault that it has set aside. */
  async undoReset(): Promise<void> {
    return this.#call(async () => {
      const { context, recovered, vault, isFromHolder } = this.#held;
      if (!vault) {
        return this.#open((client, key, options) => client.undoReset(key, options, recovered ? !isBeingReplaced(recovered) : isFromHolder));
      }
      // The key may have been back for hours, so it must not decide between two roots.
      (await this.#held.withKey(async (key) => (await vaultCode()).VaultClient.undoReset(key, context.vault))).dispose();
      await vault.refresh();
    });
  }

  /**
   * Has the user show that they know the secret. It costs an attempt if it is wrong. A renewal that is due follows in the background.
   * @throws {WrongSecretError | RecordChangedError} The second: the secret opens another key by now.
   */
  async confirm(secret: string): Promise<void> {
    return this.#call(async () => {
      await this.#renewals.apart(() => confirm(this.#held, secret));
      this.#later(this.#renewals.after(secret));
    });
  }

  /** The same for a user who keeps their own key: whether this content of a file has it. */
  confirmKey(file: Uint8Array): boolean {
    const shown = rootInFile(file);
    const isConfirmed = this.level === "own" && equalBytes(shown, this.key);
    zero(shown);
    this.#held.isFromHolder ||= isConfirmed;
    return isConfirmed;
  }

  /**
   * After a crash, the former secret or the new one unlocks, and the new one finishes the change.
   * @returns Whether the change is known to be finished. If not, the user should keep both secrets until the new one has unlocked.
   * @throws {AccountError} `needsSecret`: the user has not typed the present one. Call {@link confirm} first.
   */
  async changeSecret(newSecret: string): Promise<boolean> {
    return this.#change(() => changeSecret(this.#held, newSecret));
  }

  /** Brings the key to the present custodians, with all attempts. Whenever this breaks off, the same secret unlocks. */
  async renew(secret: string): Promise<void> {
    return this.#change(() => renew(this.#held, secret));
  }

  /** Whether {@link changeForgottenSecret} works now. */
  async canChangeForgottenSecret(): Promise<boolean> {
    return this.#call(() => canChangeForgottenSecret(this.#held));
  }

  /**
   * Gives the key a new secret without the former one, which ends. It also cures a key that has no attempts left.
   * @throws {AccountError} `needsFreshStart`: neither the vault nor the `ownerKeyStore` has the owner key of this record.
   */
  async changeForgottenSecret(newSecret: string): Promise<void> {
    return this.#change(() => changeForgottenSecret(this.#held, newSecret));
  }

  /**
   * Has the custodians keep the same key a second time, under a new secret. The former record and its secret stay.
   * @param number One of the free `starts`. Default the lowest.
   * @returns The number. Tell the user: a new device asks for it.
   */
  async freshStart(newSecret: string, number?: number): Promise<number> {
    return this.#change(() => freshStart(this.#held, newSecret, number));
  }

  /**
   * Gives the user a new key, after a theft or for another level, and goes on with that. If it fails, nothing is lost: call it again.
   * @throws {NewKeyError | CustodyError | VaultError}
   */
  async replaceKey(options: ReplaceKeyOptions): Promise<void> {
    return this.#call(async () => {
      await this.#renewals.apart(() => replaceKey(this.#held, options));
      await this.#begin({});
    });
  }

  /** Keeps the walk on the list of {@link attention} until the key is replaced. Call it if you lock a thief out before the walk. */
  async noteTheft(): Promise<void> {
    return this.#held.noteTheft();
  }

  /** Whether the user has reported a theft or begun its walk, and the stolen key still counts. */
  async isTheftUnfinished(): Promise<boolean> {
    return this.#held.isTheftUnfinished();
  }

  /**
   * Destroys the key that the custodians still keep after a move. It needs that key's secret.
   * @returns False if they keep the vault's present key. That one stays.
   */
  async destroyFormerKey(options: Pick<FormerKeyOptions, "ask" | "recovered">): Promise<boolean> {
    return (await vaultCode()).destroyFormerKey({ ...options, ...this.servers, holder: "custodians" });
  }

  /**
   * Deletes the sheets, the vault and the key, for good. At the custodians, the user must have typed the secret. After a failure, call it
   * again on this object: the secret may no longer open what is left. Keys under other `starts` stay.
   * @returns The sheets that the `missing` nodes may still have. Tell the user to destroy those pages.
   * @throws {AccountError | SeveralKeysError} With `needsSecret`, `nodesMissing` and several keys, nothing was deleted.
   */
  async deleteEverything(): Promise<Pick<SheetsDeletion, "left" | "missing">> {
    return this.#change(() => deleteEverything(this.#held));
  }

  /** Zeroes the keys. A renewal that has begun keeps its copies until {@link idle}. The next unlocking takes the other steps. */
  dispose(): void {
    this.#held.dispose();
  }

  /** One call asks the app once for each token. */
  async #call<T>(work: () => Promise<T>): Promise<T> {
    return this.#held.context.tokens.during(work);
  }

  async #change<T>(change: () => Promise<T>): Promise<T> {
    return this.#call(() => this.#renewals.apart(change));
  }

  /** A vault that does not open must not cost the key, so it throws nothing. */
  async #begin({ beginsVault = false, readAhead }: Opening): Promise<void> {
    if (!this.#held.context.servers.vault) {
      this.#tidy();
      return;
    }
    const createAccount = beginsVault && this.mayBeginVault;
    await this.#open((client, key, options) => client.open(key, { ...options, createAccount, readAhead })).catch(() => undefined);
  }

  async #open(opener: Opener): Promise<void> {
    await this.#held.openVault(opener);
    this.#tidy();
  }

  /** The user does not wait for this, and the nodes give the attempt back first. */
  #tidy(): void {
    const held = this.#held;
    this.#later(this.settlement.then(() => held.context.servers.custodians && this.sheets.tidyOnce()));
    this.#later(destroyAtService(held));
    this.#later(endLoginsLate(held.context));
  }

  /** If a step fails, the next unlocking takes it again. */
  #later(step: Promise<unknown>): void {
    this.#background = Promise.all([this.#background, this.#held.context.tokens.keepFor(() => step).catch(() => undefined)]);
  }
}
