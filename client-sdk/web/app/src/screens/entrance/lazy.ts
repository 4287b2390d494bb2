/** The ways in that load only when they are needed, so that the screen for unlocking comes quickly. */
import { lazy } from "react";
import { preloadable } from "../../page/preloading.js";

export const ChooseStart = lazy(async () => ({ default: (await import("./choose-start.js")).ChooseStart }));
export const FirstTime = lazy(async () => ({ default: (await import("./first-time.js")).FirstTime }));
export const [FirstAddress, loadFirstAddress] = preloadable(async () => (await import("./first-address.js")).FirstAddress);
export const OpenWithService = lazy(async () => ({ default: (await import("./ways-in.js")).OpenWithService }));
export const OpenWithKeyFile = lazy(async () => ({ default: (await import("./ways-in.js")).OpenWithKeyFile }));
export const KeyFileInstead = lazy(async () => ({ default: (await import("../../parts/key-file/key-file-instead.js")).KeyFileInstead }));
