/** Unlocking in a phone's window, with the processor slowed fourfold. */
import { test } from "vitest";
import { useApp } from "../harness/app.js";
import type { Tab } from "../harness/tab.js";
import { arrive, HOUR_MS, longestFrame, personWith, timeUnlock } from "./measuring.js";
import { state } from "./rows.js";

const ROUNDS = 3;

interface Round {
  ms: number;
  frame: number;
}

const app = useApp();

/** Chromium slows only the page's thread. The workers keep their speed. */
async function measure(tab: Tab): Promise<Round> {
  const { page } = tab;
  await page.setViewportSize({ width: 390, height: 844 });
  const browser = await page.context().newCDPSession(page);
  await browser.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  let ms = 0;
  const frame = await longestFrame(page, async () => {
    ms = await timeUnlock(tab);
    await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
  });
  await browser.send("Emulation.setCPUThrottlingRate", { rate: 1 });
  return { ms, frame };
}

function report(name: string, rounds: Round[]): void {
  state({ name, unit: "ms", ours: "from the secret to the list" }, ...rounds.map(({ ms }) => ms));
  state({ name: `${name}, frame`, unit: "ms", ours: "the longest frame meanwhile" }, ...rounds.map(({ frame }) => frame));
}

test.each([20, 10_000])("%i items", { timeout: HOUR_MS }, async (count) => {
  const person = await personWith(app, count);
  const [onNew, onKnown]: [Round[], Round[]] = [[], []];
  for (let round = 0; round < ROUNDS; round++) {
    const tab = await arrive(app, person);
    onNew.push(await measure(tab));
    await tab.page.goto("about:blank");
    await tab.visit();
    await tab.seesHeading("Unlock your vault");
    onKnown.push(await measure(tab));
    await tab.page.context().close();
  }
  report(`browser, slowed: ${count} items, new device`, onNew);
  report(`browser, slowed: ${count} items, known device`, onKnown);
});
