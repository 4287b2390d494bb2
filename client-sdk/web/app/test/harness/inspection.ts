/** Looks at a screen as a tester of accessibility would. */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import axe from "axe-core";
import type { Page } from "playwright-core";
import { expect } from "vitest";
import { IS_FULL, IS_LONG, SEED } from "../../../sdk/test/harness/effort.js";

export const DESKTOP = { width: 1280, height: 800 };
export const PHONE = { width: 320, height: 640 };
/** A screen of 1280 x 1024 at 400 % zoom. */
export const ZOOMED = { width: 320, height: 256 };

const LOOKS = [
  { size: "desktop", theme: "light", language: "en" },
  { size: "phone", theme: "dark", language: "de" },
  { size: "phone", theme: "light", language: "en" },
  { size: "desktop", theme: "dark", language: "de" },
] as const;

/** A person never needs these words. */
const JARGON = /\b(nodes?|records?|roots?|grants?|tokens?|fingerprints?|undefined|NaN)\b/i;

/**
 * Checks that axe finds nothing, that nothing is wider than the window, and that the screen has no jargon. With `--full`, it does so on a
 * phone and a desktop, light and dark, in both languages. Other runs take one of these looks, by the seed and the screen's name. If
 * SCREENSHOTS names a folder, it also gets a picture of each.
 */
export async function inspect(page: Page, name: string): Promise<void> {
  const folder = process.env.SCREENSHOTS;
  const chosen = IS_LONG ? (name.length + SEED) % LOOKS.length : name.length % 2;
  for (const look of folder || IS_FULL ? LOOKS : [LOOKS[chosen]!]) {
    const label = `${name}.${look.size}.${look.theme}.${look.language}`;
    await show(page, look);
    if (folder) {
      await mkdir(folder, { recursive: true });
      await page.screenshot({ path: join(folder, `${label}.png`), fullPage: true, animations: "disabled" });
    }
    expect(await violations(page), label).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth), label).toBeLessThanOrEqual(0);
    expect(await page.locator("body").innerText(), label).not.toMatch(JARGON);
  }
  await show(page, LOOKS[0]);
}

async function show(page: Page, { size, theme, language }: (typeof LOOKS)[number]): Promise<void> {
  await page.setViewportSize(size === "phone" ? PHONE : DESKTOP);
  await page.emulateMedia({ colorScheme: theme, reducedMotion: "reduce" });
  // The choice may lie behind a dialog.
  await page.locator(".language select").evaluate((select: HTMLSelectElement, value) => {
    select.value = value;
    select.dispatchEvent(new Event("change", { bubbles: true }));
  }, language);
  await page.locator(`html[lang=${language}]`).waitFor();
  await page.evaluate(() => new Promise(requestAnimationFrame));
}

export async function violations(page: Page): Promise<string[]> {
  if (!(await page.evaluate("'axe' in window"))) {
    await page.evaluate(axe.source);
  }
  // Otherwise axe would fetch the style sheets again.
  const { violations } = await page.evaluate<axe.AxeResults>("axe.run({ preload: false, resultTypes: ['violations'] })");
  return violations.flatMap(({ id, nodes }) => nodes.map(({ html, failureSummary }) => `${id}: ${html}: ${failureSummary}`));
}

/** Why a person cannot see where the focus is, or an empty text if they can. */
export function focusFault(page: Page): Promise<string> {
  return page.evaluate(() => {
    const focused = document.activeElement as HTMLElement;
    if (focused === document.body || focused.matches(":disabled")) {
      return "nothing has the focus";
    }
    const name = focused.outerHTML.slice(0, 200);
    // A transparent field lies over its icon, which has the ring.
    const drawn = getComputedStyle(focused).opacity === "0" ? focused.parentElement! : focused;
    const { top, bottom, left, width } = drawn.getClientRects()[0]!;
    // A dialog may be higher than the window, so only its beginning must show.
    const heights = focused.role === "dialog" ? [top + 8] : [top + 2, (top + bottom) / 2, bottom - 2];
    const hits = heights.map((y) => document.elementFromPoint(left + width / 2, y));
    const other = hits.find((hit) => !drawn.contains(hit));
    if (other !== undefined) {
      return `${name} is ${other ? `behind ${other.outerHTML.slice(0, 100)}` : "outside the window"}`;
    }
    const { outlineStyle, outlineWidth } = getComputedStyle(drawn);
    const hasRing = outlineStyle !== "none" && parseFloat(outlineWidth) > 0;
    return hasRing || !focused.matches("a, button, input, select, textarea, summary, [role=menuitem]") ? "" : `${name} has no ring`;
  });
}
