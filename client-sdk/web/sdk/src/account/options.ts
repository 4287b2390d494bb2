import type { RootHolder } from "../keys/roots.js";
import type { NewKeyOptions } from "../new-key/options.js";
import type { NoteStore } from "./notes.js";

/**
 * Keeps one user's encrypted owner key as a text, on the device or at the app's backend. The owner key can change a forgotten secret. Only
 * the user's key decrypts it.
 */
export interface OwnerKeyStore {
  /**
   * Whether the store keeps one text for each name. Set it for a backend: with only one text, a thief of the login can overwrite it. Never
   * list or evict the names, and limit the new ones by the day. Without this option, `load` and `save` get no name.
   */
  readonly hasNames?: boolean;
  /** The text that was saved last under this name, if there is one. A name is `default`, or has 64 hexadecimal digits. */
  load(name?: string): string | null | undefined | Promise<string | null | undefined>;
  /** Stores the encrypted owner key. The account calls it after each use of the secret, and ignores a failure. */
  save(sealed: string, name?: string): unknown;
}

export interface OwnerKeyOptions {
  /**
   * Lets an account without a vault change a forgotten secret. It gets the record's owner key, sealed under the user's key. Whoever has
   * this text, the key and the login can replace or delete what the custodians keep.
   */
  readonly ownerKeyStore?: OwnerKeyStore;
  /**
   * Declares that the app's own keys have 32 random bytes or more, and come from no password. {@link ownerKeyStore} needs that. Without a
   * vault, it also lets the device recognise the key, for example to keep the warning of a theft when the user only changes the secret.
   */
  readonly isKeyRandom?: boolean;
}

export interface AccountOptions extends OwnerKeyOptions {
  /** Where the device keeps its notes about the user. Default: in memory, for the life of the account object. */
  readonly notes?: NoteStore;
  /**
   * Wraps each change of the key that the account makes in the background. An app with several tabs can take a lock here. Default: the
   * change runs at once.
   */
  readonly inTurn?: (change: () => Promise<unknown>) => Promise<unknown>;
  /** Called when the account has the key and begins to open the vault. A large vault takes a while to open. */
  readonly onOpeningVault?: () => void;
}

export interface KeyOptions {
  /** The key comes from the app's own storage, and not from the user's file. Default false. */
  readonly isCopy?: boolean;
  /**
   * Who keeps the key. Default: the service, the custodians or the user, whichever the key's first line names; in doubt, the custodians.
   */
  readonly level?: RootHolder;
}

/** The options of `UnlockedAccount.replaceKey`. The account supplies the servers, the present key, and who keeps it. */
export interface ReplaceKeyOptions extends Omit<
  NewKeyOptions,
  "custodians" | "service" | "vault" | "holder" | "root" | "leavesVaultOut" | "progress" | "signal"
> {
  /** An unused enrolment number from `starts`. It is needed if the new key goes to custodians who already keep another key of the user. */
  readonly start?: number;
}

export interface PracticeOptions {
  /** When the user last chose to be asked later. Practice is then not due for a week. Your app stores this time. */
  readonly putOff?: Date;
  /** The time to answer for, such as a later one in a test. Default: the device's time. */
  readonly now?: Date;
}
