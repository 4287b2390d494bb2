/** Runs today's servers on a copy of what a release stored. The README beside the data describes it. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { cp, mkdtemp, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { SignJWT } from "jose";
import { afterAll, beforeAll } from "vitest";
import { CustodianAccount, type FilesOptions, type PublishedFiles } from "../../src/entries/account.js";
import { PROGRAMS, ROOT } from "./repository.js";
import { run, serve } from "./servers.js";
import { CHEAP, PATIENT, realm } from "./user.js";

const ISSUER = "https://login.vault.example";
const VAULT_ID = "vault.example";
const RETIRED = "https://retired.invalid";

/** Serves the data of a commit during the tests of the calling file. Before the first test, `set` and `vault` get today's addresses. */
export function servedRelease(commit: string) {
  const stored = join(ROOT, "tests/suites/Custodian.EndToEnd.Tests/Released", commit);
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
      node.address = node.retired ? RETIRED : await start(PROGRAMS.node, `nodes/${node.node_id}`);
    }
  });

  afterAll(() => Promise.all(stops.map((stop) => stop())));

  return { set, vault, text, bytes, textsIn, accountOf, storageOf: (user: string) => storageWith(textsIn(`devices/${user}`)) };
}

/** Serves a copy of a stored folder with the tests' certificate and issuer key, and without witnesses. */
async function serveCopy(program: string, stored: string) {
  const folder = await mkdtemp(join(realm.folder, "released-"));
  await cp(stored, folder, { recursive: true });
  // Git keeps no file modes, and the servers refuse secrets that others can read.
  await run("chmod", ["-R", "go=", folder]);
  const settings = {
    ...JSON.parse(readFileSync(join(stored, program === PROGRAMS.vault ? "vault.json" : "node.json"), "utf8")),
    listen: "127.0.0.1:0",
    tls: { certificate: "../tls.pem", key: "../tls.key" },
    issuers: [{ issuer: ISSUER, jwks_file: "../jwks.json" }],
    limits: { call_wait_s: 120, handshake_s: 120, headers_s: 120 },
    witness: undefined,
  };
  await writeFile(join(folder, "server.json"), JSON.stringify(settings));
  await writeFile(join(folder, "softhsm2.conf"), `directories.tokendir = ${folder}/tokens\nlog.level = ERROR\n`);
  return serve(program, folder);
}

/** The data of a retired node is left out, so its calls fail without reaching the network. */
const send: typeof fetch = (url, request) =>
  String(url).startsWith(RETIRED) ? Promise.reject(new TypeError("down")) : fetch(url, request);

function accountOf(user: string, files: PublishedFiles, options: FilesOptions = {}): Promise<CustodianAccount> {
  const token = (server: string): Promise<string> =>
    new SignJWT({ iss: ISSUER, sub: user, aud: server, scope: server === VAULT_ID ? "vault" : "custody" })
      .setProtectedHeader({ alg: "ES256", kid: "test" })
      .setIssuedAt()
      .setExpirationTime("50min")
      .sign(realm.issuerKey);
  return CustodianAccount.fromFiles(files, token, { trust: "browser", stretching: CHEAP, fetch: send, ...PATIENT, ...options });
}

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
