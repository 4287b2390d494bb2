// Stage: web-runtimes
import { join } from "node:path";
import { expect, test } from "vitest";
import { declarations, tool } from "../harness/runtimes.js";
import { run } from "../harness/servers.js";
import { PATIENT, realm, User } from "../harness/user.js";
import { makeProject } from "../harness/web-project.js";
import { appFile, expectStory } from "./told.js";

const MAIN = `
import { CustodianAccount } from "@custodian/client";
import { selfTest } from "@custodian/client/self-test";
import { story } from "./story.ts";

// The SDK runs WebAssembly in a worker if this class exists. So only a native Argon2id can work now.
globalThis.Worker = class { constructor() { throw new Error("no worker"); } };
const items = new Map();
const storage = { getItem: items.get.bind(items), setItem: items.set.bind(items), removeItem: items.delete.bind(items) };
const told = await story(() => CustodianAccount.fromFiles({ custodians }, tokenFor, { storage, ...${JSON.stringify(PATIENT)} }));
console.log(JSON.stringify({ told, failed: (await selfTest({ storage })).checks.filter(({ problem }) => problem) }));
`;

const COMMANDS = {
  Bun: () => [tool(`@oven/bun-linux-${process.arch.replace("arm64", "aarch64")}/bin/bun`), "--no-install"],
  Deno: () => [tool(`@deno/linux-${process.arch}-glibc/deno`), "run", "--allow-net=127.0.0.1", "--cert", join(realm.folder, "ca.pem")],
  Node: () => [process.execPath],
};

test.each(Object.entries(COMMANDS))("Runtime_%s_KeepsAKeyWithItsNativeArgon2id", async (_, command) => {
  const user = new User();
  const cwd = await makeProject({ "main.js": (await declarations(user)) + MAIN, "story.ts": await appFile("story.ts") });
  const [program, ...flags] = command();
  const env = { ...process.env, HOME: cwd, DENO_NO_UPDATE_CHECK: "1", DO_NOT_TRACK: "1" };

  const { stdout, stderr } = await run(program!, [...flags, "main.js"], { cwd, env });

  const { told, failed } = JSON.parse(stdout);
  expect({ failed, stderr }).toEqual({ failed: [], stderr: "" });
  await expectStory(told, user);
});
