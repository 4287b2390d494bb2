/** What the worker tells the page unasked. The page always has the last value of each topic. */
import type { CustodyStage } from "@custodian/client/custody";
import type { PasskeyInput } from "@custodian/client/passkey";
import type { ListProgress, VaultStage } from "@custodian/client/vault";
import type { Level } from "../settings/levels.js";
import type { SheetStage } from "./held-sheet.js";
import type { Problem } from "./problem.js";
import type { SheetOverview } from "./sheets.js";
import type { Stage } from "./stage.js";

export interface Topics {
  readonly stage: Stage;
  /** Who holds the key. It counts once the key is back. */
  readonly level: Level;
  /** How far the running work with the custodians is. */
  readonly step: Step | undefined;
  /** It rises when the vault may have changed. */
  readonly revision: number;
  /** It rises when the page has asked the servers for changes. Readings of shares change no vault, so only this tells of them. */
  readonly refreshes?: number;
  /** It rises when a tab of this browser may have changed what the custodians keep. */
  readonly keyChanges: number;
  /** How many operations are running that the user should not break off. */
  readonly busy: number;
  /** How many steps with the secret or the key are running that the person has begun. Only their screen can show the outcome. */
  readonly keyWork?: number;
  /** The person's own recovery sheets. Undefined until the custodians have answered. */
  readonly sheets?: SheetOverview;
  /** A sign-up has found a key already, usually because another tab or device was faster. */
  readonly isSetUpElsewhere?: boolean;
  readonly passkeys?: PasskeyOffer;
  readonly transfers?: TransferList;
  /** Undefined unless the worker has the code of a recovery sheet. */
  readonly heldSheet?: SheetStage;
}

export interface Step {
  readonly name: CustodyStage | "resending" | "checking" | "opening" | ListProgress["stage"];
  readonly done: number;
  readonly total: number;
}

/** The passkeys that may open the vault. Only the vault vouches for them. */
export interface PasskeyOffer {
  readonly inputs: readonly PasskeyInput[];
  /** False if all of them belong to a vault that a reset has replaced. The person may have given that one up. */
  readonly isFirstChoice: boolean;
  /** Whether the other way in is a key file, as far as this browser knows. */
  readonly hasKeyFile: boolean;
}

export interface Transfer {
  readonly id: number;
  readonly name: string;
  readonly size: number;
  /** The person decides after `changed`: an item has the name. And after `superseded` and `removed`: it would undo a later step. */
  readonly state: "queued" | "comparing" | VaultStage | "failed" | "changed" | "superseded" | "removed";
  /** Of the present stage. */
  readonly percent: number;
  readonly problem?: Problem;
  readonly isUpload: boolean;
  /** Whether it waits on this device, and so goes on after a reload. */
  readonly isKept: boolean;
}

export interface TransferList {
  readonly open: readonly Transfer[];
  /** How many files were stored since the list was last empty. */
  readonly stored: number;
  /** How many files the vault had already, in the same time. */
  readonly skipped: number;
  /** The names that got a number in the same time, because they were taken. */
  readonly numbered: readonly string[];
  /** Why all uploads wait. */
  readonly hold: Problem | undefined;
  /** How often in a row they have had to wait. */
  readonly failedTries: number;
}

export type Publish = <Name extends keyof Topics>(name: Name, value: Topics[Name]) => void;

export const INITIAL_TOPICS: Topics = {
  stage: { name: "looking" },
  level: "custodians",
  step: undefined,
  revision: 0,
  keyChanges: 0,
  busy: 0,
};
