/** Most people never need this screen, so it loads when they ask for it. */
import { lazy } from "react";

export const CantGetIn = lazy(async () => ({ default: (await import("./cant-get-in.js")).CantGetIn }));
