import { equalBytes, zero } from "../base/bytes.js";
import type { CustodianClient } from "../custody/client.js";
import { RecordNotFoundError } from "../custody/errors.js";
import type { RecoverResult } from "../custody/recover-result.js";
import type { SettlementReport } from "../custody/results.js";
import { madeFor, type RootHolder } from "../keys/roots.js";
import { isWalkUnfinished, mayBeginVault } from "../new-key/replacement-tag.js";
import { sealForApp } from "../new-key/sealed-owner-key.js";
import type { VaultClient } from "../vault/client.js";
import { SHORTEST_ROOT } from "../vault/formats/root.js";
import type { VaultOptions } from "../vault/options.js";
import { type Context, vaultCode } from "./context.js";
import { AccountError } from "./errors.js";
import { requireKnownState } from "./state.js";

/** @internal */
export interface KeySource {
  /** The account takes a copy. */
  readonly key: Uint8Array;
  readonly level: RootHolder;
  readonly isFromHolder: boolean;
  readonly mayBeginVault: boolean;
}

/** @internal */
export type Opener = (client: typeof VaultClient, key: Uint8Array, options: VaultOptions) => Promise<VaultClient>;

/**
 * The key that is back, where it came from, and the vault that it opens.
 * @internal
 */
export class HeldKey {
  level: RootHolder;
  isFromHolder: boolean;
  mayBeginVault: boolean;
  /** The last recovery from the custodians, if the user has typed the secret. */
  recovered: RecoverResult | undefined;
  /** What the recovery before an unasked renewal has found. */
  beforeRenewal: SettlementReport | undefined;
  /** The last recovery took the last attempt, and too few custodians have given it back. */
  isEndangered = false;
  /** The custodians have been asked to delete the key. */
  isBeingDeleted = false;
  vault: VaultClient | undefined;
  /** Why the vault is not open. */
  vaultError: Error | undefined;
  /** It never rejects. If storing the owner key fails, the next recovery tries again. */
  ownerKeyStored: Promise<unknown> = Promise.resolve();
  #key: Uint8Array | undefined;

  constructor(
    readonly context: Context,
    /** The number under which the custodians keep the key. */
    public start: number,
    source: KeySource,
  ) {
    [this.level, this.isFromHolder, this.mayBeginVault] = [source.level, source.isFromHolder, source.mayBeginVault];
    this.#key = source.key.slice();
  }

  /** It throws once the key is zeroed. Otherwise a late step could store zeros in its place. */
  get key(): Uint8Array {
    if (!this.#key) {
      throw new TypeError("the account is disposed");
    }
    return this.#key;
  }

  get isDisposed(): boolean {
    return !this.#key;
  }

  /** Its description waits for every custodian, and so tells a slow one from one that is down. */
  get custodians(): CustodianClient {
    return this.context.custodians(this.start).patient();
  }

  /** A key that was made for custodians counts also if they have lost it. */
  get hasSecret(): boolean {
    return this.context.servers.custodians !== undefined && (this.level === "custodians" || madeFor(this.key) === "custodians");
  }

  get recoveredOrThrow(): RecoverResult {
    if (!this.recovered) {
      throw new AccountError(this.hasSecret ? "needsSecret" : "noSecret");
    }
    return this.recovered;
  }

  /** Undefined if the app has no vault. */
  get vaultOrThrow(): VaultClient | undefined {
    if (this.vaultError) {
      throw this.vaultError;
    }
    return this.vault;
  }

  /** Gives work a copy of the key, which {@link dispose} does not reach. */
  async withKey<T>(work: (key: Uint8Array) => Promise<T>): Promise<T> {
    const copy = this.key.slice();
    return work(copy).finally(() => zero(copy));
  }

  /** Goes on with a recovery of this same key, and takes it over. After a last attempt, it waits until that is given back. */
  async keep(recovered: RecoverResult): Promise<void> {
    this.recovered?.dispose();
    [this.recovered, this.level, this.isFromHolder, this.mayBeginVault] = [recovered, "custodians", true, mayBeginVault(recovered)];
    this.#storeOwnerKey();
    this.isEndangered = recovered.wasLastAttempt && (await recovered.settlement).confirmed.length < recovered.record.threshold;
    if (!this.#key) {
      recovered.dispose();
    }
  }

