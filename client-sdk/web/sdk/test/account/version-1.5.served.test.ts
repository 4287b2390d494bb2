// Stage: web-release
/** What two apps stored with the SDK of version 1.5, at the servers' data of that time. The README beside the data describes it. */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { cp, mkdtemp, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { SignJWT } from "jose";
import { afterAll, beforeAll, expect, test } from "vitest";
import { CustodianAccount, type FilesOptions, type PublishedFiles } from "../../src/entries/account.js";
import { PROGRAMS, ROOT } from "../harness/repository.js";
import { run, serve } from "../harness/servers.js";
import { CHEAP, PATIENT, realm } from "../harness/user.js";
import { tomorrow, WORDS } from "../vault/people.js";

const STORED = join(ROOT, "tests/suites/Custodian.EndToEnd.Tests/Released/c9ee7337");
const ISSUER = "https://login.vault.example";
const RETIRED = "https://retired.invalid";
const NEW_SECRET = "copper lantern meadow violin ash";

const text = (name: string): string => readFileSync(join(STORED, name), "utf8");
const bytes = (name: string): Uint8Array => new Uint8Array(readFileSync(join(STORED, name)));

const [set, vault] = [JSON.parse(text("custodians.json")), JSON.parse(text("vault.json"))];
const stops: (() => Promise<void>)[] = [];

/** Serves a copy of a stored folder with the tests' certificate and issuer key, and without witnesses. Gives its address. */
async function serveCopy(program: string, name: string): Promise<string> {
  const folder = await mkdtemp(join(realm.folder, "released-"));
  await cp(join(STORED, name), folder, { recursive: true });
  // Git keeps no file modes, and the servers refuse secrets that others can read.
  await run("chmod", ["-R", "go=", folder]);
  const settings = {
    ...JSON.parse(text(`${name}/${program === PROGRAMS.vault ? "vault" : "node"}.json`)),
    listen: "127.0.0.1:0",
    tls: { certificate: "../tls.pem", key: "../tls.key" },
    issuers: [{ issuer: ISSUER, jwks_file: "../jwks.json" }],
    limits: { call_wait_s: 120, handshake_s: 120, headers_s: 120 },
    witness: undefined,
  };
  await writeFile(join(folder, "server.json"), JSON.stringify(settings));
  await writeFile(join(folder, "softhsm2.conf"), `directories.tokendir = ${folder}/tokens\nlog.level = ERROR\n`);
  const { address, stop } = await serve(program, folder);
  stops.push(stop);
  return address;
}

beforeAll(async () => {
  vault.address = await serveCopy(PROGRAMS.vault, "vault");
  for (const node of set.nodes) {
    node.address = node.retired ? RETIRED : await serveCopy(PROGRAMS.node, `nodes/${node.node_id}`);
  }
});

afterAll(() => Promise.all(stops.map((stop) => stop())));

/** The data of the retired node is left out, so its calls fail without reaching the network. */
const send: typeof fetch = (url, request) =>
  String(url).startsWith(RETIRED) ? Promise.reject(new TypeError("down")) : fetch(url, request);

function accountOf(user: string, files: PublishedFiles, options: FilesOptions = {}): Promise<CustodianAccount> {
  const token = (server: string): Promise<string> =>
    new SignJWT({ iss: ISSUER, sub: user, aud: server, scope: server === vault.vault_id ? "vault" : "custody" })
      .setProtectedHeader({ alg: "ES256", kid: "test" })
      .setIssuedAt()
      .setExpirationTime("50min")
      .sign(realm.issuerKey);
  return CustodianAccount.fromFiles(files, token, { trust: "browser", stretching: CHEAP, fetch: send, ...PATIENT, ...options });
}

/** The option `storage` of a stored device. `unread` has the items that the SDK has not asked for. */
function storageOf(user: string) {
  const items = new Map(readdirSync(join(STORED, "devices", user)).map((name) => [name, text(`devices/${user}/${name}`)]));
  const unread = new Set(items.keys());
  return {
    unread,
    getItem: async (name: string) => (unread.delete(name), items.get(name) ?? null),
    setItem: async (name: string, item: string) => void items.set(name, item),
    removeItem: async (name: string) => void items.delete(name),
  };
}

test("ChangeForgottenSecret_WithTheSealedOwnerKeyOfVersion15_KeepsTheAppsKey", async () => {
  const [key, storage] = [bytes("clara.key"), storageOf("clara")];
  // A store that was written for version 1.5 has one text for each user.
  let sealed = text("clara-sealed.txt");
  const ownerKeyStore = { load: async () => sealed, save: async (next: string) => void (sealed = next) };
  const device = (options: FilesOptions) => accountOf("clara", { custodians: set }, { isKeyRandom: true, ...options });
  const phone = await (await device({ ownerKeyStore, storage })).unlockWithKey(key);

  await phone.changeForgottenSecret(NEW_SECRET);
  await phone.idle();

  expect([sealed === text("clara-sealed.txt"), await phone.canChangeForgottenSecret()]).toEqual([false, true]);
  expect([...storage.unread]).toEqual([]);
  const tablet = await (await device({})).unlock(NEW_SECRET);
  expect(tablet.key).toEqual(key);
  await tablet.idle();
});

test("Vault_OnADeviceOfVersion15_ReadsItsHybridShareAndMakesAnother", async () => {
  const [files, storage] = [{ vault, vaultKeys: text("vault-keys.json") }, storageOf("ben")];
  const ben = await (await accountOf("ben", files, { storage, requireHybridKey: true })).unlockWithKey(bytes("ben.key"));
  expect(ben.vaultError).toBeUndefined();
  const bens = ben.vault!;
  expect([[...storage.unread], bens.storeError, await bens.hybridKey.isPublished()]).toEqual([[], undefined, true]);

  const [fromAnna] = await bens.shares.sharedWithMe();
  const passport = Buffer.from(await (await bens.shares.getShared(fromAnna!)).data.arrayBuffer());
  expect([fromAnna!.isHybrid, createHash("sha256").update(passport).digest("hex")]).toEqual([
    true,
    "f956bc246092e92aede22cbda5908709d51b9d404749071a776313ff107cb737",
  ]);

  // A new share needs the key that Anna has published with `custody`.
  const [toAnna] = await bens.contacts.list();
  const { id } = await bens.shares.share(await bens.put("new", { name: "New" }), toAnna!, WORDS, tomorrow());
  const anna = await (await accountOf("anna", files)).unlockWithKey(bytes("reference.pem"));
  const fromBen = (await anna.vault!.shares.sharedWithMe()).find((share) => share.id === id)!;
  expect([fromBen.isHybrid, await (await anna.vault!.shares.getShared(fromBen)).data.text()]).toEqual([true, "new"]);
  await Promise.all([ben.idle(), anna.idle()]);
});
