import type { Attention, UnlockedAccount } from "@custodian/client/account";
import { type CustodianClient, TooFewNodesError } from "@custodian/client/custody";
import type { VaultClient } from "@custodian/client/vault";
import { ProblemError, problemOf } from "../../bridge/problem.js";
import type { Level } from "../../settings/levels.js";
import type { Account } from "./account.js";

/** The key that is back. It lives only in the worker. */
export class HeldKey {
  /** The questions that are on their way, by the number of changes before them. */
  readonly #asking = new Map<number, Promise<Attention[]>>();

  constructor(
    readonly account: Account,
    readonly unlocked: UnlockedAccount,
  ) {
    account.publish("level", this.level);
  }

  get root(): Uint8Array {
    return this.unlocked.key;
  }

  get level(): Level {
    return this.unlocked.level;
  }

  /** The client for the number that the person uses. */
  get custody(): CustodianClient {
    const { custodians } = this.unlocked.servers;
    if (!custodians) {
      throw new TypeError("the settings name no custodians");
    }
    return custodians;
  }

  /** The banners that ask at the same time share one answer, unless the key has changed in between. */
  async attention(): Promise<Attention[]> {
    const { keyChanges } = this.account;
    const answer = this.#asking.get(keyChanges) ?? this.unlocked.attention().finally(() => this.#asking.delete(keyChanges));
    this.#asking.set(keyChanges, answer);
    return answer;
  }

  /** Runs work with the custodians. It may change who holds the key. */
  async change<T>(work: (unlocked: UnlockedAccount) => Promise<T>): Promise<T> {
    try {
      return await this.account.watched(this.account.changeKey(() => work(this.unlocked)));
    } catch (thrown) {
      // Enough custodians have answered to unlock, so the person's connection is not to blame.
      const needsMore =
        thrown instanceof TooFewNodesError && !thrown.mayHaveCostAttempt && thrown.answered >= this.custody.custodians.threshold;
      throw needsMore ? new ProblemError({ ...problemOf(thrown), kind: "custody.tooFewForChange" }) : thrown;
    } finally {
      this.account.publish("level", this.level);
    }
  }
}

/** What items, transfers and the export need. They also serve a vault that a recovery sheet has opened. */
export interface OpenVault {
  readonly vault: VaultClient;
  readonly account: Pick<Account, "busy" | "publish">;
  /** Reads what else other devices may have changed. */
  afterRefresh?: () => Promise<void>;
  change<T>(work: (vault: VaultClient) => Promise<T>): Promise<T>;
}

/** The open vault of the person who is signed in. */
export class Session implements OpenVault {
  readonly account: Account;
  declare afterRefresh?: () => Promise<void>;
  readonly #otherTabs = new BroadcastChannel("vault");
  readonly #onEnd: (() => void)[] = [];
  #revision = 0;

  constructor(readonly key: HeldKey) {
    this.account = key.account;
    // If this fails, the page's next refresh shows why.
    this.#otherTabs.onmessage = () => void this.refresh().catch(() => undefined);
  }

  get vault(): VaultClient {
    return this.key.unlocked.vault;
  }

  /** Another client of this tab may have changed the vault. If reading fails, the page's next refresh shows why. */
  async tellAllTabs(): Promise<void> {
    this.#otherTabs.postMessage(undefined);
    await this.refresh().catch(() => undefined);
  }

  /** Runs a change of the vault. Afterwards all tabs read again, also after a failure: the vault may have made the change. */
  async change<T>(work: (vault: VaultClient) => Promise<T>): Promise<T> {
    try {
      return await this.account.busy(() => work(this.vault));
    } finally {
      this.#announce();
      this.#otherTabs.postMessage(undefined);
    }
  }

  /** The same for a change that encrypts for somebody else. */
  async send<T>(allowsDowngrade: boolean, work: (vault: VaultClient) => Promise<T>): Promise<T> {
    this.account.allowsDowngrade = allowsDowngrade;
    return this.change(work).finally(() => (this.account.allowsDowngrade = false));
  }

  /** Reads the changes of other devices. */
  async refresh(): Promise<void> {
    // After a walk, the vault may have failed to open with the new key.
    const { unlocked } = this.key;
    await (unlocked.vaultError ? unlocked.openVault() : unlocked.vault.refresh());
    await this.afterRefresh?.();
    this.#announce();
  }

  /** The listener zeroes keys of its own. */
  onEnd(listener: () => void): void {
    this.#onEnd.push(listener);
  }

  dispose(): void {
    this.#onEnd.forEach((listener) => listener());
    this.#otherTabs.close();
  }

  #announce(): void {
    this.account.publish("revision", ++this.#revision);
  }
}