  /**
   * Seals a record's owner key for the app's store, if there is one. It never rejects.
   * @param isAlone The caller has destroyed all other records since the recovery.
   */
  async giveOwnerKeyToApp(recovered: RecoverResult, isAlone = false): Promise<void> {
    const { context, ownerKeyStored: former } = this;
    const store = context.options.ownerKeyStore;
    if (!store) {
      return;
    }
    const saving = recovered.use(async ({ header, owner, payload: { secret: key } }) => {
      // A former owner key must not arrive after this one.
      const [{ leftovers }] = await Promise.all([recovered.settlement, former]);
      if (context.maySealUnder(key) && (isAlone || !leftovers.some(({ isHeld }) => isHeld))) {
        await store.save(await sealForApp(owner.privateKey, key, header));
      }
    });
    await (this.ownerKeyStored = saving.catch(() => undefined));
  }

  /** Goes on with the key that a walk has given, and takes it over. The vault must open again. */
  replaceBy(key: Uint8Array, level: RootHolder): void {
    const { isDisposed } = this;
    zero(this.#key);
    this.recovered?.dispose();
    [this.recovered, this.beforeRenewal, this.isEndangered] = [undefined, undefined, false];
    [this.#key, this.level, this.isFromHolder, this.mayBeginVault] = [key, level, true, false];
    if (isDisposed) {
      this.dispose();
    }
  }

  /** If it fails, the key stays, and {@link vaultError} says why. */
  async openVault(opener: Opener): Promise<void> {
    try {
      this.context.options.onOpeningVault?.();
      const vault = await this.withKey(async (key) => {
        if (key.length < SHORTEST_ROOT) {
          throw new AccountError("shortKey");
        }
        // The vault's client knows the service's roots of this SDK by itself, and so notices when the user moves up.
        const holder = this.level === "service" && madeFor(key) !== "service" ? "platform" : "user";
        return opener((await vaultCode()).VaultClient, key, { ...this.context.vault, holder, createAccount: false });
      });
      this.vault?.dispose();
      [this.vault, this.vaultError] = [vault, undefined];
    } catch (thrown) {
      this.vault?.dispose();
      [this.vault, this.vaultError] = [undefined, thrown as Error];
      throw thrown;
    }
    if (!this.#key) {
      this.dispose();
      return;
    }
    this.#storeOwnerKey();
    // A move that is not finished may still be undone.
    await this.context.note(this.vault.hasFormerKeys ? {} : { level: this.level });
  }

  /** Another device may have deleted the key since the unlocking. While its level is silent, no vault begins. */
  async mayStillBeginVault(): Promise<boolean> {
    try {
      const { isKept = true, isInEffect = true } = this.mayBeginVault && this.level !== "own" ? await this.#askLevel() : {};
      this.mayBeginVault &&= isKept;
      return this.mayBeginVault && isInEffect;
    } catch (thrown) {
      this.mayBeginVault &&= !(thrown instanceof RecordNotFoundError);
      return false;
    }
  }

  /** Locking a thief out leaves no trace at the servers. The invitation changes when the vault gets new keys. */
  async noteTheft(): Promise<void> {
    const [stolen] = await this.#namesOfKeys();
    return this.context.note(stolen ? { stolen } : {});
  }

  async isTheftUnfinished(): Promise<boolean> {
    const { stolen } = await this.context.notes.read();
    if (stolen !== undefined && (await this.#namesOfKeys()).includes(stolen)) {
      return true;
    }
    const { recovered } = this;
    if (!recovered || !isWalkUnfinished({ contentType: recovered.contentType, leftovers: (await recovered.settlement).leftovers })) {
      return false;
    }
    // The walk may have ended since that recovery.
    const { record, leftovers } = await this.custodians.describe();
    return !record || isWalkUnfinished({ contentType: recovered.contentType, leftovers });
  }

  dispose(): void {
    zero(this.#key);
    this.#key = undefined;
    this.recovered?.dispose();
    this.vault?.dispose();
  }

  async #askLevel(): Promise<{ isKept: boolean; isInEffect?: boolean }> {
    if (this.level === "service") {
      const now = await this.context.service.recover();
      return this.withKey((key) => Promise.resolve({ isKept: equalBytes(now.privateKey, key) })).finally(() => now.dispose());
    }
    const { record, isExhausted, isInEffect } = requireKnownState(await this.custodians.describe());
    return { isKept: record !== undefined && record.id === this.recovered?.record.id && !isExhausted, isInEffect };
  }

  async #namesOfKeys(): Promise<string[]> {
    return [await this.vault?.contacts.invitation(), this.recovered?.record.id].filter((name) => name !== undefined);
  }

  #storeOwnerKey(): void {
    const { vault, recovered } = this;
    if (vault && recovered) {
      this.ownerKeyStored = vaultCode()
        .then(({ keepOwnerKey }) => keepOwnerKey(vault, recovered))
        .catch(() => undefined);
    } else if (recovered) {
      void this.giveOwnerKeyToApp(recovered);
    }
  }
}
