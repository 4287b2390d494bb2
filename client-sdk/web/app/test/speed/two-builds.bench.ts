/** Compares this build with the one in the folder BENCH_BEFORE, in a phone's window and with the processor slowed fourfold. */
import { test } from "vitest";
import type { Person } from "../../../sdk/test/harness/person.js";
import { useApp } from "../harness/app.js";
import { BUILT } from "../harness/site.js";
import type { Tab } from "../harness/tab.js";
import { arrive, HOUR_MS, longestFrame, personWith, timeArgon2id, timeUnlock } from "./measuring.js";
import { compare, state } from "./rows.js";

const BEFORE = process.env.BENCH_BEFORE;

const app = useApp();

/** Chromium slows only the page's thread. The workers keep their speed. */
async function measure(tab: Tab, name: string): Promise<void> {
  const { page } = tab;
  await page.setViewportSize({ width: 390, height: 844 });
  const browser = await page.context().newCDPSession(page);
  await browser.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  const argon2id = await timeArgon2id(page, app.built);
  let ms = 0;
  const frame = await longestFrame(page, async () => {
    ms = await timeUnlock(tab);
    await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
  });
  await browser.send("Emulation.setCPUThrottlingRate", { rate: 1 });
  compare({ name, unit: "ms", ours: "from the secret to the list", against: "Argon2id alone" }, [ms, argon2id]);
  state({ name: `${name}, frame`, unit: "ms", ours: "the longest frame meanwhile" }, frame);
}

async function measureDevice(person: Person, name: string): Promise<void> {
  const tab = await arrive(app, person);
  await measure(tab, `${name}, new device`);
  for (let again = 0; again < 2; again++) {
    await tab.page.goto("about:blank");
    await tab.visit();
    await tab.seesHeading("Unlock your vault");
    await measure(tab, `${name}, known device`);
  }
  await tab.page.context().close();
}

test.runIf(BEFORE).each([20, 10_000])("%i items", { timeout: HOUR_MS }, async (count) => {
  const person = await personWith(app, count);
  for (const build of ["before", "after", "after", "before", "before", "after"]) {
    app.built = build === "before" ? BEFORE! : BUILT;
    await measureDevice(person, `browser: ${count} items, ${build}`);
  }
});
