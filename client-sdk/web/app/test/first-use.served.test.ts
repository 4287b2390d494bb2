// Stage: web-entrance
/** What a new person must read and press on a phone, with all levels and email alerts. The provider's pages do not count. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { Person } from "../../sdk/test/harness/person.js";
import { APP } from "../../sdk/test/harness/servers.js";
import { loadCatalogue } from "../src/texts/catalogues.js";
import { useApp } from "./harness/app.js";
import { choose, file, PASSPORT } from "./harness/items.js";
import { ALL_LEVELS, DEMO_CUSTODIANS } from "./harness/levels.js";
import { scriptMail } from "./harness/mail.js";
import type { Tab } from "./harness/tab.js";

const app = useApp({ ...ALL_LEVELS, ...DEMO_CUSTODIANS });

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

/** Counts the presses in the app. `read` counts all words of a screen, also in its header and footer, and below the window. */
async function countOn({ page }: Tab, language: string) {
  const counts = { presses: 0, words: [] as number[] };
  await page.exposeFunction("countPress", () => counts.presses++);
  await page.addInitScript(`if (origin === "${APP}") addEventListener("pointerdown", () => countPress(), true)`);
  async function read(name: string): Promise<void> {
    // Nobody sees the copy of the heading that is there for screen readers.
    const spoken = await page.locator("[aria-live].unseen").innerText();
    const text = (await page.locator("body").innerText()).replace(spoken, "");
    counts.words.push(text.split(/\s+/).filter((word) => /[\p{L}\d]/u.test(word)).length);
    if (process.env.SCREENSHOTS) {
      await page.screenshot({ path: join(process.env.SCREENSHOTS, `first-use-${counts.words.length}-${name}.${language}.png`) });
    }
  }
  return { counts, read };
}

test.each(["en", "de"] as const)("FirstUse_OnAPhone_StoresAPassportWithin6ScreensAnd350Words: %s", async (language) => {
  const t = await loadCatalogue(language, true);
  const tab = await app.newDevice({ ...PHONE, locale: language });
  const { counts, read } = await countOn(tab, language);
  await scriptMail(tab);

  await tab.visit();
  await tab.sees(t.signIn.firstTime);
  await read("sign-in");
  await tab.signIn(new Person(), t.signIn.signIn);

  await tab.sees(/Alder Trust, Birch & Sons, .* Elm Foundation/);
  await tab.sees(/Acme Vault (can open your vault|kann Ihren Tresor öffnen)/);
  await read("levels");
  await tab.press(new RegExp(t.levelChoice.recommended));

  await tab.press(t.newSecret.suggest);
  const secret = await tab.page.getByLabel(t.newSecret.suggested).filter({ hasText: /\w/ }).innerText();
  await tab.sees(t.newSecret.warning);
  await tab.sees(t.newSecret.keep);
  await read("secret");
  await tab.fill(t.newSecret.repeat, secret);
  await tab.press(t.firstTime.create);

  await tab.fill(t.email.address, "anna@example.com");
  await read("alerts");
  await tab.press(t.email.save);

  await tab.sees(t.itemsOverview.empty);
  await read("empty");
  // The harness knows the way to add a file only in English.
  await tab.page.locator(".language select").selectOption("en");
  await choose(tab, "Add files", file("passport.png", PASSPORT, "image/png"), { isInMenu: false });
  await tab.sees("The file is stored");
  await tab.page.locator(".language select").selectOption(language);

  await tab.control(t.safety.steps.sheet.action).waitFor();
  await read("stored");

  const words = counts.words.reduce((sum, count) => sum + count);
  console.info(`${language}: ${counts.words.length} screens, ${counts.presses} presses, ${words} words (${counts.words.join(" + ")})`);
  expect(counts.words.length).toBeLessThanOrEqual(6);
  expect(counts.presses).toBeLessThanOrEqual(6);
  expect(words).toBeLessThanOrEqual(350);
  expect((await tab.page.getByRole("region", { name: t.safety.label }).boundingBox())!.height).toBeLessThanOrEqual(130);

  await tab.press(t.protection.spare);
  await tab.sees(t.downloadKey.warning);
  await tab.visit("#/protection");
  await tab.control(`${t.email.title} anna@example.com`).waitFor();
  await tab.control(`${t.sheets.title} ${t.protection.toDo}`).waitFor();
  expect(await tab.page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThanOrEqual(1.5 * PHONE.viewport.height);
});
