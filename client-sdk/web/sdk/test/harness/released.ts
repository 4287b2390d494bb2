/** Runs today's servers on a copy of what a release stored. The README beside the data describes it. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { cp, mkdtemp, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { SignJWT } from "jose";
import { afterAll, beforeAll } from "vitest";
import { CustodianAccount, type FilesOptions, type PublishedFiles } from "../../src/entries/account.js";
import { PROGRAMS, ROOT } from "./repository.js";
import { run, runCommand, serve } from "./servers.js";
import { CHEAP, PATIENT, realm } from "./user.js";

const VAULT_ID = "vault.example";

/** The folder of recorded data with this name. */
export const storedIn = (name: string): string => join(ROOT, "tests/suites/Custodian.EndToEnd.Tests/Released", name);

/** Serves recorded data during the tests of the calling file. Before the first test, `set` and `vault` get today's addresses. */
export function servedRelease(name: string, issuer = "https://login.vault.example") {
  const stored = storedIn(name);
  const text = (name: string): string => readFileSync(join(stored, name), "utf8");
  const bytes = (name: string): Uint8Array => new Uint8Array(readFileSync(join(stored, name)));
  const textsIn = (folder: string) => new Map(readdirSync(join(stored, folder)).map((name) => [name, text(`${folder}/${name}`)]));
  const set = JSON.parse(text("custodians.json"));
  const vault = existsSync(join(stored, "vault.json")) ? JSON.parse(text("vault.json")) : undefined;
  const stops: (() => Promise<void>)[] = [];

  async function start(program: string, name: string): Promise<string> {
    const { address, stop } = await serveCopy(program, join(stored, name));
    stops.push(stop);
    return address;
  }

  beforeAll(async () => {
    if (vault) {
      vault.address = await start(PROGRAMS.vault, "vault");
    }
    for (const node of set.nodes) {
      const folder = `nodes/${node.node_id}`;
      node.address = existsSync(join(stored, folder)) ? await start(PROGRAMS.node, folder) : `https://${node.node_id}.invalid`;
    }
  });

  afterAll(() => Promise.all(stops.map((stop) => stop())));

  const tokensOf = (user: string) => (server: string) =>
    new SignJWT({ iss: issuer, sub: user, aud: server, scope: server === VAULT_ID ? "vault" : "custody" })
      .setProtectedHeader({ alg: "ES256", kid: "test" })
      .setIssuedAt()
      .setExpirationTime("50min")
      .sign(realm.issuerKey);

  const accountOf = (user: string, files: PublishedFiles, options: FilesOptions = {}): Promise<CustodianAccount> =>
    CustodianAccount.fromFiles(files, tokensOf(user), { trust: "browser", stretching: CHEAP, fetch: send, ...PATIENT, ...options });

  return { set, vault, text, bytes, textsIn, tokensOf, accountOf, storageOf: (user: string) => storageWith(textsIn(`devices/${user}`)) };
}

/**
 * Serves a copy of a stored folder with the tests' certificate and issuer key, and without witnesses.
 * @param more Further settings.
 */
export async function serveCopy(program: string, stored: string, more: object = {}) {
  const folder = await mkdtemp(join(realm.folder, "released-"));
  await cp(stored, folder, { recursive: true });
  // Git keeps no file modes, and the servers refuse secrets that others can read.
  await run("chmod", ["-R", "go=", folder]);
  const former = JSON.parse(readFileSync(join(stored, program === PROGRAMS.vault ? "vault.json" : "node.json"), "utf8"));
  const settings = {
    ...former,
    listen: "127.0.0.1:0",
    tls: { certificate: "../tls.pem", key: "../tls.key" },
    issuers: [{ ...former.issuers[0], jwks_file: "../jwks.json" }],
    limits: { call_wait_s: 120, handshake_s: 120, headers_s: 120 },
    witness: undefined,
    ...more,
  };
  await writeFile(join(folder, "server.json"), JSON.stringify(settings));
  await writeFile(join(folder, "softhsm2.conf"), `directories.tokendir = ${folder}/tokens\nlog.level = ERROR\n`);
  // A server upgrades its own file, but not a database in PostgreSQL.
  if (settings.database?.postgres) {
    await runCommand(program, folder, "migrate");
  }
  return serve(program, folder);
}

/** The calls to a node whose data is left out fail without reaching the network. */
const send: typeof fetch = (url, request) =>
  new URL(String(url)).hostname.endsWith(".invalid") ? Promise.reject(new TypeError("down")) : fetch(url, request);

/** The option `storage` of a stored device. `unread` has the items that the SDK has not asked for. */
function storageWith(items: Map<string, string>) {
  const unread = new Set(items.keys());
  return {
    unread,
    getItem: async (name: string) => (unread.delete(name), items.get(name) ?? null),
    setItem: async (name: string, item: string) => void items.set(name, item),
    removeItem: async (name: string) => void items.delete(name),
  };
}
