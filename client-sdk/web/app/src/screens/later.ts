/** The screens that load only when they are needed, so that the first one comes quickly. */
import { lazy } from "react";

export const loadInside = (): Promise<typeof import("./frame/inside.js")> => import("./frame/inside.js");

export const Inside = lazy(async () => ({ default: (await loadInside()).Inside }));
export const CantGetIn = lazy(async () => ({ default: (await import("./rescue/cant-get-in.js")).CantGetIn }));
export const Troubled = lazy(async () => ({ default: (await import("./rescue/troubled.js")).Troubled }));
export const KeepKey = lazy(async () => ({ default: (await import("./key-only/keep-key.js")).KeepKey }));
export const KeyIsBack = lazy(async () => ({ default: (await import("./key-only/key-is-back.js")).KeyIsBack }));
