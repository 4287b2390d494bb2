import type { BrowserContext, Page } from "playwright-core";

/**
 * Makes a click end on the element where it began. Call this before the page loads.
 *
 * Banners come when their servers answer, and push the screen down. Playwright checks its target only as the mouse button goes down. If a
 * banner comes before the button is up again, the click misses, and Playwright reports success.
 */
export async function keepClicksOnTarget(where: BrowserContext | Page): Promise<void> {
  await where.addInitScript(() => {
    let pointer = 0;
    addEventListener("pointerdown", ({ pointerId }) => (pointer = pointerId), true);
    // React Aria's buttons release the pointer during `pointerdown`, so it is captured afterwards.
    addEventListener("mousedown", ({ target }) => (target as Element).setPointerCapture(pointer), true);
  });
}
