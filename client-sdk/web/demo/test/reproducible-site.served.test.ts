// Stage: web-large
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { ROOT } from "../../sdk/test/harness/repository.js";
import { run } from "../../sdk/test/harness/servers.js";
import { makeDeployment, writeCards } from "./harness/deployment.js";

const environment = (more: object) => ({ ...process.env, NODE_ENV: undefined, ...more });

/** Copies the sources, and packs the app there. Gives the names of the archive and of the Debian package. */
async function packIn(clone: string, more: object): Promise<string[]> {
  const parts = ["client-sdk", "deploy", "docs", "threat-model.md", "Directory.Build.props"];
  const { stdout } = await run("git", ["ls-files", "-z", "--cached", "--others", "--exclude-standard", ...parts], { cwd: ROOT });
  for (const file of stdout.split("\0").filter(Boolean)) {
    cpSync(join(ROOT, file), join(clone, file));
  }
  const packed = await run(join(clone, "deploy/package.sh"), ["--app", "--out", clone], { env: environment(more) });
  return packed.stdout.trim().split("\n");
}

test("PackAndMakeSite_InAnotherFolderAtAnotherTimeAndPlace_GiveTheSameBytes", async () => {
  const folder = mkdtempSync(join(tmpdir(), "custodian-site-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [clone, elsewhere] = [join(folder, "somewhere/much deeper"), { TZ: "Asia/Tokyo", LC_ALL: "tr_TR.UTF-8" }];
  const description = writeCards(folder);

  const [archive, debian] = await packIn(join(folder, "one"), { TZ: "UTC", LC_ALL: "C.UTF-8" });
  const [again] = await packIn(clone, elsewhere);
  await run("dpkg-deb", ["--extract", debian!, join(folder, "system")]);
  await makeDeployment(folder, description, archive!);
  await makeDeployment(folder, description, "system/usr/share/custodian-app");
  const site = ["run", "site", "--", join(folder, "out/1/site/public/settings.json"), join(folder, "checked")];
  await run("npm", site, { cwd: join(clone, "client-sdk/web"), env: environment(elsewhere) });

  const [first, ...others] = ["out/1/site", "out/2/site", "checked"].map((name) => readFileSync(join(folder, name, "SHA256SUMS"), "utf8"));
  expect(readFileSync(again!).equals(readFileSync(archive!))).toBe(true);
  expect(first).toContain("engine.worker");
  expect(others).toEqual([first, first]);
}, 1_200_000);
