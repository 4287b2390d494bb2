import type { NewKeyOptions } from "../new-key/options.js";
import type { RootHolder } from "../new-key/roots.js";
import type { NoteStore } from "./notes.js";

export interface AccountOptions {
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
