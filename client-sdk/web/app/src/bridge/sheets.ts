/** What the page knows of the person's own recovery sheets, and what it says about them. Pure. */
import type { OwnSheet } from "@custodian/client/sheets";
import type { Problem } from "./problem.js";

/** Its lists of custodians name their operators. */
export interface Sheet extends Omit<OwnSheet, "nodes" | "disagreeing" | "stoppedAt"> {
  /** They have answered without it. */
  readonly lackingAt: readonly string[];
  /** They have stopped it, although it is not stopped everywhere. */
  readonly onlyStoppedAt: readonly string[];
  /** 2 or more, if the list has another row with the same name before it. */
  readonly repeat?: number | undefined;
  /** It gives the key, but the vault would not let its holder in. */
  readonly lacksPass: boolean;
  /** Undefined unless the person has stopped it since the app was last locked. */
  readonly stop: StopOutcome | undefined;
}

export interface StopOutcome {
  /** The app goes on asking these. */
  readonly missing: readonly string[];
  readonly isInEffect: boolean;
  readonly isLoginEnded: boolean;
}

export interface SheetOverview {
  readonly sheets: readonly Sheet[];
  readonly silent: readonly string[];
  /** False if a custodian is silent that a new sheet needs. It needs no retired one. */
  readonly canMake: boolean;
  /** The custodians take the login no longer. */
  readonly isLoginEnded: boolean;
  /** The person has sheets, and will see no new claim until they sign in again. */
  readonly isUnwatched: boolean;
  readonly shortestWaitMs: number;
  /** Why the vault may not know which sheets can read it. */
  readonly vaultProblem: Problem | undefined;
  /** It is empty if the browser cannot keep notes, so that every use shows. */
  readonly knownUses: KnownUses;
}

/** The sheets that a deletion has left at some custodians. */
export interface SheetsLeft {
  /** Empty if no custodian has answered. */
  readonly numbers: readonly number[];
  readonly missing: readonly string[];
}

export const DAY_MS = 86_400_000;

export function isClaimed({ state }: Pick<Sheet, "state">): boolean {
  return state === "waiting" || state === "open";
}

/** The sheets that are not deleted. */
export function liveSheets(overview: SheetOverview | undefined): Sheet[] {
  return overview?.sheets.filter(({ state }) => state !== "deleted") ?? [];
}

/** Whether the vault lacks its pass, the custodians disagree about it, or it may have lost some of them. */
export function needsCare({ lacksPass, lackingAt, onlyStoppedAt, unknownNodes, canBeHeld, shouldBeReplaced }: Sheet): boolean {
  return lacksPass || lackingAt.length + onlyStoppedAt.length + unknownNodes.length > 0 || !canBeHeld || shouldBeReplaced;
}

/** The ids of the claims and openings that this device made, or that the person knows. A number is the time of such an opening. */
export type KnownUses = readonly (string | number)[];

/** The one banner that a sheet gets. One custodian's report of an unknown claim or opening is enough. */
export function bannerOf(sheet: Sheet, known: KnownUses): "opened" | "claim" | undefined {
  const { holdsKey, evaluatedByToken: opened, claimIds, openingIds, hasUnusedClaim, state, stop } = sheet;
  const areKnown = (ids: KnownUses = []): boolean => ids.length > 0 && ids.every((id) => known.includes(id));
  const isKnownByTime = opened !== undefined && known.includes(opened.getTime());
  const isKnown = isKnownByTime || areKnown(openingIds);
  if (holdsKey && ((opened && !isKnown) || hasUnknownLoginOpening(sheet, known))) {
    return "opened";
  }
  const isOpenForKnown = isKnown && state === "open" && !hasUnusedClaim && (isKnownByTime || areKnown(claimIds));
  return stop || (isClaimed(sheet) && !isOpenForKnown) ? "claim" : undefined;
}

/** Whether somebody has opened it with the person's login, other than on this device or with their knowledge. */
export function hasUnknownLoginOpening({ loginOpeningIds = [] }: Sheet, known: KnownUses): boolean {
  return loginOpeningIds.some((id) => !known.includes(id));
}

/** The five waits that a person can choose, or those that the custodians take. Only custodians for trials take less than a day. */
export function waitsFrom(shortestMs: number): number[] {
  const first = shortestMs > 0 && shortestMs < DAY_MS ? shortestMs : Math.max(shortestMs, 3 * DAY_MS);
  return [first, ...[7, 14, 30, 90].map((days) => days * DAY_MS).filter((ms) => ms > first)];
}

/** The wait that the form proposes. */
export function firstWait(kind: NonNullable<Sheet["kind"]>, shortestMs: number): number | undefined {
  const usual = { drawer: 7, trusted: 30 }[kind] * DAY_MS;
  return waitsFrom(shortestMs).find((ms) => ms < DAY_MS || ms >= usual);
}
