/** The browser's memory while a large file goes up and down. */
import { randomBytes } from "node:crypto";
import { appendFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "vitest";
import { memoryOf } from "../../../sdk/test/harness/memory.js";
import { realm } from "../../../sdk/test/harness/user.js";
import { useApp } from "../harness/app.js";
import { choose, open } from "../harness/items.js";
import { HOUR_MS, longestFrame, personWith } from "./measuring.js";
import { compare, state } from "./rows.js";

const app = useApp();

/** The most memory above the idle browser in MiB, and the longest frame. */
async function sendAndFetch(mib: number): Promise<{ memory: number; frozen: number }> {
  const [person, path] = [await personWith(app, 0), join(realm.folder, `film-${mib}.mp4`)];
  for (let written = 0; written < mib; written++) {
    await appendFile(path, randomBytes(1024 * 1024));
  }
  // A private window would keep its files in memory.
  const tab = await (await app.newDeviceOnDisk()).enter(person);
  await tab.page.evaluate(
    `void (window.showSaveFilePicker = async () => (await navigator.storage.getDirectory()).getFileHandle("saved", { create: true }))`,
  );
  const { processInfo } = await (await tab.page.context().browser()!.newBrowserCDPSession()).send("SystemInfo.getProcessInfo");
  const samples = [memoryOf(processInfo)];
  const sampling = setInterval(() => samples.push(memoryOf(processInfo)), 50);
  const frozen = await longestFrame(tab.page, async () => {
    await choose(tab, "Add files", path);
    await open(tab, `film-${mib}.mp4`);
    await tab.press("Download");
    await tab.sees("Transfers");
    await tab.seesNoMore("Transfers");
  }).finally(() => clearInterval(sampling));
  return { memory: Math.max(...samples) - samples[0]!, frozen };
}

test("a file of 1,000 MiB", { timeout: HOUR_MS }, async () => {
  const { memory } = await sendAndFetch(1000);
  state({ name: "browser: memory for 1,000 MiB", unit: "MiB", ours: "above the idle browser, up and down", atMost: 100 }, memory);
});

test("a large file", { timeout: HOUR_MS }, async () => {
  const [small, large] = [await sendAndFetch(25), await sendAndFetch(250)];
  const ours = "above the idle browser, for 250 MiB up and down";
  compare({ name: "browser: memory", unit: "MiB", ours, against: "the same for 25 MiB" }, [large.memory, small.memory]);
  state({ name: "browser: frame during a transfer", unit: "ms", ours: "the longest frame while 250 MiB go up and down" }, large.frozen);
});
