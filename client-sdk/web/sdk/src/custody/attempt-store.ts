/** Remembers the attempts that this device made. Each is named by a digest in hexadecimal, which tells nothing of the secret. */
export interface AttemptStore {
  /** Stores the digests of a new attempt. The client waits for this call before it sends the attempt. */
  add(digests: readonly string[]): void | Promise<void>;
  all(): Iterable<string> | Promise<Iterable<string>>;
}

/**
 * How many digests a store keeps. An attempt has one digest for each node, so this covers over a hundred attempts at sixteen nodes.
 * @internal
 */
export const MOST_DIGESTS = 2000;

/** Remembers attempts as long as the page lives. */
export class MemoryAttemptStore implements AttemptStore {
  #digests: string[] = [];

  add(digests: readonly string[]): void {
    this.#digests = [...this.#digests, ...digests].slice(-MOST_DIGESTS);
  }

  all(): string[] {
    return this.#digests;
  }
}

/** Remembers attempts in a browser's storage, such as `localStorage`. */
export class StorageAttemptStore implements AttemptStore {
  constructor(
    private readonly storage: Pick<Storage, "getItem" | "setItem">,
    private readonly name = "custodian-attempts",
  ) {}

  add(digests: readonly string[]): void {
    this.storage.setItem(this.name, [...this.all(), ...digests].slice(-MOST_DIGESTS).join(" "));
  }

  all(): string[] {
    return this.storage.getItem(this.name)?.split(" ") ?? [];
  }
}
