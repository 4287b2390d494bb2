/** What somebody does with the code of a recovery sheet. */
import type { Tab } from "./tab.js";
import { unzip } from "./zip.js";

export const START = "Start the wait and tell the owner";

export async function giveCode(tab: Tab, code: string): Promise<void> {
  await tab.fill("Code", code);
  await tab.press("Check the sheet");
}

/** On the screen "Export everything". Gives each file of the zip as text, by its path. */
export async function exportAll(tab: Tab): Promise<Record<string, string>> {
  await tab.page.evaluate("window.showSaveFilePicker = undefined");
  const [download] = await Promise.all([tab.page.waitForEvent("download"), tab.press("Save the zip file")]);
  return unzip(await download.path());
}
