/**
 * The steps that are left after a theft. Pure. In doubt, the recovered key counts as stolen: one replacement too many does no harm. The
 * former record goes last, so the custodians always keep a key that opens the vault.
 */
import type { RecordId } from "@custodian/client/custody";
import type { TheftMark } from "../theft-mark.js";

export type TheftStep = "settleOnPresent" | "withdraw" | "addRoot" | "deposit" | "recover" | "settle" | "replaceKeys" | "retire";

/** What the servers show about a recovered key that opens the vault. */
export interface TheftFindings {
  /** The mark of an unfinished walk, and only if the person says that they chose its secret after the theft. */
  readonly believed: TheftMark | undefined;
  readonly hasTwoRoots: boolean;
  readonly isMadeByApp: boolean;
  /** The other records that may hold another key. */
  readonly others: readonly RecordId[];
}

export interface TheftPlan {
  readonly steps: readonly TheftStep[];
  /** Whether the stolen key may open more than this vault. Then the person must have its file before the first step. */
  readonly mustKeepFormer: boolean;
  /** Whether the steps destroy a key that nobody has seen. Then the person must agree before the first step. */
  readonly destroysUnseen: boolean;
}

const WHOLE: readonly TheftStep[] = ["withdraw", "addRoot", "deposit", "recover", "settle", "replaceKeys", "retire"];

export function planOf({ believed, hasTwoRoots, isMadeByApp, others }: TheftFindings): TheftPlan {
  const destroysUnseen = others.some((id) => id !== believed?.former);
  if (!believed) {
    // The vault takes no third root, and the second one may be lost.
    return { steps: hasTwoRoots ? ["settleOnPresent", ...WHOLE] : WHOLE, mustKeepFormer: !isMadeByApp, destroysUnseen };
  }
  // Settling checks the root against the last Change that this device has seen. Without it, a vault could pass off a root that opens nothing.
  // Nothing shows whether the keys were replaced already, so they are replaced again. That also ends all grants.
  return {
    steps: WHOLE.slice(WHOLE.indexOf("settle")),
    mustKeepFormer: !(believed.hasVault && believed.wasMade),
    destroysUnseen,
  };
}
