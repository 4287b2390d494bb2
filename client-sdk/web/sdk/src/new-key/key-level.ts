/** The one seam of the walk: somebody who can store a root, give it back, and destroy it. */
import { equalBytes, zero } from "../base/bytes.js";
import type { LeftoverRecord } from "../custody/results.js";
import type { NodeId } from "../custody/set.js";
import { rootInFile } from "../keys/roots.js";
import { NewKeyError } from "./errors.js";
import type { ReplacementTag } from "./replacement-tag.js";
import type { NewKeyQuestions } from "./options.js";

/** What a level shows without a secret. */
export interface LevelState {
  /** The nodes that a change needs. */
  readonly nodes: readonly NodeId[];
  /** Those of them that did not answer. */
  readonly missing: readonly NodeId[];
  /** How many of them a new record can do without. */
  readonly spare: number;
  readonly canGiveBack: boolean;
  /** How many records it may have. */
  readonly records: number;
  readonly isLocked: boolean;
}

/** A root that has just come from its level. The level zeroes it when it is disposed. */
export interface KeptRoot {
  readonly root: Uint8Array;
  /** When it was stored, as its device claimed. */
  readonly stored?: Date;
  /** The replacement tag of an unfinished walk, and the way to the key that this walk replaces. */
  readonly unfinished?: ReplacementTag & { readonly readFormer: () => Promise<Uint8Array> };
  /** The records beside it that nobody has opened. */
  readonly unopened: readonly LeftoverRecord[];
}

/** Whoever keeps the key at one level, for the time of one walk. */
export interface KeyLevel {
  look(): Promise<LevelState>;
  /** Of several roots, it gives one that `fits`. From now on, it destroys only the records that were there at this call. */
  giveBack(fits: (root: Uint8Array) => Promise<boolean>): Promise<KeptRoot>;
  /** Asks the user for all that {@link deposit} needs. */
  prepare(root: Uint8Array): Promise<void>;
  /** Stores a root, beside the one that it gave back. */
  deposit(root: Uint8Array, tag: Omit<ReplacementTag, "former"> | undefined): Promise<void>;
  /** Gives the deposited root back. */
  recover(): Promise<Uint8Array>;
  /** Keeps only the root that it gave back last. */
  destroyOthers(): Promise<void>;
  destroyAll(): Promise<void>;
  dispose(): void;
}

/** The user's own file. Only they can destroy it. */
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

  /** The file must work before the vault gets a second root. */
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
