import { gzipSync } from "node:zlib";
import { Person } from "../../../sdk/test/harness/person.js";
import type { useApp } from "./app.js";

/** How many bytes a new browser has loaded from the app's site, with gzip, when it shows each of the two first screens. */
export async function firstScreens(app: ReturnType<typeof useApp>): Promise<{ signIn: number; unlock: number }> {
  const person = new Person();
  await person.settleIn();
  const loaded = () => [...app.served.values()].reduce((sum, body) => sum + gzipSync(body).length, 0);
  app.served.clear();
  const tab = await app.newDevice();
  await tab.visit();
  await tab.sees("New here?");
  const signIn = loaded();
  await tab.signIn(person);
  await tab.seesHeading("Unlock your vault");
  return { signIn, unlock: loaded() };
}
