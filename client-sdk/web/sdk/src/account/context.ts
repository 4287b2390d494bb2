import { ownNameOf } from "../cryptography/set-names.js";
import type { CustodianClient } from "../custody/client.js";
import type { CallOptions } from "../custody/options.js";
import type { AccountDescription } from "../custody/results.js";
import { ServiceCustody } from "../custody/service-custody.js";
import { madeFor } from "../keys/roots.js";
import type { UserServers } from "../servers/user-servers.js";
import { TokenCache } from "../transport/token-cache.js";
import { SHORTEST_ROOT } from "../vault/formats/root.js";
import type { VaultOptions } from "../vault/options.js";
import { AccountError, rethrowForService } from "./errors.js";
import { type AccountNotes, notesInMemory, type NoteStore } from "./notes.js";
import type { AccountOptions } from "./options.js";
import { findOwnRecord } from "./second-try.js";
import { requireKnownState, type Starts } from "./state.js";
import type * as VaultCode from "./vault-code.js";

const NUMBERS = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9];

/**
 * Loads the code for the vault and for key replacement on demand.
 * @internal
 */
export async function vaultCode(): Promise<typeof VaultCode> {
  return import("./vault-code.js");
}

/**
 * One user's servers, and what this device remembers of the user. It has no key.
 * @internal
 */
export class Context {
  readonly servers: UserServers;
  readonly notes: NoteStore;
  readonly tokens = new TokenCache();
  readonly inTurn: NonNullable<AccountOptions["inTurn"]>;
  /** The app's progress callback and abort signal. They are passed to the calls that the user waits for. */
  readonly reporting: CallOptions;
  /**
   * The number that the user has picked among their enrolments at the custodians. The device stores it only after an enrolment or a
   * recovery has worked under it.
   */
  chosenStart: number | undefined;
  /** The records that a failed call of this account may have left, and their number if it is a fresh start. */
  unfinished: { readonly records: string[]; readonly freshStart?: number } | undefined;

