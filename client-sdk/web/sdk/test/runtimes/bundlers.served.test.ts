// Stage: web-runtimes
/** The example of the package's README, on the packed package, in Chromium under the policy of docs/apps/browser.md. */
import { readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, onTestFinished, test } from "vitest";
import { startBrowser } from "../harness/browser.js";
import { declarations, tool } from "../harness/runtimes.js";
import { APP, run } from "../harness/servers.js";
import { blockOfPage, makeProject, serveBuilt, serveDist, type Site } from "../harness/web-project.js";

const PAGE = '<!doctype html><title>App</title><script type="module" src="/main.js"></script><body></body>';
const WORKED = ["new HKDF", "locked HKDF"];

async function newProject(): Promise<string> {
  const [imports, ...example] = (await blockOfPage("ts", "../../client-sdk/web/sdk/README.md")).split("\n");
  const main = `${imports}
    async function main(secret) { ${example.join("\n")} return status + " " + appKey.algorithm.name; }
    main("four words make sense").catch(String).then((text) => (document.body.textContent = text));`;
  return makeProject({ "src/main.ts": main, "src/main.js": main });
}

/** Signs up, and then unlocks. */
async function visitTwice(site: Site): Promise<{ texts: string[]; scripts: string[] }> {
  onTestFinished(() => site.close());
  const profile = await startBrowser(site);
  onTestFinished(() => profile.close());
  await profile.addInitScript(`{ ${await declarations()} Object.assign(globalThis, { custodians, tokenFor }); }`);
  const paths = new Set<string>();
  profile.on("request", (request) => paths.add(new URL(request.url()).pathname));
  const page = await profile.newPage();
  const visit = () => page.goto(APP).then(() => page.locator("body", { hasText: /\w/ }).innerText());
  return { texts: [await visit(), await visit()], scripts: [...paths].filter((path) => path.endsWith(".js")) };
}

async function textsAfter(program: string, words: string[]): Promise<string[]> {
  const cwd = await newProject();
  await run(program, words, { cwd });
  await writeFile(join(cwd, "dist/index.html"), PAGE);
  return (await visitTwice(await serveDist(cwd))).texts;
}

const wordsForEsbuild = async () => (await blockOfPage("sh", "browser.md", 2)).trim().split(" ").slice(2);

test("Bundler_ViteWithoutAVault_LoadsAtMost135KbWithGzip", async () => {
  const project = await newProject();

  const { texts, scripts } = await visitTwice(await serveBuilt(project));

  const bytes = scripts.reduce((sum, path) => sum + gzipSync(readFileSync(join(project, "dist", path))).length, 0);
  console.log(`a web app without a vault loads ${bytes} bytes`);
  expect(texts).toEqual(WORKED);
  expect(scripts.join()).toContain("argon2id.worker");
  expect(bytes).toBeLessThanOrEqual(135_000);
});

test("Bundler_EsbuildAsThePageSays_SignsUpAndUnlocks", async () => {
  expect(await textsAfter(tool(".bin/esbuild"), await wordsForEsbuild())).toEqual(WORKED);
});

test.each([/worker/, /format|splitting/])("Bundler_EsbuildWithoutAFlag_SaysWhatToAdd %s", async (flag) => {
  const words = (await wordsForEsbuild()).filter((word) => !flag.test(word));

  expect((await textsAfter(tool(".bin/esbuild"), words))[0]).toContain("With esbuild, add");
});

test("Bundler_WebpackWithoutSettings_SignsUpAndUnlocks", async () => {
  const build = `require(process.argv[1])({ mode: "production", entry: "./src/main.js", performance: false }, (error, stats) => {
    if (error || stats.hasErrors() || stats.hasWarnings()) throw error ?? stats.toString("errors-warnings");
  })`;

  expect(await textsAfter(process.execPath, ["--input-type=commonjs", "--eval", build, tool("webpack")])).toEqual(WORKED);
});
