/** The program of docs/apps/account.md, on the packed package, in Node, with real servers. */
import { cp } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { run } from "../harness/servers.js";
import { realm, User } from "../harness/user.js";
import { blockOfPage, makeProject, MODULES } from "../harness/web-project.js";

test("AccountProgram_InNode_IsShortCompilesAndPrintsWhatThePageSays", async () => {
  const program = await blockOfPage("ts", "account.md");
  const files = { "custodians.json": JSON.stringify(realm.set), "vault.json": JSON.stringify(realm.vault) };
  const project = await makeProject({ ...files, "main.mjs": program, "src/main.ts": program });
  await cp(join(await new User().home(), "tokens"), join(project, "tokens"), { recursive: true });
  const options = `--noEmit --strict --target es2022 --module nodenext --skipLibCheck --types node --typeRoots ${MODULES}/@types`;

  await run(join(MODULES, ".bin/tsc"), [...options.split(" "), "src/main.ts"], { cwd: project });
  const { stdout } = await run(process.execPath, ["main.mjs"], { cwd: project });

  expect(stdout).toBe((await blockOfPage("text", "account.md")).replace("Locked", "locked"));
  expect(program.trimEnd().split("\n").length).toBeLessThanOrEqual(25);
});
