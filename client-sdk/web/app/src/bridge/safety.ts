/** What a person can still do to be safe, and what a new key has left for them to do. Pure. */
import { DAY_MS } from "./sheets.js";

export type SafetyStep = "contacts" | "shares" | "sheet" | "passkey" | "address";

/** Says of each step whether it is done. A step that the person cannot take, or need not take, is undefined. */
export type SafetyStatus = { readonly [step in SafetyStep]?: boolean | undefined };

/** What this browser remembers for the card, in Unix ms. */
export interface SafetyNotes {
  /** When a walk to a new key ended here. */
  readonly keyReplaced?: number;
  readonly safetyHidden?: number;
  readonly spareKeySaved?: number;
}

/** The most urgent step comes first. */
const ORDER: readonly SafetyStep[] = ["contacts", "sheet", "passkey", "address", "shares"];

const MONTH_MS = 30 * DAY_MS;

export function stepsOf(standing: SafetyStatus): { name: SafetyStep; isDone: boolean }[] {
  return ORDER.flatMap((name) => (standing[name] === undefined ? [] : { name, isDone: standing[name] }));
}

/** A new key's chores last for a month, or until the person hides the card. */
export function hasChores({ keyReplaced = 0, safetyHidden = 0 }: SafetyNotes, now: number): boolean {
  return keyReplaced > Math.max(safetyHidden, now - MONTH_MS);
}

/** The card comes back after a month, and with a new key. */
export function isHidden({ keyReplaced = 0, safetyHidden = 0 }: SafetyNotes, now: number): boolean {
  return safetyHidden > Math.max(keyReplaced, now - MONTH_MS);
}

/** A spare key from before a new key no longer opens the vault. */
export function hasSpareKey({ keyReplaced = 0, spareKeySaved = 0 }: SafetyNotes): boolean {
  return spareKeySaved > keyReplaced;
}
