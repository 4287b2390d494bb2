import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { ROOT } from "../../sdk/test/harness/repository.js";
import { run } from "../../sdk/test/harness/servers.js";
import { example } from "./harness/site.js";

/** Copies the sources, and runs the commands of the operators' page there. Gives the list of hashes. */
async function buildIn(clone: string, more: Record<string, string>): Promise<string> {
  const { stdout } = await run("git", ["ls-files", "-z", "--cached", "--others", "--exclude-standard", "client-sdk"], { cwd: ROOT });
  for (const file of stdout.split("\0").filter(Boolean)) {
    cpSync(join(ROOT, file), join(clone, file));
  }
  const options = { cwd: join(clone, "client-sdk/web"), env: { ...process.env, NODE_ENV: undefined, ...more } };
  writeFileSync(join(options.cwd, "settings.json"), example("json"));
  await run("npm", ["ci", "--prefer-offline"], options);
  await run("npm", ["run", "site", "--", "settings.json", "out"], options);
  return readFileSync(join(options.cwd, "out/SHA256SUMS"), "utf8");
}

test("MakeSite_InAnotherFolderAtAnotherTimeAndPlace_GivesTheSameBytes", async () => {
  const folder = mkdtempSync(join(tmpdir(), "custodian-site-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));

  const first = await buildIn(join(folder, "one"), { TZ: "UTC", LC_ALL: "C.UTF-8" });
  const second = await buildIn(join(folder, "somewhere/much deeper"), { TZ: "Asia/Tokyo", LC_ALL: "tr_TR.UTF-8" });

  expect(first).toContain("engine.worker");
  expect(second).toBe(first);
}, 1_200_000);
