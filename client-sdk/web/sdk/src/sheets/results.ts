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
  /** When somebody last opened it at once, with the owner's login. */
  readonly evaluatedByLogin: Date | undefined;
  /** Undefined if no key was given. A sheet of another key may be the only way to a former vault, so never stop it unasked. */
  readonly holdsKey: boolean | undefined;
  /** The nodes that show it stopped. While a node is silent, the state is still `idle`. */
  readonly stoppedAt: readonly NodeId[];
  /** Nodes that lack it, or that have not stopped it although others have. Another stop, resume or deletion mends that. */
  readonly disagreeing: readonly NodeId[];
  /** False if too few nodes have it. Its page does not work. */
  readonly canBeHeld: boolean;
  /** It has lost a node, and has at most one to spare. Ask the user to make a new one. */
  readonly shouldBeReplaced: boolean;
  /** The nodes that show it. */
  readonly nodes: readonly NodeId[];
}

export type SheetName = Pick<OwnSheet, "number" | "id">;

export interface SheetList {
  /** In the order of their numbers. */
  readonly sheets: readonly OwnSheet[];
  /** Nodes that gave no usable answer. They may know of a claim. */
  readonly silent: readonly NodeId[];
  /** Nodes whose version has no sheets. */
  readonly tooOld: readonly NodeId[];
  /** The shortest wait that every answering node takes. A day if none has said it. */
  readonly shortestWaitMs: number;
  /** The number that a new sheet would get. Undefined if all nine are in use. */
  readonly freeNumber: number | undefined;
  readonly nodes: NodeOutcomes;
}

export interface TidiedSheets extends SheetList {
  /** Why the passes may not match the sheets yet. Usually a `VaultError`. The next tidying tries again. */
  readonly vaultError: Error | undefined;
}

/** The result of stopping, resuming or deleting. */
export interface SheetChange {
  /** If it is false, make the same call again. */
  readonly isComplete: boolean;
  /** Nodes that may not have done it. */
  readonly missing: readonly NodeId[];
  /** The wait that a node named. It resumes a sheet only once a day. */
  readonly retryAfterMs: number | undefined;
  readonly nodes: NodeOutcomes;
}

/** The result of deleting all sheets of a key. */
export interface SheetsDeletion extends SheetChange {
  /** The sheets that some of the missing nodes may still have, as they were before. */
  readonly left: readonly OwnSheet[];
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
  /** The sheet's nodes that gave no usable answer. */
  readonly silent: readonly NodeId[];
  readonly nodes: NodeOutcomes;
}
