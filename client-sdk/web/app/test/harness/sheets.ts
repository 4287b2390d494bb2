/** What a person does in the app to make a recovery sheet. */
import { SECRET } from "../../../sdk/test/harness/person.js";
import type { Tab } from "./tab.js";
import { eventually } from "./items.js";

export const KINDS = { drawer: /^For my own drawer/, trusted: /^For somebody I trust/ };

/** From the form to the page to print. It goes on without warnings if the app asks. Gives the code. */
export async function printSheet(tab: Tab, kind: keyof typeof KINDS, secret: string | null = SECRET): Promise<string> {
  await tab.page.getByRole("radio", { name: KINDS[kind] }).check();
  await tab.press("Continue");
  if (secret !== null) {
    await tab.trySecret(secret, "Continue");
  }
  await tab.seesHeading(/^You may not be warned$|^Print your sheet$/);
  if (await tab.control("Continue without warnings").count()) {
    await tab.press("Continue without warnings");
  }
  return (await tab.page.locator(".sheet-code").textContent())!;
}

/** Does not wait for the outcome. */
export async function typeLastGroup(tab: Tab, code: string): Promise<void> {
  await tab.press("I have printed it");
  await tab.fill("Last group of the code", code.slice(-4));
  await tab.press("Finish");
}

/** From any screen of the open vault to the list of sheets. Gives the code. */
export async function makeSheet(
  tab: Tab,
  kind: keyof typeof KINDS,
  waitLabel?: string,
  secret: string | null = SECRET,
  label = "",
): Promise<string> {
  await tab.page.getByRole("navigation").getByRole("link", { name: "Protection" }).click();
  await tab.press(/^Recovery sheets/);
  await tab.press("Make a recovery sheet");
  await tab.fill("Label", label);
  if (waitLabel) {
    await tab.page.getByLabel("Waiting time", { exact: true }).selectOption({ label: waitLabel });
  }
  const code = await printSheet(tab, kind, secret);
  await typeLastGroup(tab, code);
  await tab.seesHeading("Your sheet works");
  await tab.press("Done");
  return code;
}

/** Refreshes Activity until it has this line. A log shows an event only after its next checkpoint. */
export async function seesInActivity(tab: Tab, line: string | RegExp): Promise<void> {
  await tab.page.getByRole("navigation").getByRole("link", { name: "Activity" }).click();
  await eventually(async () => {
    await tab.press("Refresh");
    await tab.page.getByText("This list is genuine", { exact: true }).waitFor();
    return tab.page.locator(".activity").getByText(line).count();
  }).toBeGreaterThan(0);
}
