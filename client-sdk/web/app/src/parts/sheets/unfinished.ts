/** The page to print that this tab has shown and not finished. The note has no code. It outlives a lock and a reload, which end the making. */
import { Store } from "../../page/store.js";

export interface UnfinishedPage {
  readonly number: number;
  /** `making`: it is on the screen. `unsure`: custodians may have stored it. */
  readonly state: "making" | "void" | "unsure";
}

const KEY = "unfinished-sheet";

export const unfinishedPage = new Store((JSON.parse(sessionStorage.getItem(KEY) ?? "null") as UnfinishedPage | null) ?? undefined);

/** @param ifEnded What the person must hear if the page is left now. */
export function noteMaking(number: number, ifEnded: "void" | "unsure"): void {
  sessionStorage.setItem(KEY, JSON.stringify({ number, state: ifEnded }));
  unfinishedPage.set({ number, state: "making" });
}

/** The making has ended without a sheet. */
export function noteEnded(isVoid: boolean): void {
  const noted = JSON.parse(sessionStorage.getItem(KEY) ?? "null") as UnfinishedPage | null;
  if (noted) {
    const page = isVoid ? ({ ...noted, state: "void" } as const) : noted;
    sessionStorage.setItem(KEY, JSON.stringify(page));
    unfinishedPage.set(page);
  }
}

export function forgetPage(): void {
  sessionStorage.removeItem(KEY);
  unfinishedPage.set(undefined);
}
