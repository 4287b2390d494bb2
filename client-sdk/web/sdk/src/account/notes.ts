import { createStore, del, get, update, type UseStore } from "idb-keyval";
import { type AttemptStore, MOST_DIGESTS } from "../custody/attempt-store.js";
import type { RootHolder } from "../keys/roots.js";
import type { LateDelete } from "../sheets/results.js";

/** What a device remembers of one user. Nothing in it is secret. */
export interface AccountNotes {
  /** Who kept the key when the vault was last open. Without this note, the service could pretend that the user never left it. */
  readonly level?: RootHolder;
  /** Which of their enrolments at the custodians the user uses: 0 for the first, and 1 to 9 for a later one (a fresh start). */
  readonly restart?: number;
  /** The records of a sign-up that this device has not finished, separated by a space. Only under these does it create a vault unasked. */
  readonly signUp?: string;
  /** When the user last typed the right secret on this device, in Unix ms. */
  readonly secretTyped?: number;
  /** Identifies the key that the user reported as stolen: the vault's invitation link, the key's fingerprint or its record's id. */
  readonly stolen?: string;
  /** Without a vault: the record that this device recovered last, and the fingerprint of its key, if that key is random. */
  readonly kept?: { readonly record: string; readonly fingerprint: string };
  /** The custodians to which the user has declined to give their email addresses. */
  readonly declinedNodes?: readonly string[];
  /** The custodians that were down after a theft, and may still accept the thief's login. */
  readonly loginsToEnd?: readonly string[];
  /** The Deletes of recovery sheets that custodians have missed. The device sends them when those custodians answer again. */
  readonly lateDeletes?: readonly LateDelete[];
  /** The last record that this device could not store at every node, the nodes that missed it, and whether a renewal was tried for them. */
  readonly missed?: { readonly record: string; readonly nodes: readonly string[]; readonly isTried?: boolean };
  /** The id of each record whose secret this device has changed, with the nodes that may still hold that record. */
  readonly formerSecrets?: Readonly<Record<string, readonly string[]>>;
}

/** Keeps one user's notes on this device. */
export interface NoteStore {
  read(): Promise<AccountNotes>;
  /** Stores the given fields, and leaves the other fields unchanged. */
  note(notes: AccountNotes): Promise<void>;
  forget(): Promise<void>;
}

/**
 * Keeps what the device remembers of a user in memory only.
 * @internal
 */
export function notesInMemory(): NoteStore {
  let all: AccountNotes = {};
  return {
    read: () => Promise.resolve(all),
    note: (notes) => Promise.resolve(void (all = { ...all, ...notes })),
    forget: () => Promise.resolve(void (all = {})),
  };
}

type Stored<Notes> = Partial<Notes> & { readonly attempts?: readonly string[] };

/** One user's notes and attempts in the browser's IndexedDB. An app can keep notes of its own beside them. */
export class IndexedDbNoteStore<Notes extends AccountNotes = AccountNotes> implements NoteStore {
  readonly #people: UseStore;

  /** This device's attempts at the secret. Pass it as the option `attemptStore`. */
  readonly attempts: AttemptStore = {
    add: (digests) => this.#change(({ attempts = [] }) => ({ attempts: [...attempts, ...digests].slice(-MOST_DIGESTS) })),
    all: async () => (await this.read()).attempts ?? [],
  };

  /** @param user A text that is unique to the user, such as their issuer and subject. */
  constructor(
    private readonly user: string,
    database = "custodian-account",
  ) {
    this.#people = createStore(database, "people");
  }

  async read(): Promise<Stored<Notes>> {
    return (await get<Stored<Notes>>(this.user, this.#people)) ?? {};
  }

  async note(notes: Partial<Notes> | AccountNotes): Promise<void> {
    return this.#change(() => notes);
  }

  async forget(): Promise<void> {
    return del(this.user, this.#people);
  }

  async #change(change: (notes: Stored<Notes>) => object): Promise<void> {
    return update<Stored<Notes>>(this.user, (notes = {}) => ({ ...notes, ...change(notes) }), this.#people);
  }
}
