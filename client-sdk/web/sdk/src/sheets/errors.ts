import { CustodyError } from "../custody/errors.js";
import type { NodeOutcomes } from "../custody/results.js";
import type { NodeId } from "../custody/set.js";

const PROBLEMS = {
  keyNotRandom: "a sheet takes only a key of at least 32 bytes that a client made, or that isKeyRandom vouches for",
  noFreeNumber: "the user has nine sheets; delete one first",
  waitTooShort: "some nodes ask for a longer wait",
  wrongGroup: "this is not the last group of the code",
  notStored: "not every server has stored its part of the sheet; try again, or give the sheet up",
  numberTaken: "another device has used or cleared this sheet's number; give the sheet up, and print a new one",
  otherKey: "the sheet holds another key, so this key cannot delete it; it can be stopped",
  unknown: "the nodes have no sheet with this code",
  deleted: "the sheet was deleted",
  wornOut: "the sheet no longer works, because too many of its custodians have closed",
  stopped: "the owner has stopped the sheet",
  notClaimed: "the sheet's wait has not begun; claim it",
  waiting: "the sheet's wait is not over",
  damaged: "this version cannot read the sheet; update the app",
};

export type SheetProblem = keyof typeof PROBLEMS;

/** A recovery sheet cannot be made, deleted or opened. Nodes that fail are a `TooFewNodesError` or a `TokenRejectedError`, as always. */
export class SheetError extends CustodyError {
  override readonly name = "SheetError";
  override readonly isTransient: boolean;
  /** With `waitTooShort` and `notStored`: these nodes, or the vault. */
  readonly missing: readonly NodeId[];
  /** With `waiting`: when the sheet opens. */
  readonly until: Date | undefined;

  /** @internal */
  constructor(
    readonly problem: SheetProblem,
    nodes?: NodeOutcomes,
    { missing = [], until }: Partial<Pick<SheetError, "missing" | "until">> = {},
  ) {
    super(missing.length > 0 ? `${PROBLEMS[problem]} (${missing.join(", ")})` : PROBLEMS[problem], nodes);
    this.isTransient = problem === "notStored" || problem === "waiting";
    this.missing = missing;
    this.until = until;
  }
}
