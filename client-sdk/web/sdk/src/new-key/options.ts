import type { RecoverResult } from "../custody/recover-result.js";
import type { LeftoverRecord } from "../custody/results.js";
import type { NodeId } from "../custody/set.js";
import type { RootHolder } from "../keys/roots.js";
import type { UserServers } from "../servers/user-servers.js";
import type { OwnSheet } from "../sheets/results.js";
import type { NewKeyGoal, NewKeyStep } from "./rule.js";

/** `unsupported`: the server is too old for this call, so a thief's login lasts there until it ends by itself. */
export type LoginsEnded = "ended" | "unsupported" | "failed";

/** What is safe by now. */
export interface LockOut {
  /** Undefined if no vault was named. */
  readonly vault: LoginsEnded | undefined;
  /** The nodes of the custodians and of the service. */
  readonly nodes: ReadonlyMap<NodeId, LoginsEnded>;
  /** Whether nobody can read what the user, or the thief, has shared. */
  readonly isSharingEnded: boolean;
}

/** A key that the user should have as a file. */
export interface KeyToSave {
  /** `former`: it is about to be destroyed, and may open what the new key does not. `new`: a thief may still replace it at its level. */
  readonly which: "former" | "new";
  /** If it is true and the user does not save the key, the walk stops. */
  readonly isRequired: boolean;
  /** Whether {@link read} asks for the former secret. The walk that was broken off has then offered this key already. */
  readonly needsSecret: boolean;
  /** Gives the key. The SDK zeroes it later. After a wrong secret, it may be called again. */
  readonly read: () => Promise<Uint8Array>;
}

/** What a walk asks the user. To stop the walk, throw. */
export interface NewKeyQuestions {
  /**
   * Asks for a secret of the custodians. `present` is the one that recovers now. After a broken walk, that is the new one if it works.
   * A wrong secret ends the walk with a `WrongSecretError`.
   */
  readonly secret?: (which: "present" | "former" | "new") => string | Promise<string>;
  /** Offers a key as a file. Returns whether the user has that file now. */
  readonly saveKey: (key: KeyToSave) => boolean | Promise<boolean>;
  /** For the level `own`: has the user save the new key, and pick that file again. Returns the file's content, which the SDK zeroes. */
  readonly newFile?: (key: Uint8Array) => Uint8Array | Promise<Uint8Array>;
  /**
   * The key seems to be from a walk that was broken off, but a thief who knows a secret can fake that. Returns whether the user chose this
   * secret after the theft, and no device was stolen since. Default no: the walk begins again.
   */
  readonly isOwnWalk?: (stored: Date | undefined) => boolean | Promise<boolean>;
  /** Returns whether the walk may destroy these records, which the secret does not open. Default no: the walk stops. */
  readonly giveUpOthers?: (records: readonly LeftoverRecord[]) => boolean | Promise<boolean>;
  /**
   * These recovery sheets hold the present key, so the walk deletes them. Returns whether it may go on. Default yes: a sheet of a stolen key
   * is of use only to a thief.
   */
  readonly deleteSheets?: (sheets: readonly OwnSheet[]) => boolean | Promise<boolean>;
}

export interface FormerKeyOptions extends UserServers {
  /** Who keeps the key. */
  readonly holder: RootHolder;
  /**
   * A recovery from the custodians that the user has just made, or a function that makes one when the walk needs it. The caller disposes
   * it. Without this, the walk asks for the secret itself.
   */
  readonly recovered?: RecoverResult | (() => Promise<RecoverResult>);
  readonly ask: NewKeyQuestions;
}

export interface NewKeyOptions extends FormerKeyOptions {
  readonly goal: NewKeyGoal;
  /** Who keeps the new key: `custodians` or `own`. Default: the present level. */
  readonly newHolder?: RootHolder;
  /**
   * The root that this device has, if any. With it, the walk ends all sharing before it asks a node. For the level `own` it is needed,
   * and must come from the user's file.
   */
  readonly root?: Uint8Array;
  /** The new key, if the app makes its own. Default: one from `makeRoot`. */
  readonly newKey?: Uint8Array;
  /**
   * Whether the walk may add lines to {@link newKey} also if the key stays with the custodians. With these lines, it opens backups of the
   * vault from before the walk. Default false: the key stays byte for byte.
   */
  readonly mayExtendNewKey?: boolean;
  /** Finishes a walk although the vault that it was changing is gone. Pass no `vault` with it. */
  readonly leavesVaultOut?: boolean;
  /**
   * Gets the new key once it has come back from its level, while the former one is still there. Keep it on the device, or move other data
   * to it. After a crash it is called again. The SDK zeroes the key later.
   */
  readonly useNewKey?: (key: Uint8Array) => void | Promise<void>;
  /** After a theft, says what is safe by now: before the first question, and again if the sharing could end only with the secret. */
  readonly onLockOut?: (lockOut: LockOut) => void;
  /** These nodes may still have sheets of the former key. The walk goes on. Stop the sheets when the nodes are back. */
  readonly onSheetsLeft?: (left: readonly OwnSheet[], missing: readonly NodeId[]) => void;
  /**
   * Gets the new record at the end of a walk without a vault.
   * @internal
   */
  readonly keepOwnerKey?: (recovered: RecoverResult, isAlone: boolean) => Promise<void>;
  /** A step begins. */
  readonly onStep?: (at: number, steps: readonly NewKeyStep[]) => void;
}
