import type { CustodianClient } from "../custody/client.js";
import type { CallOptions, CustodianClientOptions } from "../custody/options.js";
import type { AddressChange } from "../notices/results.js";
import type { TransportOptions } from "../transport/server.js";
import type { VaultClient } from "../vault/client.js";
import type { LateDelete, SheetKind } from "./results.js";

export interface ListSheetsOptions extends CallOptions {
  /** The user's key. With it, the list says which sheets hold it. */
  readonly key?: Uint8Array;
}

/** An owner who has the key. */
export interface OwnerOptions extends CallOptions {
  /** A client of `forRestart` has the same sheets as the first one. */
  readonly custodians: CustodianClient;
  /** The SDK works on a copy. */
  readonly key: Uint8Array;
  /** The open vault, if the key is its root. It keeps a pass for each sheet, with which the holder reads. */
  readonly vault?: VaultClient;
  /**
   * Stores the Deletes that nodes have missed, so that the account can send them later.
   * @internal
   */
  readonly keepLateDeletes?: (deletes: readonly LateDelete[]) => Promise<void>;
}

export interface TidyOptions extends OwnerOptions {
  /** A walk to a new key is unfinished, so nothing may change. The SDK itself sees only a vault with two roots. Default false. */
  readonly isWalking?: boolean;
}

export interface NewSheetOptions extends OwnerOptions {
  readonly kind: SheetKind;
  /** Whole seconds, from 1 to 90 days. Only nodes for trials take less. Default 7 days for the drawer, and else 30. */
  readonly waitMs?: number;
  /** Such as "For Erik". It has at most 48 bytes in UTF-8. Only the key reads it, and nothing changes it. Default: none. */
  readonly label?: string;
  /**
   * Vouches that the key has at least 32 random bytes, and follows from no passphrase. Each node could test guesses at it. A key from
   * `makeRoot` or from the command `custody` needs no such word. Default false.
   */
  readonly isKeyRandom?: boolean;
  /** Where the servers shall tell the owner of a claim. `finish` sets them. Default: the addresses stay as they are. */
  readonly addresses?: AddressChange;
}

export interface SheetHolderOptions extends TransportOptions, Pick<CustodianClientOptions, "patienceMs" | "argon2id"> {
  /** The client of the user who is logged in, if anybody is. The owner's login opens a sheet for the drawer at once. */
  readonly login?: CustodianClient;
}
