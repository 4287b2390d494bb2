import { CustodianAccount } from "@custodian/client/account";
import { type CallOptions, CustodianClient, ServiceCustody } from "@custodian/client/custody";
import { OpenIdTokens, type OpenIdUser } from "@custodian/client/login";
import { IndexedDbVaultStore, type VaultOptions } from "@custodian/client/vault";
import { stepAfter } from "../../bridge/steps.js";
import type { Publish, Step } from "../../bridge/topics.js";
import { type Servers, serversOf } from "../../settings/servers.js";
import type { Settings } from "../../settings/settings.js";
import { fetchInWorker } from "./contact-file.js";
import { type DeviceStore, deviceStoreOf } from "./device.js";
import { NewKeyFile } from "./key-file.js";

/** The way from this browser to the servers, for the one person who is signed in. It has no key that opens anything. */
export class Account {
  readonly servers: Servers;
  readonly device: DeviceStore;
  /** The service and the account, for the names of key files. */
  readonly owner: string;
  /** It takes every step that could lose a key. */
  readonly sdk: CustodianAccount;
  /** Undefined if the app has no vault. */
  readonly vaultOptions: VaultOptions | undefined;
  /** The client for the person's first key. One who has made a fresh start has theirs under a number. */
  readonly firstCustody: CustodianClient | undefined;
  readonly service: ServiceCustody | undefined;
  /** The first key of a person who is about to take it as a file. */
  readonly newKeyFile = new NewKeyFile();
  /** Tells the page how far the custodians are. */
  readonly reporting: CallOptions = {
    progress: ({ stage, isResend, done, total }) => this.report({ name: isResend ? "resending" : stage, done, total }),
  };

  /** It rises when a tab may have changed what the custodians keep. */
  keyChanges = 0;
  /** True only during a call for which the person has accepted the reader's classical key. */
  allowsDowngrade = false;

  readonly #person: string;
  readonly #otherTabs = new BroadcastChannel("key");
  #busy = 0;
  #keyWork = 0;
  #step: Step | undefined;

  constructor(
    readonly settings: Settings,
    readonly user: OpenIdUser,
    readonly publish: Publish,
  ) {
    this.servers = serversOf(settings);
    const { login, custodians, service, vault, logKeys } = this.servers;
    this.#person = JSON.stringify([user.issuer, user.subject]);
    this.owner = `${settings.name} ${user.name}`;
    this.device = deviceStoreOf(this.#person);
    this.#otherTabs.onmessage = () => publish("keyChanges", ++this.keyChanges);

    // The page begins and finishes logins. The worker only reads the present one.
    // Another tab may sign in somebody else. This person's secret and key must never go to that account.
    const tokens = new OpenIdTokens(login, { redirectUri: location.origin, onlyFor: user });
    const { stretching: cost, timeout_s: timeoutS, trial } = settings;
    const common = { logKeys, attemptTimeoutMs: timeoutS * 1000 };
    const forNodes = {
      ...tokens.forNodes(),
      ...common,
      patienceMs: timeoutS * 500,
      attemptStore: this.device.attempts,
      stretching: cost && { memoryKib: cost.memory_kib, iterations: cost.iterations, parallelism: cost.parallelism },
    };
    this.service = service && new ServiceCustody(service, forNodes);
    this.firstCustody = custodians && new CustodianClient(custodians, forNodes);
    this.vaultOptions = vault && {
      ...tokens.forVault(vault),
      ...common,
      store: new IndexedDbVaultStore(`${vault.id} ${this.#person}`),
      allowLocalRequests: trial,
      fetchContactFile: fetchInWorker,
      listProgress: ({ stage, done, total }) => this.report({ name: stage, done, total }),
      allowDowngrade: () => this.allowsDowngrade,
    };
    this.sdk = new CustodianAccount(
      { custodians: this.firstCustody, service: this.service, vault: this.vaultOptions, ...this.reporting },
      {
        notes: this.device,
        // A renewal in the background counts as busy. Somebody whom an email has called may close the tab right after unlocking.
        inTurn: (change) => this.changeKey(change),
        onOpeningVault: () => this.report({ name: "opening", done: 0, total: 1 }),
      },
    );
  }

  /** Tells the page how far the running work is. Undefined means that it has ended. */
  report(step: Step | undefined): void {
    const next = step && stepAfter(this.#step, step);
    if (next !== this.#step) {
      this.#step = next;
      this.publish("step", next);
    }
  }

  vaultOptionsOrThrow(): VaultOptions {
    if (!this.vaultOptions) {
      throw new TypeError("the settings name no vault");
    }
    return this.vaultOptions;
  }

  /** Runs work that the user should not break off. A lock lets it finish, and the browser asks before it closes the tab. */
  async busy<T>(work: () => Promise<T>): Promise<T> {
    this.publish("busy", ++this.#busy);
    try {
      return await work();
    } finally {
      this.publish("busy", --this.#busy);
    }
  }

  /** The same for work with the custodians, at which the tabs take turns. Do not call it within itself. */
  async inTurn<T>(work: () => Promise<T>): Promise<T> {
    return this.busy(async () => {
      try {
        return await navigator.locks.request(`custody ${this.#person}`, work);
      } finally {
        this.report(undefined);
      }
    });
  }

  /** For a step with the secret or the key that the person has begun. The button "Lock" asks first, because it would hide the outcome. */
  async watched<T>(work: Promise<T>): Promise<T> {
    this.publish("keyWork", ++this.#keyWork);
    return work.finally(() => this.publish("keyWork", --this.#keyWork));
  }

  /** The same as {@link inTurn}, for work that may change what the custodians keep. Afterwards all tabs look again, also after a failure. */
  async changeKey<T>(work: () => Promise<T>): Promise<T> {
    return this.inTurn(work).finally(() => {
      this.publish("keyChanges", ++this.keyChanges);
      this.#otherTabs.postMessage(undefined);
    });
  }
}
