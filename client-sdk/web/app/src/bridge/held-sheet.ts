/** Where somebody stands who has typed the code of a recovery sheet. */
import type { OpenedSheet, SheetCodeFault, SheetKind } from "@custodian/client/sheets";
import type { Level } from "../settings/levels.js";
import type { Problem } from "./problem.js";

export type SheetStage =
  | HeldSheetStatus
  /** The sheet opens nothing. */
  | { readonly name: "deleted" | "wornOut" | "damaged" }
  /** The key is back, and the vault does not let the sheet in. */
  | { readonly name: "noPass"; readonly login: OwnersLogin }
  /** The key is back, and the vault does not open for another reason. */
  | { readonly name: "vaultFails"; readonly problem: Problem }
  /** The key is back, and opens the vault of the person who is signed in. */
  | { readonly name: "own"; readonly level: Level }
  /** The key is back, and the app has no vault. */
  | { readonly name: "key" }
  | { readonly name: "reading" };

export type OwnersLogin = Pick<OpenedSheet, "issuer" | "subject">;

/** What the custodians say of a sheet whose key is not back yet. */
export interface HeldSheetStatus {
  readonly name: "idle" | "waiting" | "open" | "stopped";
  readonly kind: SheetKind;
  readonly waitMs: number;
  readonly created: Date | undefined;
  /** A waiting sheet opens then, and an open one closes. */
  readonly until: Date | undefined;
  /** Whether it belongs to the person who is signed in. */
  readonly isOwn: boolean;
  readonly canOpen: boolean;
  /** The operators that answer, and have not started the wait. */
  readonly unclaimed: readonly string[];
  /** The operators that do not answer. */
  readonly silent: readonly string[];
  /** How many more custodians it can lose, with the silent ones. */
  readonly margin: number;
}

/** Why a code leads nowhere. The person may have mistyped it, so it stays in its field. */
export type CodeFault = SheetCodeFault | "unknown";
