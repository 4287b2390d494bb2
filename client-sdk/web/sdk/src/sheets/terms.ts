import type { SheetKind } from "./results.js";

const DAY_MS = 24 * 3600 * 1000;

export const DEFAULT_WAIT_MS: Readonly<Record<SheetKind, number>> = { drawer: 7 * DAY_MS, trusted: 30 * DAY_MS };
export const LONGEST_WAIT_MS = 90 * DAY_MS;
