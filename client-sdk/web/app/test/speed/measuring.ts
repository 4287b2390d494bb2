/** Steps that several benchmarks of the app share. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { onTestFinished } from "vitest";
import { makeRoot } from "../../../sdk/src/entries/new-key.js";
import { type VaultOptions, VaultPlace } from "../../../sdk/src/entries/vault.js";
import { Person, SECRET } from "../../../sdk/test/harness/person.js";
import { APP, startVault } from "../../../sdk/test/harness/servers.js";
import { realm } from "../../../sdk/test/harness/user.js";
import type { useApp } from "../harness/app.js";
import { BUILT } from "../harness/site.js";
import type { Tab } from "../harness/tab.js";
import { storeMany } from "./many-items.js";

type App = ReturnType<typeof useApp>;

const USUAL_COST = { memoryKib: 65536, iterations: 3, parallelism: 4 };
export const HOUR_MS = 3_600_000;

/** For the vault that the app uses now. */
export async function vaultOptionsOf(app: App, person: Person): Promise<VaultOptions> {
  return (await person.tokens()).forVault(VaultPlace.parse(app.settings.vault, { trust: "browser" }));
}

/** Somebody with a key under the usual stretching and so many items, at a vault that lets the items in quickly. */
export async function personWith(app: App, count: number, root = makeRoot("custodians")): Promise<Person> {
  const vault_id = `vault-${crypto.randomUUID().slice(0, 8)}`;
  const limits = { account_rate: 0, address_rate: 0, account_writes_per_minute: 0 };
  const issuers = [{ issuer: realm.provider, client_ids: ["web"] }];
  const server = await startVault(realm.folder, vault_id, {
    issuers,
    web: { origins: [APP] },
    limits,
    quota: { attributes: 15_000, version_mib: 1024 },
  });
  onTestFinished(server.stop);
  app.settings.vault = { ...realm.vault, vault_id, address: server.address };
  const person = new Person();
  await (await person.custody({ stretching: USUAL_COST })).enroll(root, SECRET);
  await storeMany(root, await vaultOptionsOf(app, person), count);
  return person;
}

/** From the press of the button to the first row of the list, by the page's clock. */
export async function timeUnlock(tab: Tab): Promise<number> {
  await tab.fill("Your secret", SECRET);
  // A person types for longer than the rest of the app needs to load.
  await tab.page.waitForFunction(() => performance.getEntriesByType("resource").some(({ name }) => /vault-screens-.*js/.test(name)));
  await tab.page.waitForTimeout(1000);
  return tab.page.evaluate(
    () =>
      new Promise<number>((resolve) => {
        const started = performance.now();
        const check = () => document.querySelector(".long-list li") && resolve(performance.now() - started);
        new MutationObserver(check).observe(document.body, { childList: true, subtree: true });
        document.querySelector("form")!.requestSubmit();
      }),
  );
}

/** The app's own worker for Argon2id, with its start. */
export async function timeArgon2id(page: Page): Promise<number> {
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

/** The longest time in milliseconds between two frames while the work runs. */
export async function longestFrame(page: Page, work: () => Promise<unknown>): Promise<number> {
  await page.evaluate(`{
    let last = performance.now();
    window.longest = 0;
    cancelAnimationFrame(window.frame);
    const note = () => ([longest, last, window.frame] = [Math.max(longest, performance.now() - last), performance.now(), requestAnimationFrame(note)]);
    note();
  }`);
  await work();
  return page.evaluate<number>("cancelAnimationFrame(frame), longest");
}

export async function arrive(app: App, person: Person): Promise<Tab> {
  const tab = await app.newDevice();
  await tab.visit();
  await tab.signIn(person);
  await tab.seesHeading("Unlock your vault");
  return tab;
}
