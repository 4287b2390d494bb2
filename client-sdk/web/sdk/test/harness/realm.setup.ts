/** Starts the servers that all `*.served.test.ts` share. Each test has users of its own. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { exportJWK, generateKeyPair, type JWK } from "jose";
import type { TestProject } from "vitest/node";
import { APP, makeCertificates, startNode, startProvider, startVault } from "./servers.js";

export interface Realm {
  /** It has ca.pem, custodians.json, service.json, vault.json, log-keys.json and vault-keys.json. */
  readonly folder: string;
  /** Three of five. */
  readonly set: { set_id: string; threshold: number; nodes: { node_id: string; address: string }[] };
  /** Two of the first three nodes, as a service's own. */
  readonly service: Realm["set"] & { allow_dominant_operator: true };
  readonly vault: { vault_id: string; address: string };
  /** The issuer of bound logins. Its clients are `custody` and `web`. */
  readonly provider: string;
  /** The issuer of access tokens. */
  readonly issuer: string;
  /** The key of both issuers. */
  readonly issuerKey: JWK;
}

declare module "vitest" {
  interface ProvidedContext {
    realm: Realm;
  }
}

const ISSUER = "https://login.test.example";
const NODES = ["node-1", "node-2", "node-3", "node-4", "node-5"];

export default async function setup(project: TestProject) {
  const folder = await mkdtemp(join(tmpdir(), "custodian-web-"));
  const write = (name: string, value: object | string) =>
    writeFile(join(folder, name), typeof value === "string" ? value : JSON.stringify(value));
  const { privateKey, publicKey } = await generateKeyPair("ES256", { extractable: true });
  await write("jwks.json", { keys: [{ ...(await exportJWK(publicKey)), kid: "test", alg: "ES256" }] });
  const issuerKey = await exportJWK(privateKey);
  await makeCertificates(folder);

  const provider = await startProvider({ ...issuerKey, kid: "test", alg: "ES256", use: "sig" });
  const issuers = [
    { issuer: ISSUER, jwks_file: "../jwks.json" },
    { issuer: provider.address, client_ids: ["custody", "web"], access_tokens: true },
  ];
  const settings = { issuers, web: { origins: [APP] }, limits: { call_wait_s: 120, handshake_s: 120, headers_s: 120 } };
  const starts = await Promise.allSettled([
    startVault(folder, "vault", settings),
    ...NODES.map((name) => startNode(folder, name, { ...settings, sets: ["test-set", "test-service"], sheets: { shortest_wait_s: 1 } })),
  ]);
  const servers = starts.flatMap((start) => (start.status === "fulfilled" ? [start.value] : []));
  async function teardown() {
    await Promise.all([...servers, provider].map((server) => server.stop()));
    await rm(folder, { recursive: true });
  }
  const failed = starts.find((start) => start.status === "rejected");
  if (failed) {
    await teardown();
    throw failed.reason;
  }

  const [vaultServer, ...nodeServers] = servers;
  const nodes = NODES.map((name, at) => ({
    node_id: name,
    region: name,
    operator: name,
    address: nodeServers[at]!.address,
    ca_file: "ca.pem",
  }));
  const set = { set_id: "test-set", threshold: 3, nodes };
  const own = nodes.slice(0, 3).map((node) => ({ ...node, operator: "Acme" }));
  const service = { set_id: "test-service", threshold: 2, allow_dominant_operator: true as const, nodes: own };
  const vault = { vault_id: "vault", address: vaultServer!.address, ca_file: "ca.pem" };
  await write("custodians.json", set);
  await write("service.json", service);
  await write("vault.json", vault);
  await write("log-keys.json", nodeServers.map(({ logKeys }) => logKeys).join(""));
  await write("vault-keys.json", vaultServer!.logKeys);
  // The processes of the tests start later, and read this.
  process.env.NODE_EXTRA_CA_CERTS = join(folder, "ca.pem");
  project.provide("realm", {
    folder,
    set,
    service,
    vault,
    provider: provider.address,
    issuer: ISSUER,
    issuerKey,
  });
  return teardown;
}
