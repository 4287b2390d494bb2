// Stage: web-theft
/** The walk after a theft is broken off in one client, and goes on in the other. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { NEW_SECRET, Owner } from "../harness/owner.js";
import { type Person, SECRET } from "../harness/person.js";
import { startProxy } from "../harness/proxy.js";
import { custody, realm } from "../harness/user.js";
import { breakAt, brokenOff, CHANGING, finish, isDeposited } from "../harness/walker.js";

type Detour = (address: string) => Promise<string>;

async function runStolen(person: Person, detour: Detour = async (address) => address): Promise<{ resumed: boolean }> {
  const home = await person.home();
  const rerouted = async <T extends { address: string }>(server: T) => ({
    ...server,
    address: await detour(server.address),
    ca_file: join(realm.folder, "ca.pem"),
  });
  await writeFile(join(home, "vault.json"), JSON.stringify(await rerouted(realm.vault)));
  await writeFile(join(home, "set.json"), JSON.stringify({ ...realm.set, nodes: await Promise.all(realm.set.nodes.map(rerouted)) }));
  const options = ["--set", "set.json", "--vault", "vault.json", "--secret-stdin", "--json"];
  return JSON.parse(await custody(home, ["stolen", ...options], `${SECRET}\n${NEW_SECRET}\n`));
}

/** Puts a proxy before each server. From a call on, they refuse everything, as if the device had died. */
function dyingAt(point: string): Detour {
  const isReached = breakAt(point);
  return async (address) => {
    const read = (name: string) => readFile(join(realm.folder, name), "utf8");
    const tls = { key: await read("tls.key"), cert: await read("tls.pem") };
    const proxy = await startProxy(address, tls, (method) => isReached(method, address));
    onTestFinished(proxy.close);
    return proxy.address;
  };
}

test.each(CHANGING)("Walk_ThatTheCommandBrokeOffAt %s_IsFinishedInTheBrowsersSdk", async (point) => {
  const owner = await Owner.at("custodians");
  await expect(runStolen(owner.person, dyingAt(point))).rejects.toThrow("Command failed");

  await finish(owner, isDeposited(point) ? "new" : "former");
});

test.each(CHANGING)("Walk_ThatTheBrowsersSdkBrokeOffAt %s_IsFinishedByTheCommand", async (point) => {
  const owner = await brokenOff(point);

  expect(await runStolen(owner.person)).toMatchObject({ resumed: isDeposited(point) });
  await owner.expectSafe(NEW_SECRET);
});
