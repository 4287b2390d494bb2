/**
 * The interface through which a key replacement reaches whoever keeps a key: the custodians, the service, or the user's key file. Each can
 * store a root key, return it, and destroy it.
 */
import { equalBytes, zero } from "../base/bytes.js";
import type { LeftoverRecord } from "../custody/results.js";
import type { NodeId } from "../custody/set.js";
import { rootInFile } from "../keys/roots.js";
import { NewKeyError } from "./errors.js";
import type { ReplacementTag } from "./replacement-tag.js";
import type { NewKeyQuestions } from "./options.js";

/** The state of the place that keeps a key (custodians, service or key file), as far as it can be read without the user's secret. */
export interface LevelState {
  /** The nodes that would store a new record. A key file has none. */
  readonly nodes: readonly NodeId[];
  /** The nodes that are needed and gave no usable answer. */
  readonly missing: readonly NodeId[];
  /** How many nodes may be missing when a new record is stored. */
  readonly spare: number;
  /** Whether this place (custodians, service or key file) keeps a root key of the user. */
  readonly canGiveBack: boolean;
  /**
   * How many records of the user this place (custodians, service or key file) may have. There are two in the middle of a key replacement.
   */
  readonly records: number;
  /** Whether the present record has no attempts left. */
  readonly isLocked: boolean;
}

/** A root key that has just come from the custodians, the service or a key file. Disposing the `KeyLevel` that gave it zeroes it. */
export interface KeptRoot {
  readonly root: Uint8Array;
  /** When the root was stored, according to the device that stored it. */
  readonly stored?: Date;
  /**
   * Set if the root key comes from an unfinished key replacement: what its record says about the replaced key, and a function that recovers
   * that key.
   */
  readonly unfinished?: ReplacementTag & { readonly readFormer: () => Promise<Uint8Array> };
  /** The user's other records at the same nodes that were not decrypted, and so may hold other keys. */
  readonly unopened: readonly LeftoverRecord[];
}

/** The custodians, the service or a key file, as the keeper of a root key. One object serves one key replacement. */
export interface KeyLevel {
  look(): Promise<LevelState>;
  /**
   * Returns the present root key. Among several roots, it prefers one for which `fits` is true. It also notes which records exist now, so
   * that a record that somebody else adds later is never destroyed.
   */
  giveBack(fits: (root: Uint8Array) => Promise<boolean>): Promise<KeptRoot>;
  /** Asks the user for what {@link deposit} needs: a new secret, or proof that they have saved the new key file. */
  prepare(root: Uint8Array): Promise<void>;
  /** Stores the new root key. The key that {@link giveBack} returned is not destroyed yet. */
  deposit(root: Uint8Array, tag: Omit<ReplacementTag, "former"> | undefined): Promise<void>;
  /** Reads the new root key back after {@link deposit}, which proves that it was stored. */
  recover(): Promise<Uint8Array>;
  /** Destroys the user's other root keys here, and keeps the key that {@link giveBack} or {@link recover} returned last. */
  destroyOthers(): Promise<void>;
  destroyAll(): Promise<void>;
  dispose(): void;
}

/** Keeps a root key in the user's own file. Only the user can delete that file, so the methods that destroy do nothing. */
export class KeyFileLevel implements KeyLevel {
  #root: Uint8Array | undefined;

  /** @param present The content of the present file, if the user has one. */
  constructor(
    private readonly ask: NewKeyQuestions,
    present?: Uint8Array,
  ) {
    this.#root = present && new Uint8Array(present);
  }

  look(): Promise<LevelState> {
    return Promise.resolve({ nodes: [], missing: [], spare: 0, canGiveBack: true, records: 1, isLocked: false });
  }

  async giveBack(): Promise<KeptRoot> {
    return { root: await this.recover(), unopened: [] };
  }

  /** Has the user save the new key as a file, and pick that file again. This proves that the file works before the vault is changed. */
  async prepare(root: Uint8Array): Promise<void> {
    if (!this.ask.newFile) {
      throw new TypeError("ask.newFile should be given for the holder own");
    }
    const file = await this.ask.newFile(root.slice());
    const back = rootInFile(file);
    const isSame = equalBytes(back, root);
    zero(file, back);
    if (!isSame) {
      throw new NewKeyError("wrongKey");
    }
  }

  deposit(root: Uint8Array): Promise<void> {
    zero(this.#root);
    this.#root = root.slice();
    return Promise.resolve();
  }

  recover(): Promise<Uint8Array> {
    return this.#root ? Promise.resolve(this.#root) : Promise.reject(new TypeError("root should be given for the holder own"));
  }

  destroyOthers(): Promise<void> {
    return Promise.resolve();
  }

  destroyAll(): Promise<void> {
    return Promise.resolve();
  }

  dispose(): void {
    zero(this.#root);
  }
}
