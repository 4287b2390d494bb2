// Stage: web-demo
/** `npm run dev`, with a copy of the app's sources. Other tests read the real ones meanwhile. */
import { existsSync } from "node:fs";
import { cp, mkdtemp, readFile, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type Browser, chromium } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { SECRET } from "../../sdk/test/harness/person.js";
import { Tab } from "../../app/test/harness/tab.js";
import { launchOptions } from "../../sdk/test/harness/browser.js";
import { ROOT } from "../../sdk/test/harness/repository.js";
import { realm } from "../../sdk/test/harness/user.js";
import { type RunningDemo, startDemo } from "./harness/demo.js";

const WEB = join(ROOT, "client-sdk/web");

let copy: string;
let demo: RunningDemo;
let browser: Browser;

beforeAll(async () => {
  copy = await mkdtemp(join(realm.folder, "sources-"));
  for (const name of [
    "src",
    "public",
    "index.html",
    "package.json",
    "tsconfig.json",
    "vite.config.js",
    "licences.js",
    "cached-imports.js",
  ]) {
    await cp(join(WEB, "app", name), join(copy, "app", name), { recursive: true });
  }
  for (const path of ["sdk", "node_modules", "tsconfig.base.json"]) {
    await symlink(join(WEB, path), join(copy, path));
  }
  demo = await startDemo(undefined, "--sources", join(copy, "app"));
  browser = await chromium.launch(launchOptions({ port: Number(new URL(demo.app).port) }));
});

afterAll(async () => {
  await browser?.close();
  await demo?.interrupt();
});

async function edit(file: string, from: string, to: string): Promise<void> {
  const path = join(copy, "app/src", file);
  const text = await readFile(path, "utf8");
  expect(text).toContain(from);
  await writeFile(path, text.replace(from, to));
}

test("Dev_EditedTextAndComponent_ShowInTheOpenVault", async () => {
  const page = await browser.newPage({ locale: "en-GB" });
  const tab = new Tab(page);
  const [complaints, loaded]: [string[], string[]] = [[], []];
  page.setDefaultTimeout(200_000);
  page.on("pageerror", (error) => complaints.push(String(error)));
  page.on("console", (message) => message.text().includes("Content Security Policy") && complaints.push(message.text()));
  page.on("request", (request) => loaded.push(request.url()));
  await page.goto(demo.app);
  await tab.press("Sign in");
  await tab.press("Anna Lindqvist");
  await tab.press(/^Custodians keep my key/);
  await tab.chooseSecret(SECRET, "Create my vault");
  await tab.press("Not now");
  await tab.seesHeading("My items");

  await edit("texts/en/items.ts", 'items = { title: "My items"', 'items = { title: "My treasures"');
  await tab.seesHeading("My treasures");
  await edit("ui/brand.tsx", "{settings?.name}", "{settings?.name} (edited)");
  await tab.sees("Acme Vault (edited)");

  await tab.seesHeading("My treasures");
  expect(complaints).toEqual([]);
  expect(loaded).toContainEqual(expect.stringContaining("/sdk/src/entries/login.ts"));
});

test("Dev_CtrlCWithAnOpenPage_LeavesNoProcessAndNoFile", async () => {
  expect(await demo.interrupt()).toBe(130);

  expect(() => process.kill(-demo.group, 0)).toThrow("ESRCH");
  expect([demo.folder, join(copy, "app/node_modules")].filter(existsSync)).toEqual([]);
});
