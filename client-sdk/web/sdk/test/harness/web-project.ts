/** An empty Vite project with the package as `npm pack` makes it. Its other packages come from the workspace, so it needs no network. */
import { cp, mkdir, mkdtemp, readFile, symlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { build, createServer, preview } from "vite";
import { readJson, ROOT } from "./repository.js";
import { run } from "./servers.js";
import { realm } from "./user.js";

export const MODULES = join(ROOT, "client-sdk/web/node_modules");

export interface Site {
  readonly port: number;
  close(): Promise<void>;
}

/** A block of code on a page for developers. `number` counts the blocks in this language, from 1. */
export async function blockOfPage(language: string, name = "browser.md", number = 1): Promise<string> {
  const page = await readFile(join(ROOT, "docs/apps", name), "utf8");
  return page.split(`\`\`\`${language}\n`)[number]!.split("```")[0]!;
}

let unpacked: Promise<string> | undefined;

/** @returns The project's folder. Its page runs `src/main.ts`. */
export async function makeProject(files: Record<string, string>): Promise<string> {
  const folder = await mkdtemp(join(realm.folder, "project-"));
  await mkdir(join(folder, "src"));
  const usual = {
    "package.json": JSON.stringify({ type: "module" }),
    "index.html": '<!doctype html><title>App</title><script type="module" src="/src/main.ts"></script><body></body>',
  };
  for (const [name, text] of Object.entries({ ...usual, ...files })) {
    await writeFile(join(folder, name), text);
  }
  await installPackage(folder);
  return folder;
}

/** tests/release-folder.sh names the package of a release. npm installs that one, with its dependencies from the registry. */
async function installPackage(folder: string): Promise<void> {
  if (process.env.TESTS_NPM_PACKAGE) {
    await run("npm", ["install", "--ignore-scripts", "--no-audit", "--prefer-offline", process.env.TESTS_NPM_PACKAGE], { cwd: folder });
    return;
  }
  await cp(await (unpacked ??= packAndUnpack()), join(folder, "node_modules/@custodian/client"), { recursive: true });
  for (const name of Object.keys(readJson("client-sdk/web/sdk/package.json").dependencies)) {
    await mkdir(dirname(join(folder, "node_modules", name)), { recursive: true });
    await symlink(join(MODULES, name), join(folder, "node_modules", name));
  }
}

/** As `vite build`. Serves the result under the Content-Security-Policy of the SDK's page. */
export async function serveBuilt(root: string): Promise<Site> {
  await build({ root, logLevel: "error" });
  return serveDist(root);
}

/** Serves the project's folder `dist` under that policy. */
export async function serveDist(root: string): Promise<Site> {
  const servers = [realm.provider, realm.vault.address, ...realm.set.nodes.map(({ address }) => address)];
  const policy = (await blockOfPage("http")).trim().replace(/connect-src [^;]*/, `connect-src ${servers.join(" ")}`);
  const headers = Object.fromEntries([policy.split(": ")]);
  const server = await preview({ root, logLevel: "error", preview: { host: "127.0.0.1", port: 0, headers } });
  return { port: Number(new URL(server.resolvedUrls!.local[0]!).port), close: () => server.close() };
}

/** As `vite dev`. */
export async function serveSources(root: string): Promise<Site> {
  const server = await (await createServer({ root, logLevel: "error", server: { host: "127.0.0.1", port: 0 } })).listen();
  return { port: Number(new URL(server.resolvedUrls!.local[0]!).port), close: () => server.close() };
}

async function packAndUnpack(): Promise<string> {
  const folder = await mkdtemp(join(realm.folder, "package-"));
  const { stdout } = await run("npm", ["pack", "--silent", "--offline", join(ROOT, "client-sdk/web/sdk")], { cwd: folder });
  await run("tar", ["xzf", stdout.trim()], { cwd: folder });
  return join(folder, "package");
}
