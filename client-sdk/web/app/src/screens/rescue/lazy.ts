/** Most people never need these screens, so they load on demand. */
import { lazy } from "react";

export const CantGetIn = lazy(async () => ({ default: (await import("./cant-get-in.js")).CantGetIn }));
export const StolenWhileLocked = lazy(async () => ({ default: (await import("./stolen-while-locked.js")).StolenWhileLocked }));
