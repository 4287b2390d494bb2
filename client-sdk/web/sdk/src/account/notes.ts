import { createStore, del, get, update, type UseStore } from "idb-keyval";
import { type AttemptStore, MOST_DIGESTS } from "../custody/attempt-store.js";
import type { RootHolder } from "../keys/roots.js";

/** What a device remembers of one user. Nothing in it is secret. */
export interface AccountNotes {
  /** The level at which the vault was last open. Without it, a service could pretend that the user never left it. */
  readonly level?: RootHolder;
  /** The number of the fresh start that the user uses, or 0. */
  readonly restart?: number;
  /** Names the keys that the user has reported as stolen: the vault's invitation, or the record's id. */
  readonly stolen?: string;
  /** The custodians to which the user has declined to give their addresses. */
  readonly declinedNodes?: readonly string[];
  /** The custodians that were down after a theft, and may still take the thief's login. */
  readonly loginsToEnd?: readonly string[];
  /** The last record that this device made, the nodes that have not stored it, and whether it has tried a renewal for them. */
  readonly missed?: { readonly record: string; readonly nodes: readonly string[]; readonly isTried?: boolean };
}

/** Keeps one user's notes on this device. */
export interface NoteStore {
  read(): Promise<AccountNotes>;
  /** The other notes stay. */
  note(notes: AccountNotes): Promise<void>;
  forget(): Promise<void>;
}

/** @internal */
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

  /** For the option `attemptStore`. */
  readonly attempts: AttemptStore = {
    add: (digests) => this.#change(({ attempts = [] }) => ({ attempts: [...attempts, ...digests].slice(-MOST_DIGESTS) })),
    all: async () => (await this.read()).attempts ?? [],
  };

  /** @param user Another for each user, such as their issuer and subject. */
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
