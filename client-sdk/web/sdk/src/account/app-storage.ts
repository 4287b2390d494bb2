/** An account's stores on top of the app's own storage. */
import { bytesOf, sha256, toHex } from "../base/bytes.js";
import { type AttemptStore, MOST_DIGESTS } from "../custody/attempt-store.js";
import type { VaultStore } from "../vault/options.js";
import type { AccountNotes, NoteStore } from "./notes.js";

/**
 * Keeps texts on this device, as React Native's `AsyncStorage` does. The SDK stores nothing secret in it. Only one process or tab may use
 * it at a time.
 */
export interface AppStorage {
  getItem(name: string): string | null | undefined | Promise<string | null | undefined>;
  /** If this returns a promise, the SDK waits for it. */
  setItem(name: string, text: string): unknown;
  removeItem(name: string): unknown;
}

/** The last queued operation of each storage. Operations run one at a time, because two concurrent updates would overwrite each other. */
const lastSteps = new WeakMap<AppStorage, Promise<unknown>>();

/** One object in a storage, as JSON. */
class Entry<T> {
  readonly #name: string;

  constructor(
    private readonly storage: AppStorage,
    kind: string,
    owner: string,
  ) {
    // The user's name is hashed, so that the item's name is also a valid file name.
    this.#name = `custodian-${kind}-${toHex(sha256(bytesOf(owner)))}`;
  }

  async read(): Promise<Partial<T>> {
    return this.#inTurn(() => this.#load());
  }

  /** A crash leaves the old object or the new one, if the storage writes each text atomically. */
  async change(fields: (saved: Partial<T>) => Partial<T>): Promise<void> {
    await this.#inTurn(async () => {
      const saved = await this.#load();
      await this.storage.setItem(this.#name, JSON.stringify({ ...saved, ...fields(saved) }));
    });
  }

  async remove(): Promise<void> {
    await this.#inTurn(() => this.storage.removeItem(this.#name));
  }

  async #load(): Promise<Partial<T>> {
    const text = await this.storage.getItem(this.#name);
    try {
      return { ...(JSON.parse(text ?? "{}") as Partial<T>) };
    } catch {
      // A damaged item is an error. If it counted as empty, the device would forget what it has seen, and miss a server's rollback.
      throw new TypeError(`the item ${this.#name} of storage should be JSON`);
    }
  }

  #inTurn<R>(step: () => R | Promise<R>): Promise<R> {
    const result = Promise.resolve(lastSteps.get(this.storage)).then(step, step);
    lastSteps.set(this.storage, result);
    return result;
  }
}

/**
 * Keeps what this device remembers of one user, including its attempts at the secret, in the app's storage.
 * @internal
 */
export function notesIn(storage: AppStorage, owner: string): NoteStore & { attempts: AttemptStore } {
  const entry = new Entry<AccountNotes & { attempts: string[] }>(storage, "notes", owner);
  return {
    read: () => entry.read(),
    note: (notes) => entry.change(() => notes),
    forget: () => entry.remove(),
    attempts: {
      add: (digests) => entry.change(({ attempts = [] }) => ({ attempts: [...attempts, ...digests].slice(-MOST_DIGESTS) })),
      all: async () => (await entry.read()).attempts ?? [],
    },
  };
}

/**
 * Keeps this device's copy of one user's vault state in the app's storage.
 * @internal
 */
export function vaultStoreIn(storage: AppStorage, owner: string): VaultStore {
  const entry = new Entry<{ text: string; counter: number }>(storage, "vault", owner);
  return {
    load: async () => (await entry.read()).text,
    save: (text, { counter, replaces }) =>
      entry.change((saved) => {
        const mayOverwrite = saved.counter === undefined || saved.text === replaces || saved.counter < counter;
        return mayOverwrite ? { text, counter } : {};
      }),
    clear: () => entry.remove(),
  };
}
