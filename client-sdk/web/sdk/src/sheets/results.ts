import type { NodeOutcomes, RecordId } from "../custody/results.js";
import type { NodeId } from "../custody/set.js";

/** A sheet for the `drawer` opens at once with the owner's login. One for somebody `trusted` opens only after the wait. */
export type SheetKind = "drawer" | "trusted";

/** `waiting`: somebody has claimed the sheet. `open`: the wait is over, and its code gives the key. */
export type SheetState = "idle" | "waiting" | "open" | "stopped";

/** A sheet as its owner sees it. One node's word is enough for a claim or an opening. */
export interface OwnSheet {
  /** 1 to 9. It is the first character of the code. */
  readonly number: number;
  readonly id: RecordId;
  /** A deleted sheet is listed only if somebody has opened it. It has no kind, wait or date. */
  readonly state: SheetState | "deleted";
  readonly kind: SheetKind | undefined;
  readonly waitMs: number | undefined;
  /** As the device that made it claimed. */
  readonly created: Date | undefined;
  readonly claimed: Date | undefined;
  /** A waiting sheet opens no sooner than this. An open one closes then. */
  readonly until: Date | undefined;
  /** When somebody last opened it after the wait. They may have the key. */
  readonly evaluatedByToken: Date | undefined;
  /** Whether a node waits, or is open for a claim from after that opening. Warn of it also if the user knows who opened the sheet. */
  readonly hasUnusedClaim?: boolean;
  /** One id for each node that shows a claim. A new claim has new ids. */
  readonly claimIds?: readonly string[];
  /** One id for each node that shows an opening after the wait. Warn unless the user knows them all. */
  readonly openingIds?: readonly string[];
  /** When somebody last opened it at once, with the owner's login. */
  readonly evaluatedByLogin: Date | undefined;
  /** One id for each node that shows such an opening. It may have been a thief's, so warn unless the user knows them all. */
  readonly loginOpeningIds?: readonly string[];
  /** Undefined if no key was given. A sheet of another key may be the only way to a former vault, so never stop it unasked. */
  readonly holdsKey: boolean | undefined;
  /** Undefined if it has none, if it is deleted, or if its key was not given. */
  readonly label?: string | undefined;
  /** The nodes that show it stopped. While a node is silent, the state is still `idle`. */
  readonly stoppedAt: readonly NodeId[];
  /** Its nodes that may still give their share: those that show it otherwise, and silent and unknown ones. */
  readonly notStoppedAt: readonly NodeId[];
  /** Whether so many nodes have stopped it that it opens only if one of them cheats. */
  readonly isStoppedInEffect: boolean;
  /**
   * Whether a threshold of its nodes have deleted it, so that it opens only if one of them cheats. The other fields describe its remains at
   * nodes that missed the deletion. Warn of no claim then, but still of an opening.
   */
  readonly isDeletedInEffect?: boolean;
  /** Nodes that lack it, or that have not stopped it although others have. Another stop, resume or deletion repairs that. */
  readonly disagreeing: readonly NodeId[];
  /** How many more custodians it can lose. Silent and unknown ones count as having it. Undefined if it is deleted. */
  readonly margin: number | undefined;
  /** False if its margin is below 0. Its page does not work. */
  readonly canBeHeld: boolean;
  /** One of its nodes is retired or gone. Or one lacks it, and its margin is at most 1. Offer a new sheet of its kind, wait and label. */
  readonly shouldBeReplaced: boolean;
  /**
   * If it should be replaced: the number of the later sheet of its key, kind, wait and label that is in order. Undefined if none or several
   * match. That sheet may still be for somebody else, so delete this one only when the user says so.
   */
  readonly successor: number | undefined;
  /** Its nodes that the set file does not name. The file may be older than the sheet. */
  readonly unknownNodes: readonly NodeId[];
  /** The nodes that show it. */
  readonly nodes: readonly NodeId[];
}

