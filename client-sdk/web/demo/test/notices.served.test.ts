// Stage: web-demo
/** From the first use to the mails in the demo's inbox, with nothing but real servers. */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type Browser, chromium, type Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import * as german from "../../app/src/texts/de-outside.js";
import * as english from "../../app/src/texts/en-outside.js";
import { DESKTOP, PHONE, violations } from "../../app/test/harness/inspection.js";
import { Tab } from "../../app/test/harness/tab.js";
import { launchOptions } from "../../sdk/test/harness/browser.js";
import { SECRET } from "../../sdk/test/harness/person.js";
import { type RunningDemo, startDemo } from "./harness/demo.js";

const PEOPLE = [
  {
    language: "en",
    t: english,
    name: "Anna Lindqvist",
    address: "anna@example.com",
    words: { level: /^Custodians keep my key/, secret: "New secret", again: "Type the secret once more" },
    subjects: { added: /addresses .* changed/, tested: /A test of/, attempts: /trying secrets/, reset: /reset your vault/ },
  },
  {
    language: "de",
    t: german,
    name: "Ben Okafor",
    address: "ben@example.com",
    words: { level: /^Verwahrer hüten/, secret: "Neues Geheimnis", again: "Geheimnis noch einmal eingeben" },
    subjects: { added: /Adressen/, tested: /Ein Test/, attempts: /Geheimnisse/, reset: /zurück/ },
  },
];

let demo: RunningDemo;
let browser: Browser;

beforeAll(async () => {
  demo = await startDemo({ timeout_s: 120, stretching: { memory_kib: 19456, iterations: 1, parallelism: 1 } }, "--merge-mails", "2");
  browser = await chromium.launch(launchOptions({ port: Number(new URL(demo.app).port) }));
});

afterAll(async () => {
  await browser?.close();
  await demo?.interrupt();
});

async function open(address: string, locale: string): Promise<Tab> {
  const page = await browser.newPage({ locale, viewport: DESKTOP });
  page.setDefaultTimeout(200_000);
  await page.goto(address);
  return new Tab(page);
}

const today = () => new Date().toISOString().slice(0, 10);

test.concurrent.for(PEOPLE)(
  "Demo_FourWrongSecretsAndAReset_BringMailsInTheLanguageOfTheApp: $language",
  async ({ language, t, name, address, words, subjects }, { expect }) => {
    const [day, { page: inbox }] = [today(), await open(demo.inbox, language)];
    async function signIn(): Promise<Tab> {
      const tab = await open(demo.app, language);
      await tab.press(t.signIn.signIn);
      await tab.press(name);
      return tab;
    }
    async function getsMails(subject: RegExp, count: number): Promise<void> {
      const threads = inbox.locator("section", { hasText: address }).filter({ has: inbox.getByRole("heading", { name: subject }) });
      await expect.poll(() => inbox.reload().then(() => threads.locator("pre").count()), { timeout: 200_000, interval: 500 }).toBe(count);
      // The mails of two UTC days form two threads.
      expect(await threads.count()).toBeLessThanOrEqual(day === today() ? 1 : 2);
      expect(await threads.locator("pre").first().innerText()).toContain("Acme Vault");
    }

    const owner = await signIn();
    await owner.press(words.level);
    await owner.fill(words.secret, SECRET);
    await owner.fill(words.again, SECRET);
    await owner.press(t.firstTime.create);
    await owner.fill(t.email.address, address);
    // An inspection goes through both languages, and ends in English.
    const inspect = async (screen: string) => language === "en" && owner.inspect(screen);
    await inspect("email-ask");
    await owner.press(t.email.save);
    await owner.page.getByRole("navigation").waitFor();
    await owner.page.goto(`${demo.app}/#/protection/email`);
    await owner.page.getByText(t.email.telling(6, 6)).click();
    await inspect("email-protection");
    await getsMails(subjects.added, 6);
    await owner.press(t.email.test.send);
    await owner.sees(t.email.test.coming(6));
    await getsMails(subjects.tested, 6);

    const thief = await signIn();
    for (const left of [9, 8, 7, 6]) {
      await thief.fill(t.secretForm.secret, `guess number ${left}`);
      await thief.press(t.unlock.unlock);
      await thief.sees(t.secretForm.left(left, 10));
    }
    await getsMails(subjects.attempts, 5);

    await thief.press(t.unlock.cantGetIn);
    await thief.press(new RegExp(`^${t.cantGetIn.ways.lostBoth[0]}`));
    await thief.press(t.lostBoth.reset);
    await getsMails(subjects.reset, 1);
    await inspectInbox(inbox, language, address);
  },
);

test("Demo_LoginPage_LeadsToTheInbox", async () => {
  const tab = await open(demo.app, "en");
  await tab.press("Sign in");

  expect(await tab.control("Inbox").getAttribute("href")).toBe(demo.inbox);
});

/** If SCREENSHOTS names a folder, it gets pictures of the inbox, and the first mail of each of the person's threads. */
async function inspectInbox(page: Page, language: string, address: string): Promise<void> {
  const folder = process.env.SCREENSHOTS;
  for (const [size, viewport] of Object.entries({ desktop: DESKTOP, phone: PHONE })) {
    await page.setViewportSize(viewport);
    expect(await violations(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
    if (folder) {
      await mkdir(folder, { recursive: true });
      await page.screenshot({ path: join(folder, `inbox.${size}.${language}.png`), fullPage: true });
    }
  }
  if (folder) {
    const threads = await page.locator("section", { hasText: address }).allInnerTexts();
    await writeFile(join(folder, `mails.${language}.txt`), `${threads.join("\n\n----------\n\n")}\n`);
  }
}
