import type { PasskeyOwner, SealedRoot } from "./sealing.js";

/** The slots that the vault shows to a login. Nothing of them is verified, so they have no names. */
export interface FoundSlots {
  /** For `openRoot`. */
  readonly owner: PasskeyOwner;
  readonly slots: readonly SealedRoot[];
  /** Those of accounts that a reset has replaced. With their root, `undoReset` brings such an account back. */
  readonly older: readonly SealedRoot[];
}

/** A slot that the account's present key has signed. */
export interface VaultSlot extends SealedRoot {
  readonly id: string;
  /** The vault's operator can read it. */
  readonly name: string;
  readonly added: Date;
}
