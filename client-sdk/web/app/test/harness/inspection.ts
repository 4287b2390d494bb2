/** Looks at a screen as a tester of accessibility would. */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import axe from "axe-core";
import type { Page } from "playwright-core";
import { expect } from "vitest";
import { IS_FULL, IS_LONG, SEED } from "../../../sdk/test/harness/effort.js";

export const DESKTOP = { width: 1280, height: 800 };
export const PHONE = { width: 320, height: 640 };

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
