// Stage: web-runtimes
/** It installs the last commit, and needs the registry. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { ROOT } from "../harness/repository.js";
import { run } from "../harness/servers.js";

const PNPM = join(ROOT, `tests/stages/web-runtimes/node_modules/@pnpm/exe.linux-${process.arch}/pnpm`);

test("Pnpm_FromAGitUrlWithAPath_BuildsAndInstallsThePackage", async () => {
  const cwd = await mkdtemp(join(tmpdir(), "pnpm-"));
  onTestFinished(() => rm(cwd, { recursive: true }));
  const commit = (await run("git", ["rev-parse", "HEAD"], { cwd: ROOT })).stdout.trim();
  const url = `git+file://${ROOT}#${commit}&path:/client-sdk/web/sdk`;
  await writeFile(join(cwd, "package.json"), "{}");
  await writeFile(join(cwd, "pnpm-workspace.yaml"), `updateNotifier: false\nallowBuilds:\n  "@custodian/client@${url}": true\n`);
  // tests/run.sh hides the system's root certificates.
  const env = { ...process.env, SSL_CERT_FILE: undefined, SSL_CERT_DIR: undefined };
  const registry = (await run("npm", ["config", "get", "registry"], { cwd })).stdout.trim();

  await run(PNPM, ["add", url, "--store-dir", "store", "--registry", registry], { cwd, env });

  const program = 'console.log(Object.keys(await import("@custodian/client")))';
  expect((await run(process.execPath, ["--input-type=module", "--eval", program], { cwd })).stdout).toContain("CustodianAccount");
});
