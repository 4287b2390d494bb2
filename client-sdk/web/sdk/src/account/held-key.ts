import { equalBytes, zero } from "../base/bytes.js";
import type { CustodianClient } from "../custody/client.js";
import { RecordNotFoundError } from "../custody/errors.js";
import type { RecoverResult } from "../custody/recover-result.js";
import type { SettlementReport } from "../custody/results.js";
import { madeFor, type RootHolder } from "../keys/roots.js";
import { isWalkUnfinished, mayBeginVault } from "../new-key/replacement-tag.js";
import { fingerprintOf } from "../new-key/sealed-owner-key.js";
import type { VaultClient } from "../vault/client.js";
import { SHORTEST_ROOT } from "../vault/formats/root.js";
import type { VaultOptions } from "../vault/options.js";
import { saveForApp } from "./app-owner-keys.js";
import { type Context, vaultCode } from "./context.js";
import { AccountError } from "./errors.js";
import { requireKnownState } from "./state.js";

/**
 * The key that unlocks an account, who keeps it, and how this device got it.
 * @internal
 */
export interface KeySource {
  /** The user's key. `HeldKey` copies it, so the caller still zeroes these bytes. */
  readonly key: Uint8Array;
  readonly level: RootHolder;
  readonly isFromHolder: boolean;
  readonly mayBeginVault: boolean;
}

/**
 * A function that opens the vault with the user's key.
 * @internal
 */
export type Opener = (client: typeof VaultClient, key: Uint8Array, options: VaultOptions) => Promise<VaultClient>;

/**
 * The state of an unlocked account: the user's key, where it came from, and the vault that it opens.
 * @internal
 */
export class HeldKey {
  level: RootHolder;
  isFromHolder: boolean;
  mayBeginVault: boolean;
  /** The last recovery from the custodians, if the user has typed the secret. */
  recovered: RecoverResult | undefined;
  /**
   * The report of the recovery that preceded an automatic renewal. The user is still shown the faulty nodes and the attempts from other
   * devices that it found.
   */
  beforeRenewal: SettlementReport | undefined;
  /**
   * Whether the last recovery used the record's last attempt, and too few custodians have reset their counters. This device may then have
   * the only copy of the key.
   */
  isEndangered = false;
  /** A deletion has passed its checks, so the recovery sheets and the vault may be gone. */
  hasDeletionBegun = false;
  /** The custodians have been asked to delete the key. */
  isBeingDeleted = false;
  /** This device has begun the user's sign-up, and has not yet seen their vault. */
  isSigningUp = false;
  vault: VaultClient | undefined;
  /** Why the vault is not open. */
  vaultError: Error | undefined;
  /**
   * Resolves when storing the owner key, which can change a forgotten secret, has ended. It never rejects: after a failure, the next
   * recovery tries again.
   */
  ownerKeyStored: Promise<unknown> = Promise.resolve();
  #key: Uint8Array | undefined;

  constructor(
    readonly context: Context,
    /** Which of the user's enrolments at the custodians has this key: 0 for the first, and 1 to 9 for a later one under a new secret. */
    public start: number,
    source: KeySource,
  ) {
    this.level = source.level;
    this.isFromHolder = source.isFromHolder;
    this.mayBeginVault = source.mayBeginVault;
    this.#key = source.key.slice();
  }

  /** The user's key. It throws after {@link dispose}, because a step that is still running could otherwise store zeros as the key. */
  get key(): Uint8Array {
    if (!this.#key) {
      throw new TypeError("the account is disposed");
    }
    return this.#key;
  }

  get isDisposed(): boolean {
    return !this.#key;
  }

  /** The custodians' client for this key. Its `describe` waits for slow nodes, so that they are not reported as down. */
  get custodians(): CustodianClient {
    return this.context.custodians(this.start).patient();
  }

  /**
   * Whether custodians keep the key under a secret, or should: it is also true for a key that was made for them, and that they have lost.
   */
  get hasSecret(): boolean {
    return this.context.servers.custodians !== undefined && (this.level === "custodians" || madeFor(this.key) === "custodians");
  }

  get recoveredOrThrow(): RecoverResult {
    if (!this.recovered) {
      throw new AccountError(this.hasSecret ? "needsSecret" : "noSecret");
    }
    return this.recovered;
  }

  /** The open vault, or undefined if the app has no vault. If opening has failed, it throws that error. */
  get vaultOrThrow(): VaultClient | undefined {
    if (this.vaultError) {
      throw this.vaultError;
    }
    return this.vault;
  }

  /** Runs `work` with a copy of the key, which stays intact if the account is disposed meanwhile. It zeroes the copy afterwards. */
  async withKey<T>(work: (key: Uint8Array) => Promise<T>): Promise<T> {
    const copy = this.key.slice();
    return work(copy).finally(() => zero(copy));
  }

  /**
   * Adopts a new recovery of the same key, and disposes it later. If the recovery used the last attempt, this waits to see whether the
   * nodes reset their counters.
   */
  async keep(recovered: RecoverResult): Promise<void> {
    this.recovered?.dispose();
    this.recovered = recovered;
    if (this.context.unfinished?.records.includes(recovered.record.id)) {
      this.context.unfinished = undefined;
    }
    this.level = "custodians";
    this.isFromHolder = true;
    this.mayBeginVault = mayBeginVault(recovered);
    this.#storeOwnerKey();
    this.isEndangered = recovered.wasLastAttempt && (await recovered.settlement).confirmed.length < recovered.record.threshold;
    if (!this.#key) {
      recovered.dispose();
    }
  }

