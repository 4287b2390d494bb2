/** What page and worker say to each other during a walk to a new key. The SDK takes the steps, and the page only asks and shows. */
import type { KeyToSave, LockOut, NewKeyGoal, NewKeyStep } from "@custodian/client/new-key";
import type { OwnSheet } from "@custodian/client/sheets";
import type { Level } from "../settings/levels.js";
import type { SheetsLeft } from "./sheets.js";

export interface WalkRequest {
  /** `leave` destroys a key that a move has left with the custodians. */
  readonly goal: NewKeyGoal | "leave";
  readonly newHolder?: Level;
  /** For a move to custodians who keep another key: the number of a fresh start. */
  readonly number?: number;
}

/** What the walk waits for. */
export type WalkPrompt =
  | { readonly name: "secret" | "showFile" | "giveUp" | "newSecret" | "newFile" | "done" }
  | { readonly name: "ownWalk"; readonly stored: Date | undefined }
  | { readonly name: "deleteSheets"; readonly sheets: readonly OwnSheet[] }
  | ({ readonly name: "saveKey" } & Omit<KeyToSave, "read">);

/** How far the walk is. */
export interface WalkStatus {
  readonly lockOut?: LockOut;
  /** Whether this walk has ended a recovery sheet, and a passkey. The page notes both. */
  readonly hadSheets?: boolean;
  readonly hadPasskeys?: boolean;
  readonly sheetsLeft?: SheetsLeft;
  readonly steps?: readonly NewKeyStep[];
  /** The place of the step that has begun last. */
  readonly at?: number;
}

/** What a walk that was broken off has left. */
export interface UnfinishedWalk {
  /** This tab has the new root of a move. */
  readonly hasLastSteps: boolean;
  /** The vault is from before this tab's root. It has last steps then, too. */
  readonly isFromBeforeNewKey: boolean;
  /** The reason is that this tab has the key file of a move that the person did not finish. */
  readonly isAbandoned: boolean;
  readonly hasTwoRoots: boolean;
  /** The person has reported a theft, and the stolen key may still work. */
  readonly isTheft: boolean;
}
