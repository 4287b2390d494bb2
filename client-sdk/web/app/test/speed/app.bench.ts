/** The app's figures, for tests/bench.sh. Each benchmark adds its rows to the file that BENCH_ROWS names. */
import { randomBytes } from "node:crypto";
import { appendFileSync, readdirSync } from "node:fs";
import { appendFile } from "node:fs/promises";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { onTestFinished, test } from "vitest";
import { makeRoot } from "../../../sdk/src/new-key/index.js";
import { VaultPlace } from "../../../sdk/src/vault/index.js";
import { memoryOf } from "../../../sdk/test/harness/memory.js";
import { Person, SECRET } from "../../../sdk/test/harness/person.js";
import { APP, startVault } from "../../../sdk/test/harness/servers.js";
import { realm } from "../../../sdk/test/harness/user.js";
import { useApp } from "../harness/app.js";
import { firstScreens } from "../harness/first-screens.js";
import { BUILT } from "../harness/site.js";
import type { Tab } from "../harness/tab.js";
import { choose, open } from "../harness/things.js";
import { storeMany } from "./many-things.js";

const USUAL_COST = { memoryKib: 65536, iterations: 3, parallelism: 4 };
const ROUNDS = 7;
const HOUR_MS = 3_600_000;

const app = useApp();

function row(what: string, figure: string, goal = ""): void {
  appendFileSync(process.env.BENCH_ROWS!, `| ${what} | ${figure} | ${goal} |\n`);
}

/** The median, with the least and the most. */
function spread(times: number[]): string {
  const sorted = times.map(Math.round).sort((a, b) => a - b);
  return `${sorted[sorted.length >> 1]} ms (${sorted[0]} to ${sorted.at(-1)})`;
}

/** Somebody with a key under the usual stretching and so many items, at a vault that lets the items in quickly. */
async function personWith(count: number): Promise<Person> {
  const vault_id = `vault-${count}`;
  const limits = { account_rate: 0, address_rate: 0, account_writes_per_minute: 0 };
  const issuers = [{ issuer: realm.provider, client_ids: ["web"] }];
  const server = await startVault(realm.folder, vault_id, { issuers, web: { origins: [APP] }, limits });
  onTestFinished(server.stop);
  app.settings.vault = { ...realm.vault, vault_id, address: server.address };
  const [person, root] = [new Person(), makeRoot("custodians")];
  await (await person.custody({ stretching: USUAL_COST })).enroll(root, SECRET);
  await storeMany(root, (await person.tokens()).forVault(VaultPlace.parse(app.settings.vault, { trust: "browser" })), count);
  return person;
}

/** From the press of the button to the first row of the list, by the page's clock. */
async function timeUnlock(tab: Tab): Promise<number> {
  await tab.fill("Your secret", SECRET);
  // A person types for longer than the rest of the app needs to load.
  await tab.page.waitForFunction(() => performance.getEntriesByType("resource").some(({ name }) => /inside-.*js/.test(name)));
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

/** The longest time between two frames while the work runs. */
async function longestFrame(page: Page, work: () => Promise<unknown>): Promise<string> {
  await page.evaluate(`{
    let last = performance.now();
    window.longest = 0;
    cancelAnimationFrame(window.frame);
    const note = () => ([longest, last, window.frame] = [Math.max(longest, performance.now() - last), performance.now(), requestAnimationFrame(note)]);
    note();
  }`);
  await work();
  return `${Math.round(await page.evaluate<number>("cancelAnimationFrame(frame), longest"))} ms`;
}

async function arrive(person: Person): Promise<Tab> {
  const tab = await app.newDevice();
  await tab.visit();
  await tab.signIn(person);
  await tab.seesHeading("Unlock your vault");
  return tab;
}

test("first screens", async () => {
  const { signIn, unlock } = await firstScreens(app);
  row("the screen for signing in, with gzip", `${Math.round(signIn / 1000)} kB`, "250 kB");
  row("the screen for unlocking, with its worker", `${Math.round(unlock / 1000)} kB`, "250 kB");
});

test("from the secret to the list", { timeout: HOUR_MS }, async () => {
  const tab = await arrive(await personWith(20));
  const [ours, argon2id]: [number[], number[]] = [[], []];
  for (let round = 0; round < ROUNDS; round++) {
    ours.push(await timeUnlock(tab));
    await tab.page.reload();
    await tab.seesHeading("Unlock your vault");
    argon2id.push(await timeArgon2id(tab.page));
  }
  row("from the secret to the list of 20 things", spread(ours));
  row("Argon2id alone, in the same browser", spread(argon2id));
  row(
    "the difference, with the round trips on loopback",
    spread(ours.map((time, at) => time - argon2id[at]!)),
    "300 ms and the round trips",
  );
});

test("10,000 things", { timeout: HOUR_MS }, async () => {
  const tab = await arrive(await personWith(10_000));
  const { page } = tab;
  let unlocking = 0;
  const frozen = await longestFrame(page, async () => (unlocking = await timeUnlock(tab)));
  row("from the secret to the list of 10,000 things, on a new device", `${(unlocking / 1000).toFixed(1)} s`);
  row("the longest frame meanwhile", frozen, "no freeze");
  await page.reload();
  row("the same on a known device", `${((await timeUnlock(tab)) / 1000).toFixed(1)} s`);

  const scroll = `(async () => { for (let y = 0; y < document.body.scrollHeight; y += 2000) { scrollTo(0, y); await new Promise(requestAnimationFrame); } })()`;
  row("the longest frame while all 10,000 scroll by", await longestFrame(page, () => page.evaluate(scroll)), "no pause");
  await page.getByLabel("Search").focus();
  const search = () => page.keyboard.type("letter 9876", { delay: 120 }).then(() => tab.sees("Letter 9876"));
  row("the longest frame while a search is typed", await longestFrame(page, search), "no pause");
});

test.each([25, 250])("a file of %i MiB", { timeout: HOUR_MS }, async (mib) => {
  const [person, path] = [new Person(), join(realm.folder, `film-${mib}.mp4`)];
  await person.settleIn();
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
  row(`the browser's memory above idle, for ${mib} MiB up and down`, `${Math.round(Math.max(...samples) - samples[0]!)} MiB`, "no growth");
  row("the longest frame meanwhile", frozen, "no freeze");
});
