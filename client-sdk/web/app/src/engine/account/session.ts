import type { CustodianClient, RecoverResult } from "@custodian/client/custody";
import type { VaultClient } from "@custodian/client/vault";
import { ProblemError } from "../../bridge/problem.js";
import type { Level } from "../../settings/levels.js";
import { mayBeginVault } from "../theft-mark.js";
import type { Account } from "./account.js";

/** A root that did not come from the custodians. */
export interface BareRoot {
  /** Whoever gets this object zeroes it. */
  readonly root: Uint8Array;
  readonly level: Level;
  /** False for a passkey and a spare file. Those do not show that the level's holder has the root. */
  readonly isFromHolder: boolean;
  readonly mayBeginVault: boolean;
}

/** The key that is back. It lives only in the worker. */
export class HeldKey {
  #source: RecoverResult | BareRoot;
  #custody: CustodianClient | undefined;

  /** @param custody Undefined if the app has no custodians. */
  constructor(
    readonly account: Account,
    custody: CustodianClient | undefined,
    source: RecoverResult | BareRoot,
  ) {
    [this.#source, this.#custody] = [source, custody];
    account.publish("level", this.level);
  }

  get root(): Uint8Array {
    return this.#bare.root;
  }

  get level(): Level {
    return this.#bare.level;
  }

  get isFromHolder(): boolean {
    return this.#bare.isFromHolder;
  }

  get mayBeginVault(): boolean {
    return this.#bare.mayBeginVault;
  }

  get custody(): CustodianClient {
    if (!this.#custody) {
      throw new TypeError("the settings name no custodians");
    }
    return this.#custody;
  }

  /** The last recovery from the custodians, if there was one. */
  get lastRecovery(): RecoverResult | undefined {
    return "root" in this.#source ? undefined : this.#source;
  }

  /** The same, for work before which the person has typed the secret. */
  get recovered(): RecoverResult {
    if (!this.lastRecovery) {
      throw ProblemError.of("custody.changed");
    }
    return this.lastRecovery;
  }

  /** Goes on with a newer recovery, such as after a change of the secret, or with a new root. */
  keep(source: RecoverResult | BareRoot, custody = this.#custody): void {
    this.dispose();
    // It would name keys that may be gone now.
    this.account.newKeyFile.forget();
    [this.#source, this.#custody] = [source, custody];
    this.account.publish("level", this.level);
  }

  dispose(): void {
    this.root.fill(0);
    this.lastRecovery?.dispose();
  }

  get #bare(): BareRoot {
    const source = this.#source;
    return "root" in source
      ? source
      : { root: source.privateKey, level: "custodians", isFromHolder: true, mayBeginVault: mayBeginVault(source) };
  }
}

/** An open vault. */
export class Session {
  readonly account: Account;
  readonly #otherTabs = new BroadcastChannel("vault");
  #revision = 0;

  constructor(
    readonly key: HeldKey,
    readonly vault: VaultClient,
  ) {
    this.account = key.account;
    // If this fails, the page's next refresh shows why.
    this.#otherTabs.onmessage = () => void this.refresh().catch(() => undefined);
  }

  /** Runs a change of the vault. Afterwards all tabs read anew, also after a failure: the vault may have made the change. */
  async change<T>(work: (vault: VaultClient) => Promise<T>): Promise<T> {
    try {
      return await this.account.busy(() => work(this.vault));
    } finally {
      this.#announce();
      this.#otherTabs.postMessage(undefined);
    }
  }

  /** Reads the changes of other devices. */
  async refresh(): Promise<void> {
    await this.vault.refresh();
    this.#announce();
  }

  dispose(): void {
    this.#otherTabs.close();
    this.vault.dispose();
  }

  #announce(): void {
    this.account.publish("revision", ++this.#revision);
  }
}
