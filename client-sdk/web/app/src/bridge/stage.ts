/** Where a person who is signed in stands. Pure. */
import type { AccountState, KeptStart } from "@custodian/client/account";
import { type Problem, problemOf } from "./problem.js";

export type Stage =
  | { readonly name: "looking" }
  /** The servers did not say what they hold. */
  | { readonly name: "unknown"; readonly problem: Problem }
  /** The custodians keep fresh starts, and this browser does not know which key the person uses. */
  | { readonly name: "choosingStart"; readonly starts: readonly KeptStart[] }
  | NewUserStage
  /** The person has a vault, and nobody else keeps its key. After a loss, that is because their custodians have closed. */
  | { readonly name: "keyless"; readonly loss: AccountState["loss"] }
  /** The service keeps the key, and the custodians keep none. */
  | { readonly name: "service" }
  | LockedStage
  /** The key is back by the last attempt, and the custodians have not given that back. This tab may have the only copy. */
  | { readonly name: "endangered" }
  /** The key is back, and the vault does not open. */
  | { readonly name: "vaultNotOpen"; readonly problem: Problem }
  | { readonly name: "open" };

/** The person has neither a key nor a vault. Only here may the app make a root. */
export interface NewUserStage {
  readonly name: "new";
  /** False after a fresh start, because the custodians keep an earlier key, and if the service keeps a locked one. */
  readonly mayUseService: boolean;
}

export interface LockedStage {
  readonly name: "locked";
  readonly attemptsLeft: number;
  /** The attempts that follow, one a day, because custodians have restored a backup. */
  readonly attemptsLater: number;
  readonly maxAttempts: number;
  readonly isExhausted: boolean;
  /** When the next attempt is possible, by this device's clock. 0 if there is no wait. */
  readonly waitUntil: number;
  /** Attempts that this browser did not make. */
  readonly foreignAttempts: number;
  /** The number of the fresh start, or 0. */
  readonly restart: number;
}

export function stageOf(state: AccountState, now: number): Stage {
  if (state.startsToChoose.length > 0) {
    return { name: "choosingStart", starts: state.startsToChoose };
  }
  if (state.status === "unknown") {
    return { name: "unknown", problem: problemOf(state.error) };
  }
  if (state.status === "new") {
    return { name: "new", mayUseService: state.mayUseService ?? false };
  }
  if (state.level === "custodians") {
    return lockedStage(state, now);
  }
  return state.level === "service" ? { name: "service" } : { name: "keyless", loss: state.loss };
}

/** For a person whose custodians keep their key. */
export function lockedStage({ description, start }: AccountState, now: number): LockedStage {
  const { record, attemptsLeft = 0, attemptsLater = 0, isExhausted = false, delayMs = 0, foreignAttempts } = description ?? {};
  return {
    name: "locked",
    attemptsLeft,
    attemptsLater,
    maxAttempts: record?.maxAttempts ?? 0,
    isExhausted,
    waitUntil: delayMs > 0 ? now + delayMs : 0,
    // One attempt goes to every node, so a sum would count it several times.
    foreignAttempts: Math.max(0, ...(foreignAttempts?.values() ?? [])),
    restart: start,
  };
}
