/** The app with a vault of 10,000 items. */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { makeRoot } from "../../../sdk/src/entries/new-key.js";
import { VaultClient } from "../../../sdk/src/entries/vault.js";
import { Person, SECRET } from "../../../sdk/test/harness/person.js";
import { custody, realm } from "../../../sdk/test/harness/user.js";
import { useApp } from "../harness/app.js";
import type { Tab } from "../harness/tab.js";
import { drop } from "../harness/items.js";
import { arrive, HOUR_MS, longestFrame, personWith, timeUnlock, vaultOptionsOf } from "./measuring.js";
import { compare, state } from "./rows.js";

/** Fewer items give a quick trial. */
const ITEMS = Number(process.env.BENCH_ITEMS ?? 10_000);
const FILES = ITEMS / 10;
const ROUNDS = 3;

const app = useApp();

const written = (count: number) => count.toLocaleString("en");
const time = (name: string, ours: string, ...ms: number[]) => state({ name: `browser: ${name}`, unit: "ms", ours }, ...ms);

/** The command on a new device, from its start to its end. It has the root already. */
async function timeCommand(person: Person, root: Uint8Array): Promise<number> {
  const [home, { vault_id }] = [join(realm.folder, crypto.randomUUID()), app.settings.vault];
  await mkdir(join(home, "tokens"), { recursive: true });
  await writeFile(join(home, "tokens", `${vault_id}.jwt`), await (await vaultOptionsOf(app, person)).token(vault_id));
  await writeFile(join(home, "vault.json"), JSON.stringify({ ...app.settings.vault, ca_file: join(realm.folder, "ca.pem") }));
  await writeFile(join(home, "root"), root);
  const started = performance.now();
  const listed = await custody(home, ["vault", "list", "--vault", "vault.json", "--root", "root"]);
  const ms = performance.now() - started;
  expect(listed.match(/Letter \d+/g)).toHaveLength(ITEMS);
  return ms;
}

/** The time for each file, by the page's clock: from the drop until the app says that all are stored. */
async function timeDrop(tab: Tab): Promise<number> {
  await tab.page.evaluate(`void (window.dropping = new Promise((resolve) => {
    let started;
    addEventListener("drop", () => (started = performance.now()), true);
    const check = () => document.body.textContent.match(/${FILES} files are stored/) && resolve(performance.now() - started);
    new MutationObserver(check).observe(document.body, { childList: true, subtree: true, characterData: true });
  }))`);
  await drop(tab, Object.fromEntries(Array.from({ length: FILES }, (_, at) => [`Note ${at}.txt`, `${at} `.repeat(500)])));
  return (await tab.page.evaluate<number>("dropping")) / FILES;
}

async function emptyVault(): Promise<Tab> {
  const [person, root] = [new Person(), makeRoot("custodians")];
  await (await person.custody()).enroll(root, SECRET);
  await VaultClient.open(root, await vaultOptionsOf(app, person));
  const tab = await (await app.newDevice()).enter(person);
  await tab.sees("Your vault is ready");
  return tab;
}

async function measureNewDevices(person: Person, root: Uint8Array): Promise<Tab> {
  const [rounds, frames]: [[number, number][], number[]] = [[], []];
  let tab: Tab | undefined;
  for (let round = 0; round < ROUNDS; round++) {
    await tab?.page.context().close();
    const command = await timeCommand(person, root);
    const arrived = (tab = await arrive(app, person));
    frames.push(await longestFrame(tab.page, async () => rounds.push([await timeUnlock(arrived), command])));
  }
  const ours = `from the secret to a list of ${written(ITEMS)} items, each stored by a Change of its own`;
  compare({ name: "browser: new device", unit: "ms", ours, against: "`custody vault list` with the root" }, ...rounds);
  time("frame while opening", "the longest frame meanwhile", ...frames);
  return tab!;
}

test("10,000 items", { timeout: HOUR_MS }, async () => {
  const root = makeRoot("custodians");
  const tab = await measureNewDevices(await personWith(app, ITEMS, root), root);
  const { page } = tab;
  await page.reload();
  time("known device", `from the secret to a list of ${written(ITEMS)} items`, await timeUnlock(tab));

  const scroll = `(async () => { for (let y = 0; y < document.body.scrollHeight; y += 2000) { scrollTo(0, y); await new Promise(requestAnimationFrame); } })()`;
  const scrolling = await longestFrame(page, () => page.evaluate(scroll));
  time("frame while scrolling", `the longest frame while ${written(ITEMS)} items scroll by`, scrolling);
  await page.getByLabel("Search").focus();
  const search = () => page.keyboard.type(`letter ${ITEMS - 124}`, { delay: 120 }).then(() => tab.sees(`Letter ${ITEMS - 124}`));
  time("frame while searching", "the longest frame while a search is typed", await longestFrame(page, search));
  await tab.fill("Search", "");

  const full = await timeDrop(tab);
  await page.context().close();
  const ours = `the time for each of ${written(FILES)} small files, in a vault of ${written(ITEMS)} items`;
  compare({ name: "browser: drop", unit: "ms", ours, against: "in an empty vault", reach: 1.5 }, [
    full,
    await timeDrop(await emptyVault()),
  ]);
});
