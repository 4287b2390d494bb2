/** What the worker tells the page unasked. The page always has the last value of each topic. */
import type { CustodyStage } from "@custodian/client/custody";
import type { Level } from "../settings/levels.js";
import type { PasskeyOffer } from "./passkeys/unlocking.js";
import type { Stage } from "./stage.js";
import type { TransferList } from "./things/transfers.js";

export interface Topics {
  readonly stage: Stage;
  /** Who holds the key. It counts once the key is back. */
  readonly level: Level;
  /** How far the running work with the custodians is. */
  readonly step: Step | undefined;
  /** It rises when the vault may have changed. */
  readonly revision: number;
  /** How many operations are running that the user should not break off. */
  readonly busy: number;
  readonly passkeys?: PasskeyOffer;
  readonly transfers?: TransferList;
}

export interface Step {
  readonly name: CustodyStage | "opening";
  readonly done: number;
  readonly total: number;
}

export type Publish = <Name extends keyof Topics>(name: Name, value: Topics[Name]) => void;

export const AT_FIRST: Topics = { stage: { name: "looking" }, level: "custodians", step: undefined, revision: 0, busy: 0 };
