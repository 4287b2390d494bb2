/** What somebody does with the code of a recovery sheet. */
import type { Tab } from "./tab.js";
import { unzip } from "./zip.js";

export const START = "Start the wait and tell the owner";

export async function giveCode(tab: Tab, code: string): Promise<void> {
  await tab.fill("Code", code);
  await tab.press("Check the sheet");
}

/** On the screen "Download everything". Gives each file of the plain download as text, by its path. */
export function downloadPlain(tab: Tab): Promise<Record<string, string>> {
  return saveZip(tab, "Save the documents");
}

/** The same for the export. */
export function exportAll(tab: Tab): Promise<Record<string, string>> {
  return saveZip(tab, "Save the export");
}

async function saveZip(tab: Tab, button: string): Promise<Record<string, string>> {
  await tab.page.evaluate("window.showSaveFilePicker = undefined");
  const [download] = await Promise.all([tab.page.waitForEvent("download"), tab.press(button)]);
  return unzip(await download.path());
}