  constructor(
    servers: UserServers,
    readonly options: AccountOptions,
  ) {
    const { custodians, service, vault, progress, signal } = servers;
    if (!custodians && !vault) {
      throw new TypeError("custodians or vault should be given");
    }
    if (vault && options.ownerKeyStore) {
      throw new TypeError("ownerKeyStore is for an account without a vault");
    }
    // With the same set_id, the service's public secret would be tried at the custodians' record, and use up the user's attempts.
    if (service && custodians && ownNameOf(service.custodians.id) === ownNameOf(custodians.custodians.id)) {
      throw new RangeError("the set_id of service should differ from that of custodians");
    }
    const shared = { tokenCache: this.tokens, onSuccessor: this.#noteSuccessor.bind(this) };
    // `login: {}` binds each client to the user of its first token. The app may log in somebody else later, and this user's secret and key
    // must never go to that person's account.
    this.servers = {
      ...servers,
      custodians: custodians?.with({ login: {}, ...shared }),
      service: service && new ServiceCustody(service.custodians, service.client.with({ login: {}, ...shared }).settings),
      vault: vault && { ...vault, login: {}, tokenCache: this.tokens },
    };
    this.notes = options.notes ?? notesInMemory();
    this.inTurn = options.inTurn ?? ((change) => change());
    this.reporting = { progress, signal };
  }

  get service(): ServiceCustody {
    return given(this.servers.service, "service");
  }

  get vault(): VaultOptions {
    return given(this.servers.vault, "vault");
  }

  /** The custodians' client for one of the user's enrolments: 0 is the first, and 1 to 9 are later ones under new secrets. */
  custodians(start: number): CustodianClient {
    const client = given(this.servers.custodians, "custodians");
    const first = client.with({
      allowPartial: client.settings.allowPartial ?? true,
      onStored: async (record, nodes) => (nodes.length > 0 ? this.note({ missed: { record, nodes } }) : undefined),
      onReplacing: async (record, nodes) => this.noteHolders(record, nodes).catch(() => undefined),
    });
    return start ? first.forRestart(start) : first;
  }

  async start(): Promise<number> {
    return this.chosenStart ?? (await this.notes.read()).restart ?? 0;
  }

  /**
   * Switches to the enrolment whose secret the user has just typed, and stores its number and the time on the device. The switch holds also
   * if storing fails.
   */
  async rememberStart(start: number): Promise<void> {
    this.chosenStart = start;
    return this.note({ restart: start, secretTyped: Date.now() });
  }

  /** Stores notes on the device. It ignores a failure, because a full or broken storage must not block the user. */
  async note(notes: AccountNotes): Promise<void> {
    return this.notes.note(notes).catch(() => undefined);
  }

  /** The records of the sign-up that this device has not finished, if there is one. */
  async ownSignUp(): Promise<string[] | undefined> {
    return (await this.notes.read().catch(() => undefined))?.signUp?.split(" ");
  }

  /** Notes which nodes may hold a record whose secret this device has changed. Without nodes, the record is forgotten. */
  async noteHolders(record: string, nodes: readonly string[]): Promise<void> {
    const all = Object.entries({ ...(await this.notes.read()).formerSecrets, [record]: nodes });
    return this.note({ formerSecrets: Object.fromEntries(all.filter(([, holders]) => holders.length > 0)) });
  }

  async starts(): Promise<Starts> {
    if (!this.servers.custodians) {
      return { present: 0, kept: [], free: [0] };
    }
    const all = (await Promise.all(NUMBERS.map((number) => this.custodians(number).describe()))).map(requireKnownState);
    return {
      present: await this.start(),
      kept: all.flatMap(({ record }, number) => (record ? [{ number, created: record.created }] : [])),
      // A number with an incomplete record is not free: the record gives no key, but its nodes would refuse a new enrolment.
      free: all.flatMap(({ record, leftovers }, number) => (record || leftovers.length > 0 ? [] : [number])),
    };
  }

  /** The number for a fresh start: that of an unfinished one, or else the lowest that is free. */
  async freeStart(): Promise<number> {
    const own = this.unfinished;
    if (own?.freshStart !== undefined && (await findOwnRecord(this.custodians(own.freshStart), own.records, this.reporting))) {
      return own.freshStart;
    }
    const [start] = (await this.starts()).free;
    if (start === undefined) {
      throw new AccountError("noFreeStart");
    }
    return start;
  }

  /**
   * Whether this key of the user is known to be random. Only such a key may encrypt an owner key or get a fingerprint, because whoever
   * stores either can test guesses of the key against it.
   */
  isRandom(key: Uint8Array): boolean {
    return key.length >= SHORTEST_ROOT && (this.options.isKeyRandom === true || madeFor(key) === "custodians");
  }

  /** Describes the user's record at the service. It throws if too few nodes answer to tell whether a record exists. */
  async describeService(): Promise<AccountDescription> {
    return this.service.describe().then(requireKnownState).catch(rethrowForService);
  }

  /** False if the user has a vault that this key does not open. It is enough if the key opens a vault that a reset has set aside. */
  async fitsVault(key: Uint8Array): Promise<boolean> {
    const { vault } = this.servers;
    if (!vault || key.length < SHORTEST_ROOT) {
      return !vault;
    }
    const { present, older } = await (await vaultCode()).accountsOpenedBy(key, vault);
    return present !== "closed" || older === "opened";
  }

  /** Keeps track of an unfinished call's record when this device replaces it. Both are noted, because the replacement may fail. */
  async #noteSuccessor(replaced: string, record: string): Promise<void> {
    if (this.unfinished?.records.includes(replaced)) {
      this.unfinished = { ...this.unfinished, records: [replaced, record] };
    }
    if ((await this.ownSignUp())?.includes(replaced)) {
      await this.note({ signUp: `${replaced} ${record}` });
    }
  }
}

function given<T>(server: T | undefined, name: string): T {
  if (!server) {
    throw new TypeError(`the account has no ${name}`);
  }
  return server;
}
