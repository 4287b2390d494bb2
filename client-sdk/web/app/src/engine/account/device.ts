/** What this browser remembers of one person beside their encrypted vault. Nothing in it is secret. */
import type { AttemptStore } from "@custodian/client/custody";
import { createStore, del, get, update } from "idb-keyval";
import type { SafetyNotes } from "../../bridge/safety.js";
import type { Level } from "../../settings/levels.js";

interface Notes extends SafetyNotes {
  /** The digests of this browser's attempts. */
  readonly attempts?: readonly string[];
  /** The number under which the person has started over. */
  readonly restart?: number;
  /** The level at which the vault was last open. */
  readonly level?: Level;
  /** The person's invitation when they reported a theft. An earlier version noted the record's id. */
  readonly stolen?: string;
  /** When the right secret was last typed, in Unix ms. */
  readonly secretTyped?: number;
  /** When the person last put off the question for the secret, in Unix ms. */
  readonly practicePutOff?: number;
  /** When recovery sheets were opened by somebody whom the person knows, in Unix ms. */
  readonly sheetOpenings?: readonly number[];
  /** The ids of the shares, asks and introductions that need no banner any more. */
  readonly seenArrivals?: readonly string[];
}

const MOST_ATTEMPTS = 2000;

export class Device {
  readonly #people = createStore("custodian-app", "people");

  readonly attempts: AttemptStore = {
    add: (digests) => this.#change(({ attempts = [] }) => ({ attempts: [...attempts, ...digests].slice(-MOST_ATTEMPTS) })),
    all: async () => (await this.read()).attempts ?? [],
  };

  constructor(private readonly person: string) {}

  async read(): Promise<Notes> {
    return (await get<Notes>(this.person, this.#people)) ?? {};
  }

  async note(notes: Notes): Promise<void> {
    return this.#change(() => notes);
  }

  async forget(): Promise<void> {
    return del(this.person, this.#people);
  }

  async #change(change: (notes: Notes) => Notes): Promise<void> {
    return update<Notes>(this.person, (notes = {}) => ({ ...notes, ...change(notes) }), this.#people);
  }
}
