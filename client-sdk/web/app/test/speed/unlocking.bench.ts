/** How much a browser loads before a person can unlock, and how long unlocking takes. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { test } from "vitest";
import { VaultFolders } from "../../../sdk/src/folders/index.js";
import { makeRoot } from "../../../sdk/src/new-key/index.js";
import { VaultClient } from "../../../sdk/src/vault/index.js";
import { Person, SECRET } from "../../../sdk/test/harness/person.js";
import { useApp } from "../harness/app.js";
import { firstScreens } from "../harness/first-screens.js";
import { BUILT } from "../harness/site.js";
import type { Tab } from "../harness/tab.js";
import { arrive, HOUR_MS, personWith, timeUnlock, USUAL_COST, vaultOptionsOf } from "./measuring.js";
import { compare, state } from "./rows.js";

const ROUNDS = 7;
const WARMING_ROUNDS = 150;

const app = useApp();

/** The app's own worker for Argon2id, with its start. */
async function timeArgon2id(page: Page): Promise<number> {
  const file = readdirSync(join(BUILT, "assets")).find((name) => name.startsWith("argon2id.worker"));
  return page.evaluate(
    ({ file, cost }) =>
      new Promise<number>((resolve) => {
        const [started, worker] = [performance.now(), new Worker(`assets/${file}`, { type: "module" })];
        worker.onmessage = () => (resolve(performance.now() - started), worker.terminate());
        worker.postMessage({ ...cost, secret: new Uint8Array(20).fill(1), salt: new Uint8Array(16) });
      }),
    { file, cost: USUAL_COST },
  );
}

test("first screens", async () => {
  const { signIn, unlock } = await firstScreens(app);
  state({ name: "browser: size for signing in", unit: "kB", ours: "the first screen, with gzip", atMost: 250 }, signIn / 1000);
  state({ name: "browser: size for unlocking", unit: "kB", ours: "that screen and its worker, with gzip", atMost: 250 }, unlock / 1000);
});

async function measureRounds(tab: Tab): Promise<[number, number][]> {
  const rounds: [number, number][] = [];
  for (let round = 0; round < ROUNDS; round++) {
    const ours = await timeUnlock(tab);
    await tab.page.reload();
    await tab.seesHeading("Unlock your vault");
    rounds.push([ours, await timeArgon2id(tab.page)]);
  }
  return rounds;
}

/** .NET compiles the code of a new server again during its first calls, and here it does so on the browser's processors. */
async function warmUpServers(): Promise<void> {
  const person = new Person();
  const [custody, options] = [await person.custody(), await vaultOptionsOf(app, person)];
  await custody.enroll(makeRoot("custodians"), SECRET);
  for (let round = 0; round < WARMING_ROUNDS; round++) {
    const recovered = await custody.recover(SECRET);
    await recovered.settlement;
    await VaultFolders.open(await VaultClient.open(recovered.privateKey, options));
  }
}

test("from the secret to the list", { timeout: HOUR_MS }, async () => {
  const tab = await arrive(app, await personWith(app, 20));
  const row = { unit: "ms", ours: "from the secret to a list of 20 items", against: "Argon2id alone, in the same browser", within: 300 };
  compare({ ...row, name: "browser: unlock, servers just started" }, ...(await measureRounds(tab)));
  await warmUpServers();
  compare({ ...row, name: "browser: unlock" }, ...(await measureRounds(tab)));
});
