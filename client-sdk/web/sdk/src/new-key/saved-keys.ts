import { madeFor } from "../keys/roots.js";
import { hashOf } from "../vault/formats/forms.js";
import { accountsOpenedBy } from "../vault/flows/shown-keyrings.js";
import type { VaultOptions } from "../vault/options.js";
import { NewKeyError } from "./errors.js";
import type { KeyToSave, NewKeyQuestions } from "./options.js";
import { mayDestroy } from "./rule.js";

/** Whether a key opens any vault of this user, including a vault that a reset has set aside. Check this before you destroy a key. */
export async function opensVault(key: Uint8Array, vault: VaultOptions): Promise<boolean> {
  return Object.values(await accountsOpenedBy(key, vault)).includes("opened");
}

/**
 * Like {@link opensVault}, but ignores the former keys that are embedded in `key`. The new key of an abandoned key replacement embeds the
 * present key, and would otherwise seem to be needed.
 */
async function isRootOfVault(key: Uint8Array, vault: VaultOptions): Promise<boolean> {
  return Object.values(await accountsOpenedBy(key, vault, { withCarried: false })).includes("opened");
}

/**
 * Tracks which keys the user has saved as files during one key replacement. Call {@link release} for a key before destroying it.
 * @internal
 */
export class SavedKeys {
  readonly #hashes = new Set<string>();

  /** @param offersEach Makes {@link release} offer every key as a file, also a key that may be destroyed unsaved. */
  constructor(
    private readonly ask: NewKeyQuestions,
    private readonly vault: VaultOptions | undefined,
    private readonly offersEach = false,
  ) {}

  /**
   * Offers the user a key as a file. It throws if saving is required and the user declines.
   * @param source The key, or a function that asks for the former secret and recovers the key.
   */
  async offer(
    source: Uint8Array | (() => Promise<Uint8Array>),
    { which, isRequired }: Pick<KeyToSave, "which" | "isRequired">,
  ): Promise<void> {
    let key = source instanceof Uint8Array ? source : undefined;
    const read = async (): Promise<Uint8Array> => (key ??= source instanceof Uint8Array ? source : await source());
    const isSaved = await this.ask.saveKey({ which, isRequired, needsSecret: !key, read });
    if (isRequired && !isSaved) {
      throw new NewKeyError("declined");
    }
    if (isSaved && key) {
      this.#hashes.add(hashOf(key));
    }
  }

  /** Returns if the root key may be destroyed. If it may still be needed, the user must first save it, or this throws. */
  async release(root: Uint8Array): Promise<void> {
    if (this.#hashes.has(hashOf(root))) {
      return;
    }
    const isNeeded = !this.vault || (await isRootOfVault(root, this.vault));
    const isRequired = !mayDestroy({ isSaved: false, isMade: madeFor(root) !== undefined, opensVault: isNeeded });
    if (isRequired || this.offersEach) {
      await this.offer(root, { which: "former", isRequired });
    }
  }
}
