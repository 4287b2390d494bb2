/** What a person does in the app to get a new key. */
import { NEW_SECRET, THIRD_SECRET } from "../../../sdk/test/harness/owner.js";
import { breakAt } from "../../../sdk/test/harness/walker.js";
import { isCall } from "./calls.js";
import type { Tab } from "./tab.js";

/** The Changes of a walk, counted from its last question on. */
export const [ADD_ROOT, SETTLE, REPLACE_KEYS] = ["Change 1", "Change 2", "Change 3"];

/** Cuts the network from a call on, as if the device had died. */
export async function dieAt({ page }: Tab, point: string): Promise<void> {
  const isReached = breakAt(point);
  await page.context().route(/\/custodian\.[\w.]+\/\w+$/, (route) => {
    const { origin, pathname } = new URL(route.request().url());
    return isCall(route.request()) && isReached(pathname.split("/").at(-1)!, origin) ? route.abort() : route.fallback();
  });
}

/** From the first screen after a theft to the first question. */
export async function beginTheft(tab: Tab): Promise<void> {
  await tab.sees("First secure your sign-in");
  await tab.reauthenticate();
}

export async function typeSecret(tab: Tab, secret: string): Promise<void> {
  await beginTheft(tab);
  await tab.trySecret(secret, "Continue");
}

/** The app offers a key that a level keeps from a walk that was broken off. */
export async function skipFormerKey(tab: Tab): Promise<void> {
  await tab.seesHeading("Save your former key");
  await tab.press("Go on without the file");
}

/** A walk after a theft that fails in its last steps offers the new key first. */
export async function seesBroken(tab: Tab): Promise<void> {
  await tab.seesHeading(/^Save your new key$|^Your key is not fully replaced yet$/);
  if (await tab.control("Download the new key").count()) {
    await tab.press("Go on without the file");
  }
  await tab.seesHeading("Your key is not fully replaced yet");
}

/** Chooses the new secret, and cuts the network at a call. Afterwards the network works again. */
export async function breakWalk(tab: Tab, point: string): Promise<void> {
  await tab.seesHeading("Choose a new secret");
  await dieAt(tab, point);
  await tab.chooseSecret(NEW_SECRET, "Replace my key");
  await seesBroken(tab);
  await tab.page.context().unrouteAll();
}

export async function goOn(tab: Tab): Promise<void> {
  await tab.press("Yes, go on from there");
  await tab.seesHeading("The stolen key no longer works");
}

export async function beginAgain(tab: Tab): Promise<void> {
  await tab.chooseSecret(THIRD_SECRET, "Replace my key");
  await tab.seesHeading("The stolen key no longer works");
}

/** The last screen shows all but the next step on request. */
export async function seesAmongChanges(tab: Tab, text: string): Promise<void> {
  await tab.page.getByText("What else has changed").click();
  await tab.sees(text);
}
