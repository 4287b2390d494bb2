import type { VaultEntry } from "../../log/entry.js";
import type { AttributeId, VaultContact, VaultItem } from "../results.js";
import type { GrantId } from "../sharing/results.js";
import type { VaultSlot } from "../slots/results.js";

/** The events of vault.md, section 10. */
export type VaultEvent = Exclude<VaultEntry["event"], "logContinued">;

/** What the vault's operator did with an account (accounts.md). With `shown`, the operator saw its sizes and counts. */
export type OperatorAct = "suspended" | "resumed" | "shown" | "destroyed";

export interface VaultHistoryEvent {
  /** By the vault's clock. */
  readonly time: Date;
  readonly event: VaultEvent;
  readonly attribute: AttributeId | undefined;
  /** 0 without an item. */
  readonly version: number;
  /** That version, if it is the user's and the account still has it. */
  readonly item: VaultItem | undefined;
  /** The other side of a grant, a withdrawal or a reading. The device knows it only if the user has shared something with them. */
  readonly other: VaultContact | undefined;
  /**
   * The user's grants that the event is about. The log does not name the grant of a reading. So a reading has every grant that let this
   * reader read this version at that time.
   */
  readonly grants: readonly GrantId[];
  /** For `keyringChanged`: the slot that was added or renamed then, if the vault still has it. */
  readonly slot?: VaultSlot;
  /**
   * For a reading: somebody used a recovery sheet. Without an item, they opened the vault. For `keyringChanged`: the sheet's pass was
   * added. The device knows the sheet's number only while the vault still has that pass.
   */
  readonly sheet?: { readonly number: number | undefined };
  /** If it is set, show it in place of `event`. */
  readonly operatorAct?: OperatorAct;
  /** For a reading: true if the user read something of others, false if a reader read the user's. Undefined if the history is too short to tell. */
  readonly isOwnReading: boolean | undefined;
}

/** The history of the user's account, from the vault's log. */
export interface VaultHistory {
  /** Newest first. Each entry of the log names the one before it, so none is missing in between. */
  readonly events: readonly VaultHistoryEvent[];
  /**
   * When each of the user's grants was last used. If the history is cut off, a missing grant may have been used too. The log names no
   * grant, so a reading counts for each grant that lets this reader read this version.
   */
  readonly lastRead: ReadonlyMap<GrantId, Date>;
  /** Whether the vault's signatures were checked with `logKeys`. If not, nothing was verified: the vault may have made up the whole list. */
  readonly isSigned: boolean;
  /** Whether the log has older events than these. */
  readonly isCutOff: boolean;
}
