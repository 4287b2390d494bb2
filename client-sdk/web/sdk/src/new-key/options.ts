import type { RecoverResult } from "../custody/recover-result.js";
import type { LeftoverRecord } from "../custody/results.js";
import type { NodeId } from "../custody/set.js";
import type { RootHolder } from "../keys/roots.js";
import type { UserServers } from "../servers/user-servers.js";
import type { LateDelete, OwnSheet } from "../sheets/results.js";
import type { NewKeyGoal, NewKeyStep } from "./rule.js";

/** Whether a server has ended the user's older logins. */
export type LoginsEnded = "ended" | "failed";

/** The result of locking a thief out: which servers have ended the older logins, and whether sharing has ended. */
export interface LockOut {
  /** Whether the vault has ended the older logins. Undefined if the caller passed no vault. */
  readonly vault: LoginsEnded | undefined;
  /** For each node of the custodians and of the service, whether it has ended the older logins. */
  readonly nodes: ReadonlyMap<NodeId, LoginsEnded>;
  /** Whether nobody can read what the user, or the thief, has shared. */
  readonly isSharingEnded: boolean;
}

/** A key that the user should have as a file. */
export interface KeyToSave {
  /**
   * `former`: the replaced key. It is about to be destroyed, and may open data that the new key does not. `new`: the new key, after a
   * failure. The thief may still be able to replace its record at the nodes.
   */
  readonly which: "former" | "new";
  /** Whether the user must save the key. If they then do not, the key replacement stops. */
  readonly isRequired: boolean;
  /** Whether {@link read} asks the user for the former secret. That happens only when an interrupted key replacement is resumed. */
  readonly needsSecret: boolean;
  /** Returns the key, which the SDK zeroes later. If it fails for a wrong secret, you can call it again. */
  readonly read: () => Promise<Uint8Array>;
}

/** The callbacks through which a key replacement asks the user. To cancel the replacement, throw from a callback. */
export interface NewKeyQuestions {
  /**
   * Asks the user for a secret for the custodians. `present` is the secret that recovers the key now: after an interrupted replacement,
   * that is the new secret if it already works. A wrong secret ends the replacement with a `WrongSecretError`.
   */
  readonly secret?: (which: "present" | "former" | "new") => string | Promise<string>;
  /** Offers a key as a file. Returns whether the user has that file now. */
  readonly saveKey: (key: KeyToSave) => boolean | Promise<boolean>;
  /**
   * If only the user will keep the new key: has them save it, and pick that file again. Returns the file's content, which the SDK zeroes.
   */
  readonly newFile?: (key: Uint8Array) => Uint8Array | Promise<Uint8Array>;
  /**
   * Called if the recovered key seems to be the new key of an interrupted replacement, which a thief who knows a secret can fake. Return
   * whether the user chose this secret after the theft, and no device was stolen since. Default no: this key is replaced, too.
   */
  readonly isOwnWalk?: (stored: Date | undefined) => boolean | Promise<boolean>;
  /** Asks whether these records, which the user's secret has not opened, may be destroyed. Default no: the key replacement stops. */
  readonly giveUpOthers?: (records: readonly LeftoverRecord[]) => boolean | Promise<boolean>;
  /**
   * Asks whether the recovery sheets of the key that is being replaced may be deleted. If not, the replacement stops. Default yes: a sheet
   * of a stolen key is of use only to a thief.
   */
  readonly deleteSheets?: (sheets: readonly OwnSheet[]) => boolean | Promise<boolean>;
}

export interface FormerKeyOptions extends UserServers {
  /** Who keeps the key. */
  readonly holder: RootHolder;
  /**
   * A recovery from the custodians that the user has just made, or a function that makes one on demand. The caller disposes the recovery.
   * Without this option, the SDK asks for the secret itself.
   */
  readonly recovered?: RecoverResult | (() => Promise<RecoverResult>);
  readonly ask: NewKeyQuestions;
}

export interface NewKeyOptions extends FormerKeyOptions {
  readonly goal: NewKeyGoal;
  /** Who keeps the new key: `custodians` or `own`. Default: whoever keeps the present key. */
  readonly newHolder?: RootHolder;
  /**
   * The present root key, if this device has it. After a theft, it lets the SDK end all sharing without waiting for a recovery. If only the
   * user keeps the key, it is required, and must come from their key file.
   */
  readonly root?: Uint8Array;
  /** The new key, if the app makes its own. Without a vault, it is required if the app made the present key. Default: one from `makeRoot`. */
  readonly newKey?: Uint8Array;
  /**
   * Whether the SDK may append the vault's former keys to {@link newKey}, also if the key stays with the custodians. The new key then opens
   * backups of the vault from before the replacement. Default false: the key stays byte for byte.
   */
  readonly mayExtendNewKey?: boolean;
  /** Finishes an interrupted key replacement although the vault that it was changing no longer exists. Pass no `vault` with this option. */
  readonly leavesVaultOut?: boolean;
  /**
   * Called with the new key after it was stored and read back, and before the former key is destroyed. Keep the key on the device, or move
   * other data to it. If the replacement is resumed after a crash, this is called again. The SDK zeroes the key afterwards.
   */
  readonly useNewKey?: (key: Uint8Array) => void | Promise<void>;
  /**
   * After a theft, reports which logins have ended and whether sharing has. It is called before the first question. If sharing had not
   * ended then, it is called again once the present key is recovered.
   */
  readonly onLockOut?: (lockOut: LockOut) => void;
  /**
   * Called if the `missing` nodes may still have recovery sheets of the former key. The key replacement continues. An account deletes
   * those sheets at a later unlocking on this device. Without an account, stop them when the nodes answer again.
   */
  readonly onSheetsLeft?: (left: readonly OwnSheet[], missing: readonly NodeId[]) => void;
  /**
   * Stores the Deletes of those sheets, so that the account can send them later.
   * @internal
   */
  readonly keepLateDeletes?: (deletes: readonly LateDelete[]) => Promise<void>;
  /**
   * Called at the end of a key replacement without a vault, so that the account can store the new record's owner key with the app. That key
   * can change a forgotten secret.
   * @internal
   */
  readonly keepOwnerKey?: (recovered: RecoverResult, isAlone: boolean) => Promise<void>;
  /** Called before each step of the key replacement, with that step's index in `steps`. */
  readonly onStep?: (at: number, steps: readonly NewKeyStep[]) => void;
}
