// Stage: web-rest
/** The first program of docs/apps/browser.md, on the packed package, in Chromium, with real servers and a real provider. */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import type { BrowserContext } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { startBrowser } from "../harness/browser.js";
import { APP, run } from "../harness/servers.js";
import { realm } from "../harness/user.js";
import { blockOfPage, makeProject, MODULES, serveBuilt, serveSources, type Site } from "../harness/web-project.js";

const SECRET = "four words make sense";

let project: string;
let site: Site;

beforeAll(async () => {
  const nodes = realm.set.nodes.map((node) => ({ ...node, ca_file: undefined }));
  project = await makeProject({
    "src/main.ts": await blockOfPage("ts"),
    "src/custodians.json": JSON.stringify({ ...realm.set, nodes }),
    "src/login.json": JSON.stringify({ issuer: realm.provider, client_id: "web", bound: true }),
    "src/vault.json": JSON.stringify({ ...realm.vault, ca_file: undefined }),
  });
  site = await serveBuilt(project);
});

afterAll(() => site?.close());

async function newProfile(at: Site, ...flags: string[]): Promise<BrowserContext> {
  const profile = await startBrowser(at, ...flags);
  onTestFinished(() => profile.close());
  return profile;
}

/** Opens the app, logs in if the provider asks, and types the secret. */
async function visit(profile: BrowserContext, name: string, secret: string): Promise<{ text: string; workers: number }> {
  const page = profile.pages()[0] ?? (await profile.newPage());
  let workers = 0;
  page.removeAllListeners();
  page.on("dialog", (dialog) => void dialog.accept(secret));
  page.on("worker", () => workers++);
  await page.goto(APP, { waitUntil: "commit" });
  const [login, result] = [page.locator("[name=login]"), page.getByText(/Your key|Wrong secret|Error/)];
  await login.or(result).waitFor();
  if (await login.isVisible()) {
    await login.fill(name);
    await page.locator("[name=password]").fill("any");
    await page.getByRole("button", { name: "Sign-in" }).click();
    await page.getByRole("button", { name: "Continue" }).click({ noWaitAfter: true });
  }
  return { text: await result.innerText(), workers };
}

test("FirstProgram_InFreshProfiles_EnrolsRefusesAWrongSecretAndBringsTheKeyBack", async () => {
  const name = crypto.randomUUID();
  const first = await newProfile(site);
  expect(await visit(first, name, SECRET)).toMatchObject({ text: expect.stringContaining("Your key is kept") });

  // Argon2id needs 64 MiB, and this browser gives WebAssembly 32.
  const small = await newProfile(site, "--js-flags=--wasm-max-mem-pages=512");
  expect((await visit(small, name, "a wrong secret")).text).toContain("TooLittleMemoryError");

  const fresh = await first.browser()!.newContext();
  fresh.setDefaultTimeout(0);
  expect((await visit(fresh, name, "a wrong secret")).text).toBe("Wrong secret. Attempts left: 9");
  expect(await visit(fresh, name, SECRET)).toEqual({ text: "Your key is back. Items: 1. Warnings: none", workers: 1 });

  // Only this browser remembers that the wrong secret was its own.
  expect((await visit(fresh, name, "a wrong secret")).text).toContain("Wrong secret");
  expect((await visit(first, name, SECRET)).text).toBe("Your key is back. Items: 1. Warnings: unknownAttempts");
});

test("FirstProgram_OnThePackedTypes_Compiles", async () => {
  const options = "--noEmit --strict --target es2022 --module esnext --moduleResolution bundler --skipLibCheck".split(" ");

  await expect(run(join(MODULES, ".bin/tsc"), [...options, "src/main.ts"], { cwd: project })).resolves.toMatchObject({ stdout: "" });
});

test("Package_InNode_LoadsEveryEntryPoint", async () => {
  const program = `for (const entry of ["account", "custody", "login", "vault", "new-key"]) console.log(...Object.keys(await import("@custodian/client/" + entry)))`;

  const { stdout } = await run(process.execPath, ["--input-type=module", "--eval", program], { cwd: project });

  expect(stdout).toMatch(/CustodianAccount.*CustodianClient.*OpenIdTokens.*VaultClient.*replaceKey/s);
  expect(await readdir(join(project, "node_modules/@custodian/client"))).toEqual(["README.md", "dist", "package.json"]);
});

test("FirstProgram_UnderViteDev_EnrolsAndRecovers", async () => {
  const sources = await serveSources(project);
  onTestFinished(() => sources.close());
  const [profile, name] = [await newProfile(sources), crypto.randomUUID()];

  expect((await visit(profile, name, SECRET)).text).toContain("Your key is kept");
  expect((await visit(profile, name, SECRET)).text).toContain("Your key is back");
});
