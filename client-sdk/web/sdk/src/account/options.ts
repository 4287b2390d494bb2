import type { RootHolder } from "../keys/roots.js";
import type { NewKeyOptions } from "../new-key/options.js";
import type { NoteStore } from "./notes.js";

/** Keeps one text for one user, on the device or at the app's backend. Without the user's key, the text tells nothing. */
export interface OwnerKeyStore {
  /** The text that was saved last, if there is one. */
  load(): string | null | undefined | Promise<string | null | undefined>;
  /** It is called after each use of the secret. If it fails, the account goes on. */
  save(sealed: string): unknown;
}

export interface OwnerKeyOptions {
  /**
   * Lets an account without a vault change a forgotten secret. It gets the record's owner key, sealed under the user's key. Whoever has
   * this text, the key and the login can replace or delete what the custodians keep.
   */
  readonly ownerKeyStore?: OwnerKeyStore;
  /** Declares that the app's own keys have 32 random bytes or more, and come from no password. {@link ownerKeyStore} needs that. */
  readonly isKeyRandom?: boolean;
}

export interface AccountOptions extends OwnerKeyOptions {
  /** Default: the account remembers its notes only while it lives. */
  readonly notes?: NoteStore;
  /** Runs a change that the account makes in the background. An app with several tabs can take a lock here. Default: it runs at once. */
  readonly inTurn?: (change: () => Promise<unknown>) => Promise<unknown>;
  /** The key is back, and the vault begins to open. A large one takes a while. */
  readonly onOpeningVault?: () => void;
}

export interface KeyOptions {
  /** The key comes from the app's own storage, and not from the user's file. Default false. */
  readonly isCopy?: boolean;
  /** Who keeps the key. Default: what its first line says. In doubt, the custodians. */
  readonly level?: RootHolder;
}

/** The account fills in the servers, the level and the present key. */
export interface ReplaceKeyOptions extends Omit<
  NewKeyOptions,
  "custodians" | "service" | "vault" | "holder" | "root" | "leavesVaultOut" | "progress" | "signal"
> {
  /** A free number of `starts`, if the key moves to custodians who keep another one. */
  readonly start?: number;
}
