/** How much a browser loads before a person can unlock, and how long unlocking takes. */
import { test } from "vitest";
import { useApp } from "../harness/app.js";
import { firstScreens } from "../harness/first-screens.js";
import { arrive, HOUR_MS, personWith, timeArgon2id, timeUnlock } from "./measuring.js";
import { compare, state } from "./rows.js";

const ROUNDS = 7;

const app = useApp();

test("first screens", async () => {
  const { signIn, unlock } = await firstScreens(app);
  state({ name: "browser: size for signing in", unit: "kB", ours: "the first screen, with gzip", atMost: 250 }, signIn / 1000);
  state({ name: "browser: size for unlocking", unit: "kB", ours: "that screen and its worker, with gzip", atMost: 280 }, unlock / 1000);
});

test("from the secret to the list", { timeout: HOUR_MS }, async () => {
  const tab = await arrive(app, await personWith(app, 20));
  const rounds: [number, number][] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const ours = await timeUnlock(tab);
    await tab.page.reload();
    await tab.seesHeading("Unlock your vault");
    rounds.push([ours, await timeArgon2id(tab.page)]);
  }
  const row = { name: "browser: unlock", unit: "ms", ours: "from the secret to a list of 20 items" };
  compare({ ...row, against: "Argon2id alone, in the same browser" }, ...rounds);
});