export type SheetName = Pick<OwnSheet, "number" | "id">;

export interface SheetList {
  /** In the order of their numbers. */
  readonly sheets: readonly OwnSheet[];
  /** Nodes that gave no usable answer. They may know of a claim. */
  readonly silent: readonly NodeId[];
  /** The shortest wait that every answering node takes. A day if none has said it. */
  readonly shortestWaitMs: number;
  /** The number that a new sheet would get. Undefined if all nine are in use. */
  readonly freeNumber: number | undefined;
  readonly nodes: NodeOutcomes;
}

export interface TidiedSheets extends SheetList {
  /** Why the passes may not match the sheets yet. Usually a `VaultError`. The next tidying tries again. */
  readonly vaultError: Error | undefined;
  /**
   * The sheets that give the key, but open no vault, because the vault still lacks their pass. Tell the user: only their login can add it.
   * It is empty if the passes could not be read; {@link vaultError} then says why.
   */
  readonly withoutPass: readonly RecordId[];
}

/** `openedByToken`: somebody got the key after the wait. `openedByLogin`: somebody got it at once, with the owner's login. */
export type SheetEventKind =
  "made" | "claimed" | "openedByToken" | "openedByLogin" | "stopped" | "resumed" | "deleted" | "destroyedByOperator";

/** An event of one sheet, as one or more nodes report it. */
export interface SheetEvent extends SheetName {
  /** The earliest that a node reports. */
  readonly time: Date;
  readonly kind: SheetEventKind;
  readonly nodes: readonly NodeId[];
}

export interface SheetHistory {
  /** Newest first. */
  readonly events: readonly SheetEvent[];
  /** A node with a log that is not in order is `faulty`, and its events are left out. */
  readonly nodes: NodeOutcomes;
  /** The nodes in `logKeys` that have signed the log of each number in use. No node signs which numbers those are. */
  readonly signedBy: readonly NodeId[];
  /** Nodes that have older events than those shown here. */
  readonly cutOff: readonly NodeId[];
}

/** The result of stopping, resuming or deleting. */
export interface SheetChange {
  /** If it is false, make the same call again. */
  readonly isComplete: boolean;
  /** Nodes that may not have done it. */
  readonly missing: readonly NodeId[];
  /** Whether enough nodes have done it. A stopped or deleted sheet then opens only if a custodian cheats, and a resumed one works. */
  readonly isInEffect: boolean;
  /** The wait that a node named. It resumes a sheet only once a day. */
  readonly retryAfterMs: number | undefined;
  readonly nodes: NodeOutcomes;
}

/** The result of deleting all sheets of a key. */
export interface SheetsDeletion extends SheetChange {
  /** The sheets that some of the missing nodes may still have, as they were before. */
  readonly left: readonly OwnSheet[];
}

/** A signed Delete that one node has missed. It is no secret: it deletes only this sheet, and only together with the owner's login. */
export interface LateDelete extends SheetName {
  readonly node: NodeId;
  /** In base64url. */
  readonly signature: string;
}

/** A sheet as somebody with its code sees it. */
export interface HeldSheet {
  readonly number: number;
  readonly state: SheetState;
  readonly kind: SheetKind;
  readonly waitMs: number;
  readonly created: Date | undefined;
  /** A waiting sheet opens then. An open one closes then. */
  readonly until: Date | undefined;
  /** Whether the owner is the user who is logged in. */
  readonly isOwn: boolean;
  /** Whether `open` works now: the sheet is open, or it is from this user's own drawer. */
  readonly canOpen: boolean;
  /** Nodes at which no wait runs. Another claim starts it there. */
  readonly unclaimed: readonly NodeId[];
  /** The sheet's nodes that gave no usable answer, or that the set file does not name. Gone ones are left out. */
  readonly silent: readonly NodeId[];
  /** How many more custodians it can lose. The silent ones count as having it. */
  readonly margin: number;
  readonly nodes: NodeOutcomes;
}
