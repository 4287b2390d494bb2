import type { CustodianClient, RecoverResult } from "@custodian/client/custody";
import type { VaultClient } from "@custodian/client/vault";
import type { Account } from "./account.js";

/** A key that has come back from the custodians. It lives only in the worker. */
export class HeldKey {
  #recovered: RecoverResult;

  constructor(
    readonly account: Account,
    readonly custody: CustodianClient,
    recovered: RecoverResult,
  ) {
    this.#recovered = recovered;
  }

  /** The last recovery. */
  get recovered(): RecoverResult {
    return this.#recovered;
  }

  /** Goes on with a newer recovery, such as after a change of the secret. */
  keep(recovered: RecoverResult): void {
    this.#recovered.dispose();
    this.#recovered = recovered;
  }

  dispose(): void {
    this.#recovered.dispose();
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