  /**
   * Without a vault, gives the app a record's owner key, which can change a forgotten secret. It never rejects.
   * @param isAlone The caller has destroyed all other records since the recovery.
   */
  async giveOwnerKeyToApp(recovered: RecoverResult, isAlone = false): Promise<void> {
    if (this.context.servers.vault) {
      return;
    }
    this.ownerKeyStored = saveForApp(this.context, recovered, isAlone, this.ownerKeyStored).catch(() => undefined);
    await this.ownerKeyStored;
  }

  /** Switches to the new key after a key replacement, and zeroes it later. The caller must then open the vault again. */
  replaceBy(key: Uint8Array, level: RootHolder): void {
    const { isDisposed } = this;
    zero(this.#key);
    this.recovered?.dispose();
    this.recovered = undefined;
    this.beforeRenewal = undefined;
    this.isEndangered = false;
    this.#key = key;
    this.level = level;
    this.isFromHolder = true;
    this.mayBeginVault = false;
    if (isDisposed) {
      this.dispose();
    }
  }

  /**
   * Opens the vault with the key. After a failure, the account stays unlocked, and {@link vaultError} has the thrown error.
   * @param isNewRecord The key was enrolled just now, so the vault cannot have its owner key yet.
   */
  async openVault(opener: Opener, isNewRecord = false): Promise<void> {
    try {
      this.context.options.onOpeningVault?.();
      const vault = await this.withKey(async (key) => {
        if (key.length < SHORTEST_ROOT) {
          throw new AccountError("shortKey");
        }
        // `platform` tells businesses that the service keeps the key. It is set only for a key whose first line does not name the service.
        // The vault's client recognises that line itself, and so stays correct after the user leaves the service.
        const holder = this.level === "service" && madeFor(key) !== "service" ? "platform" : "user";
        return opener((await vaultCode()).VaultClient, key, { ...this.context.vault, holder, createAccount: false });
      });
      this.vault?.dispose();
      this.vault = vault;
      this.vaultError = undefined;
      this.isSigningUp = false;
    } catch (thrown) {
      this.vault?.dispose();
      this.vault = undefined;
      this.vaultError = thrown as Error;
      throw thrown;
    }
    if (!this.#key) {
      this.dispose();
      return;
    }
    this.#storeOwnerKey(isNewRecord);
    // The device notes who keeps the key, except during an unfinished key replacement, which may still be undone.
    await this.context.note({ signUp: undefined, ...(this.vault.hasFormerKeys ? {} : { level: this.level }) });
  }

  /**
   * Asks the custodians or the service, whichever keeps the key, whether a new vault may still be created under the key, which another
   * device may have deleted since the unlocking. False if they do not answer.
   */
  async mayStillBeginVault(): Promise<boolean> {
    if (!this.mayBeginVault || this.level === "own") {
      return this.mayBeginVault;
    }
    try {
      const { isKept, isInEffect = true } = await this.#askHolderAboutKey();
      if (!isKept) {
        this.mayBeginVault = false;
      }
      return this.mayBeginVault && isInEffect;
    } catch (thrown) {
      if (thrown instanceof RecordNotFoundError) {
        this.mayBeginVault = false;
      }
      return false;
    }
  }

  /** Notes on this device that the present key is stolen, because the servers do not show that. */
  async noteTheft(): Promise<void> {
    const [stolen] = await this.#idsOfPresentKey();
    return this.context.note(stolen ? { stolen } : {});
  }

  async isTheftUnfinished(): Promise<boolean> {
    const { stolen } = await this.context.notes.read();
    if (stolen !== undefined && (await this.#idsOfPresentKey()).includes(stolen)) {
      return true;
    }
    const { recovered } = this;
    if (!recovered || !isWalkUnfinished({ contentType: recovered.contentType, leftovers: (await recovered.settlement).leftovers })) {
      return false;
    }
    // Ask the custodians again, because the key replacement may have finished since the recovery.
    const { record, leftovers } = await this.custodians.describe();
    return !record || isWalkUnfinished({ contentType: recovered.contentType, leftovers });
  }

  dispose(): void {
    zero(this.#key);
    this.#key = undefined;
    this.recovered?.dispose();
    this.vault?.dispose();
  }

  async #askHolderAboutKey(): Promise<{ isKept: boolean; isInEffect?: boolean }> {
    if (this.level === "service") {
      const now = await this.context.service.recover();
      return this.withKey((key) => Promise.resolve({ isKept: equalBytes(now.privateKey, key) })).finally(() => now.dispose());
    }
    const { record, isExhausted, isInEffect } = requireKnownState(await this.custodians.describe());
    return { isKept: record !== undefined && record.id === this.recovered?.record.id && !isExhausted, isInEffect };
  }

  /**
   * Public values that change when the key is replaced, the most reliable first. The record's id is last, because a new secret changes it
   * too. Only a random key gets a fingerprint, because a fingerprint lets anybody test guesses of the key.
   */
  async #idsOfPresentKey(): Promise<string[]> {
    const key = this.#key;
    const fingerprint = key && this.context.isRandom(key) ? fingerprintOf(key) : undefined;
    return [await this.vault?.contacts.invitation(), fingerprint, this.recovered?.record.id].filter((name) => name !== undefined);
  }

  #storeOwnerKey(isNewRecord = false): void {
    const { vault, recovered } = this;
    if (vault && recovered) {
      this.ownerKeyStored = vaultCode()
        .then(({ storeOwnerKey }) => storeOwnerKey(vault.session, recovered, { isNewRecord }))
        .catch(() => undefined);
    } else if (recovered) {
      void this.giveOwnerKeyToApp(recovered);
    }
  }
}
