import type { CustodianClient, RecoverResult } from "@custodian/client/custody";
import { madeFor, mayBeginVault } from "@custodian/client/new-key";
import type { VaultClient, VaultOptions } from "@custodian/client/vault";
import { ProblemError } from "../../bridge/problem.js";
import type { Level } from "../../settings/levels.js";
import type { Account } from "./account.js";

/** A root that did not come from the custodians. */
export interface BareRoot {
  /** Whoever gets this object zeroes it. */
  readonly root: Uint8Array;
  readonly level: Level;
  /** False for a passkey, a spare file and a tab's record. Those do not show that the level's holder has the root. */
  readonly isFromHolder: boolean;
  readonly mayBeginVault: boolean;
}

/** The key that is back. It lives only in the worker. */
export class HeldKey {
  #source: RecoverResult | BareRoot;
  #custody: CustodianClient | undefined;
  #onRecovery: ((recovered: RecoverResult) => void) | undefined;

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
    [this.#source, this.#custody] = [source, custody];
    this.account.publish("level", this.level);
    this.afterEachRecovery(this.#onRecovery);
  }

  /** The listener gets the present recovery, too. */
  afterEachRecovery(listener: ((recovered: RecoverResult) => void) | undefined): void {
    this.#onRecovery = listener;
    if (this.lastRecovery) {
      listener?.(this.lastRecovery);
    }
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

/** How the vault opens with this key. The SDK knows the service's roots of this app by itself, and so notices when the person moves up. */
export function openingOptions({ account, level, root }: HeldKey): VaultOptions {
  return { ...account.vaultOptionsOrThrow(), holder: level === "service" && madeFor(root) !== "service" ? "platform" : "user" };
}

/** What things, transfers and the export need. They also serve a vault that a recovery sheet has opened. */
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
  #vault: VaultClient;
  #revision = 0;

  constructor(
    readonly key: HeldKey,
    vault: VaultClient,
  ) {
    this.#vault = vault;
    this.account = key.account;
    // If this fails, the page's next refresh shows why.
    this.#otherTabs.onmessage = () => void this.refresh().catch(() => undefined);
  }

  get vault(): VaultClient {
    return this.#vault;
  }

  /** After a walk, the vault is open with the new key. */
  goOnWith(vault: VaultClient): void {
    this.#vault.dispose();
    this.#vault = vault;
  }

  /** Another client of this tab may have changed the vault. If reading fails, the page's next refresh shows why. */
  async tellAllTabs(): Promise<void> {
    this.#otherTabs.postMessage(undefined);
    await this.refresh().catch(() => undefined);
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
    this.vault.dispose();
  }

  #announce(): void {
    this.account.publish("revision", ++this.#revision);
  }
}
