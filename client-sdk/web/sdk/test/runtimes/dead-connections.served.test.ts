// Stage: web-runtimes
import { expect, test } from "vitest";
import { declarations } from "../harness/runtimes.js";
import { run } from "../harness/servers.js";
import { CHEAP, PATIENT, realm, User } from "../harness/user.js";
import { makeProject } from "../harness/web-project.js";
import { appFile } from "./told.js";

const MAIN = `
import { subscribe } from "node:diagnostics_channel";
import { CustodianClient, CustodianSet } from "@custodian/client/custody";
import { VaultClient, VaultPlace } from "@custodian/client/vault";
import { attemptTimeoutMs, DISPATCHER, newDispatcher, passTimeLimit, startRelay } from "./network.js";

const relays = new Map();
for (const { address } of [...custodians.nodes, place]) {
  relays.set(address, await startRelay(address));
}

// As with a proxy, only the app's dispatcher knows the way to the relays.
const agent = newDispatcher();
const dispatcher = { dispatch: (request, handler) => agent.dispatch({ ...request, origin: relays.get(request.origin).address }, handler) };
const hasOwnFetch = process.argv[2] === "Fetch";
const bypass = { dispatch: () => { throw new Error("the app's dispatcher was bypassed"); } };
globalThis[DISPATCHER] = hasOwnFetch ? bypass : dispatcher;
const ownFetch = hasOwnFetch ? (url, request) => fetch(url, { dispatcher, ...request }) : undefined;

// One call's time-out ends the calls to the other nodes too, because they share the clock. So a call needs more resends than usual.
const options = { ...${JSON.stringify({ ...PATIENT, stretching: CHEAP })}, attemptTimeoutMs, maxRetries: 20, fetch: ownFetch };
const client = new CustodianClient(CustodianSet.parse(custodians, { trust: "browser" }), { ...options, token: tokenFor });
const vault = VaultPlace.parse(place, { trust: "browser" });
const open = (key) => VaultClient.open(key, { ...options, vault, token: async () => vaultToken });

const used = new Set();
const lost = { toNodes: false, toVault: false };
let dead = new Set();
subscribe("undici:client:sendHeaders", ({ request, socket }) => {
  used.add(socket);
  if (dead.has(socket)) {
    lost[request.path.includes(".Vault/") ? "toVault" : "toNodes"] = true;
    setImmediate(passTimeLimit);
  }
});

const key = new Uint8Array(32).fill(7);
await client.enroll(key, "four words make sense");
await (await open(key)).put("P1234", { name: "passport" });
dead = new Set(used);
relays.forEach((relay) => relay.die());

const { privateKey } = await client.recover("four words make sense");
const names = (await open(privateKey)).list().map(({ card }) => card.name);
console.log(JSON.stringify({ names, lost }));
process.exit();
`;

test.each(["Dispatcher", "Fetch"])("Resend_InNodeAfterTheConnectionsHaveDied_OpensNewOnesThroughTheApps%s", async (route) => {
  const user = new User();
  const [place, token] = [{ ...realm.vault, ca_file: undefined }, await user.token(realm.vault.vault_id)];
  const vault = `const place = ${JSON.stringify(place)}, vaultToken = "${token}";`;
  const cwd = await makeProject({ "main.js": (await declarations(user)) + vault + MAIN, "network.js": await appFile("network.js") });

  const { stdout } = await run(process.execPath, ["main.js", route], { cwd });

  expect(JSON.parse(stdout)).toEqual({ names: ["passport"], lost: { toNodes: true, toVault: true } });
});
