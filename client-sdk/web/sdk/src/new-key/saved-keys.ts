import { madeFor } from "../keys/roots.js";
import { hashOf } from "../vault/formats/forms.js";
import { accountsOpenedBy } from "../vault/flows/shown-keyrings.js";
import type { VaultOptions } from "../vault/options.js";
import { NewKeyError } from "./errors.js";
import type { KeyToSave, NewKeyQuestions } from "./options.js";
import { mayDestroy } from "./rule.js";

/** Whether a key opens any account of this login that the vault shows, also one that a reset has set aside. Ask before you destroy a key. */
export async function opensVault(key: Uint8Array, vault: VaultOptions): Promise<boolean> {
  return Object.values(await accountsOpenedBy(key, vault)).includes("opened");
}

/** The same without the keys that it carries. The root of an abandoned walk carries the present one, and nothing needs it. */
async function isRootOfVault(key: Uint8Array, vault: VaultOptions): Promise<boolean> {
  return Object.values(await accountsOpenedBy(key, vault, { withCarried: false })).includes("opened");
}

/**
 * The keys that the user has saved as files during one walk. Every root passes {@link release} before it is destroyed.
 * @internal
 */
export class SavedKeys {
  readonly #hashes = new Set<string>();

  /** @param offersEach Nobody has offered the roots before, so {@link release} does that also if they may go unsaved. */
  constructor(
    private readonly ask: NewKeyQuestions,
    private readonly vault: VaultOptions | undefined,
    private readonly offersEach = false,
  ) {}

  /** @param source The key, or the way to it if that needs the former secret. */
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

  /** Returns once the root may be destroyed. */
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
