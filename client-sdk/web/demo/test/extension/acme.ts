/** A deployment as `custody deployment make` writes it, with real servers, and its sites under their usual names over https. */
import { once } from "node:events";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { type IncomingMessage, request as send, type ServerResponse } from "node:http";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { afterAll, beforeAll } from "vitest";
import { startBank } from "../../../app/test/harness/bank.js";
import { run, startNode, startProvider, startVault } from "../../../sdk/test/harness/servers.js";
import { realm } from "../../../sdk/test/harness/user.js";
import { makeDeployment } from "../harness/deployment.js";
import { WEB } from "../harness/site.js";
import { APP, EVIL, FORMER, Host } from "./host.js";

export const LOGIN = "https://login.acme.example";
export const HELP = `${APP}:9443/help`;
export const BANK = "https://bank.example";
export const SOURCES = { chromium: "https://store.example/chromium/acme", firefox: "https://store.example/firefox/acme" };

const NODES = ["node-1", "node-2", "node-3"];

type Handler = (request: IncomingMessage, response: ServerResponse) => void;

export interface Acme {
  /** `out/current` in it is the deployment. */
  folder: string;
  /** The port on loopback that serves all sites. */
  sites: number;
  certificate: Buffer;
  host: Host;
}

/** Gives the tests of one file the deployment. */
export function useAcme(): Acme {
  const acme = {} as Acme;
  const stops: (() => unknown)[] = [];
  const kept = <T extends { stop(): unknown }>(server: T) => (stops.push(() => server.stop()), server);

  beforeAll(async () => {
    const folder = (acme.folder = mkdtempSync(join(realm.folder, "acme-")));
    const tls = await certify(folder);
    const key = { ...realm.issuerKey, kid: "test", alg: "ES256", use: "sig" };
    const provider = kept(await startProvider(key, { ISSUER: LOGIN, APP: `${APP}/` }));
    await Promise.all([startServers(folder, kept), run(process.execPath, [join(WEB, "demo/dist/pack.js"), join(folder, "app")])]);
    await makeDeployment(folder, DESCRIPTION, "app");
    const files = {
      Bank__VaultFile: join(folder, "bank-vault.json"),
      Bank__KeysFile: join(folder, "out/current/published/vault-keys.json"),
    };
    const bank = kept(await startBank({ Bank__Address: BANK, Bank__App: `${APP}/`, ...files }));

    const host = new Host(join(folder, "out/current/site/public"));
    const others: Record<string, Handler> = { [LOGIN]: passOn(provider.address), [BANK]: passOn(bank.address) };
    const sites = createServer(tls, (request, response) => (others[`https://${request.headers.host}`] ?? host.serve)(request, response));
    await once(sites.listen(0, "127.0.0.1"), "listening");
    stops.push(() => sites.close().closeAllConnections());
    Object.assign(acme, { host, sites: (sites.address() as AddressInfo).port, certificate: tls.cert });
  });
  afterAll(() => Promise.all(stops.map((stop) => stop())));
  return acme;
}

const DESCRIPTION = {
  login: { issuer: LOGIN, client_id: "custodian" },
  app: {
    address: APP,
    former_addresses: [FORMER],
    name: "Acme Vault",
    help: HELP,
    extension: SOURCES,
    levels: ["service", "custodians", "own"],
    service: { set_id: "acme-service", nodes: ["node-1.json"] },
    stretching: { memory_kib: 19456, iterations: 1, parallelism: 1 },
    timeout_s: 120,
  },
  set: { set_id: "acme", allow_dominant_operator: true },
  nodes: NODES.map((node) => `${node}.json`),
  vault: "vault-card.json",
};

/** One certificate for all sites and servers. */
async function certify(folder: string) {
  const names = [APP, FORMER, EVIL, LOGIN, BANK].map((origin) => `DNS:${new URL(origin).host}`);
  const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=acme -keyout tls.key -out tls.pem";
  const extensions = ["-addext", `subjectAltName=IP:127.0.0.1,${names.join(",")}`, "-addext", "basicConstraints=CA:false"];
  await run("openssl", [...request.split(" "), ..."-CA ../ca.pem -CAkey ../ca.key".split(" "), ...extensions], { cwd: folder });
  return { key: readFileSync(join(folder, "tls.key")), cert: readFileSync(join(folder, "tls.pem")) };
}

/** Starts nodes and vault, which let in only the app's origin, and writes their cards. */
async function startServers(folder: string, kept: <T extends { stop(): unknown }>(server: T) => T): Promise<void> {
  const write = (name: string, value: object) => writeFileSync(join(folder, name), JSON.stringify(value));
  const keys = { jwks_file: join(realm.folder, "jwks.json") };
  const settings = {
    issuers: [
      { issuer: LOGIN, client_ids: ["custodian"], ...keys },
      { issuer: realm.issuer, ...keys },
    ],
    web: { origins: [APP] },
    limits: { call_wait_s: 120, handshake_s: 120, headers_s: 120 },
  };
  const sets = ["acme", "acme-service"];
  const nodes = NODES.map(async (id) => {
    const { address, logKeys } = kept(await startNode(folder, id, { ...settings, sets }));
    write(`${id}.json`, { sets, node: { node_id: id, region: id, operator: "Acme", address }, log_keys: JSON.parse(logKeys) });
  });
  const vault = startVault(folder, "vault", settings).then((server) => {
    const place = { vault_id: "vault", address: kept(server).address };
    write("vault-card.json", { vault: place, log_keys: JSON.parse(server.logKeys) });
    write("bank-vault.json", { ...place, ca_file: "../ca.pem" });
  });
  await Promise.all([...nodes, vault]);
}

function passOn(address: string): Handler {
  return (request, response) => {
    const headers = { ...request.headers, "x-forwarded-proto": "https" };
    const onward = send(address, { method: request.method, path: request.url, headers, agent: false }, (answer) =>
      pipeline(answer, response.writeHead(answer.statusCode!, answer.headers), () => undefined),
    );
    // Otherwise a late answer would be piped to a closed connection, which throws.
    response.on("close", () => onward.destroy());
    pipeline(
      request,
      onward.on("error", () => response.destroy()),
      () => undefined,
    );
  };
}
