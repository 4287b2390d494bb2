// Stage: web-large
import { expect, onTestFinished, test } from "vitest";
import { startBrowser } from "../harness/browser.js";
import { memoryOf } from "../harness/memory.js";
import { LabUser, serveLab } from "./in-lab.js";

test("Transfer_TenTimesTheSize_TakesAboutTheSameMemory", async () => {
  const site = await serveLab();
  onTestFinished(() => site.close());

  /** The most memory that a new browser takes while it stores and reads so many MiB. */
  async function peakFor(mib: number): Promise<number> {
    const browser = await startBrowser(site);
    onTestFinished(() => browser.close());
    const page = await new LabUser().openIn(browser.pages()[0]!);
    const { processInfo } = await (await browser.browser()!.newBrowserCDPSession()).send("SystemInfo.getProcessInfo");
    const samples = [memoryOf(processInfo)];
    const sampling = setInterval(() => samples.push(memoryOf(processInfo)), 50);
    const moving = page.evaluate(async (mib) => lab.check((await lab.vault.put(lab.data(mib), { name: "Film" })).id), mib);
    expect(await moving.finally(() => clearInterval(sampling))).toBe(mib);
    return Math.round(Math.max(...samples));
  }

  const [small, large] = [await peakFor(25), await peakFor(250)];

  console.log(`the browser takes ${small} MiB for 25 MiB, and ${large} MiB for 250 MiB`);
  // One whole copy would add 225 MiB. The garbage collector lets some pieces lie.
  expect(large - small).toBeLessThan(150);
});
