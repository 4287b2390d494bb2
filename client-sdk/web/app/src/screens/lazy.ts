/** The screens that load only when they are needed, so that the first one comes quickly. */
import { lazy, memo } from "react";
import { engine } from "../page/engine.js";
import { loadInsideTexts } from "../page/language.js";
import { preloadable } from "../page/preloading.js";

export const [VaultScreens, loadVaultScreens] = preloadable<object>(async () => {
  const [screens] = await Promise.all([import("./frame/vault-screens.js"), loadInsideTexts()]);
  // The app is drawn again whenever work begins or ends. Without `memo`, the whole open vault would be drawn with it.
  return memo(screens.VaultScreens);
});

/** This screen appears when the line has dropped, so it must be there before. */
export const [VaultNotOpen, loadVaultNotOpen] = preloadable(async () => (await import("./rescue/vault-not-open.js")).VaultNotOpen);

/** Loads the screens and the worker's code for the open vault, while the person is still unlocking it. */
export function warmUp(): void {
  Promise.all([loadVaultScreens(), loadVaultNotOpen(), engine().life.warmUp()]).catch(() => undefined);
}

export const WithSheet = lazy(async () => {
  const [screens] = await Promise.all([import("./frame/with-sheet.js"), loadInsideTexts()]);
  return { default: screens.WithSheet };
});

export const KeepKey = lazy(async () => ({ default: (await import("./key-only/keep-key.js")).KeepKey }));
export const KeyIsBack = lazy(async () => ({ default: (await import("./key-only/key-is-back.js")).KeyIsBack }));
export const NotSaved = lazy(async () => ({ default: (await import("./not-saved.js")).NotSaved }));
export const SheetClaims = lazy(async () => ({ default: (await import("../parts/sheets/claims.js")).SheetClaims }));
