// Stage: web-release
/** What the app and the servers of version 1.2 stored in a browser, PostgreSQL and S3. The README beside the data describes it. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { decodeJwt, SignJWT } from "jose";
import { expect, onTestFinished, test } from "vitest";
import { SECRET } from "../../sdk/test/harness/person.js";
import { serveCopy, storedIn } from "../../sdk/test/harness/released.js";
import { PROGRAMS, ROOT } from "../../sdk/test/harness/repository.js";
import { APP, run, startVault } from "../../sdk/test/harness/servers.js";
import { realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { unlockWithPasskey } from "./harness/authenticator.js";
import type { Tab } from "./harness/tab.js";
import { choose, downloaded, file, open } from "./harness/items.js";

const STORED = storedIn("469ac0ce-browser");
const ISSUER = "https://login.vault.example";
const LOGINS = "custodian-login";

const recorded = (name: string): any => JSON.parse(readFileSync(join(STORED, name), "utf8"));

const app = useApp({ login: { bound: true, issuer: ISSUER, client_id: "web" }, log_keys: recorded("log-keys.json") });

test("Release_FilledABrowserAndPostgres_ThisVersionGoesOnWithBoth", async () => {
  const set = recorded("custodians.json");
  const nodes = await Promise.all(["node-1", "node-2", "node-3"].map(serveNode));
  const [vault, hiding] = [await serveVault(), await startEmptyVault()];
  nodes.forEach(({ address }, at) => (set.nodes[at].address = address));
  app.settings.custodians = set;
  const tab = await app.newDeviceOnDisk();
  const databases = await withNewLogin(recorded("indexed-db.json"));
  await fillIndexedDb(tab, databases);
  await useRecordedPasskey(tab);

  // Only the stored state tells that this vault hides an account. Only the stored login spares the sign-in.
  app.settings.vault = { vault_id: "vault.example", address: hiding.address };
  await tab.visit();
  await tab.trySecret(SECRET);
  await tab.sees("Your vault was deleted");

  app.settings.vault.address = vault.address;
  await tab.page.reload();
  await unlockWithPasskey(tab);
  await tab.press("My items");
  await choose(tab, "Add files", file("later.txt", "stored by this version"));
  await tab.sees("The file is stored");
  await tab.press("Activity");
  await tab.sees("All your custodians confirm this list");
  // Only the stored notes tell that the release's recoveries were this browser's own.
  await tab.sees("this browser");
  expect(await tab.page.getByText("another device").count()).toBe(0);

  const fresh = await app.newDevice();
  await fillIndexedDb(
    fresh,
    databases.filter(({ database }) => database === LOGINS),
  );
  await fresh.visit();
  await fresh.press("Use my secret instead");
  await fresh.unlock();
  await fresh.sees("later.txt");
  await open(fresh, "passport.png");
  expect((await downloaded(fresh, "Download")).content).toEqual(readFileSync(join(STORED, "passport.png")));
});

interface Database {
  readonly database: string;
  readonly store: string;
  readonly items: Record<string, any>;
}

/** The recorded login has expired. It keeps its key and its claims, and gets today's times and the signature of the tests' issuer. */
async function withNewLogin(databases: Database[]): Promise<Database[]> {
  const { present } = databases.find(({ database }) => database === LOGINS)!.items[`${ISSUER} web`];
  present.since = Date.now();
  present.idToken = await new SignJWT(decodeJwt(present.idToken))
    .setProtectedHeader({ alg: "ES256", kid: "test" })
    .setIssuedAt()
    .setExpirationTime("1h")
    .sign(realm.issuerKey);
  return databases;
}

async function fillIndexedDb({ page }: Tab, databases: Database[]): Promise<void> {
  await page.goto(`${APP}/icon.svg`);
  await page.evaluate(async (databases) => {
    async function revive(value: any): Promise<unknown> {
      if (value.$key) {
        return crypto.subtle.importKey("jwk", value.$key, { name: "ECDSA", namedCurve: "P-256" }, false, ["sign"]);
      }
      if (value.$bytes) {
        return Uint8Array.from(atob(value.$bytes), (character) => character.charCodeAt(0));
      }
      for (const name of typeof value === "object" ? Object.keys(value) : []) {
        value[name] = await revive(value[name]);
      }
      return value;
    }

    await revive(databases);
    for (const { database, store, items } of databases) {
      const opening = indexedDB.open(database);
      opening.onupgradeneeded = () => {
        const created = opening.result.createObjectStore(store);
        Object.entries(items).forEach(([name, item]) => created.put(item, name));
      };
      await new Promise((resolve, reject) => Object.assign(opening, { onsuccess: resolve, onerror: reject }));
      opening.result.close();
    }
  }, databases);
}

/** A virtual authenticator cannot import a passkey with its PRF. So the page gets the recorded output, if it asks as version 1.2 did. */
async function useRecordedPasskey({ page }: Tab): Promise<void> {
  await page.addInitScript(({ rpId, credential, salt, output }: Record<string, string>) => {
    const textOf = (bytes: BufferSource) => btoa(String.fromCharCode(...new Uint8Array(bytes as ArrayBuffer)));
    const bufferOf = (text: string) => Uint8Array.from(atob(text), (character) => character.charCodeAt(0)).buffer;
    navigator.credentials.get = async (options) => {
      const asked = options!.publicKey!;
      const [id, input] = [asked.allowCredentials![0]!.id, asked.extensions!.prf!.eval!.first];
      if (asked.rpId !== rpId || textOf(id) !== credential || textOf(input) !== salt) {
        throw new DOMException("there is no such passkey", "NotAllowedError");
      }
      const results = { prf: { results: { first: bufferOf(output!) } } };
      return { id: "", type: "public-key", rawId: bufferOf(credential), getClientExtensionResults: () => results };
    };
  }, recorded("passkey.json"));
}

async function serveNode(name: string) {
  const stored = join(STORED, "nodes", name);
  const postgres = { ...(await loadDump(stored, name)), accept_unnoticed_rollback: true };
  return untilTheEnd(serveCopy(PROGRAMS.node, stored, { database: { postgres } }));
}

async function serveVault() {
  const [stored, folder, prefix] = [join(STORED, "vault"), process.env.TESTS_S3!, crypto.randomUUID()];
  for (const name of readdirSync(join(STORED, "s3"))) {
    const upload = [folder, `custodian/${prefix}/${name}`, "--upload-file", join(STORED, "s3", name)];
    await run("bash", ["-c", '. "$0" && s3_request "$@"', join(ROOT, "deploy/lib/s3.sh"), ...upload]);
  }
  const [endpoint, access_key_id] = ["endpoint", "access-key-id"].map((part) => readFileSync(join(folder, part), "utf8"));
  const s3 = { endpoint, access_key_id, bucket: "custodian", prefix, secret_key_file: join(folder, "secret-key"), silence_s: 120 };
  return untilTheEnd(serveCopy(PROGRAMS.vault, stored, { database: { postgres: await loadDump(stored, "vault") }, contents: { s3 } }));
}

function startEmptyVault() {
  const { vault_id, issuers, web } = recorded("vault/vault.json");
  return untilTheEnd(startVault(realm.folder, "hiding-vault", { vault_id, issuers, web }));
}

/** Loads a server's dump into the tests' PostgreSQL, and returns the settings for that schema. */
async function loadDump(stored: string, name: string): Promise<object> {
  const [folder, schema] = [process.env.TESTS_POSTGRES!, `released_${name.replace("-", "_")}`];
  const port = readFileSync(join(folder, "port"), "utf8");
  const connection = ["--no-psqlrc", "--host", folder, "--port", port, "--username", "custodian", "--set", "ON_ERROR_STOP=1"];
  await run("psql", [...connection, "--command", `DROP SCHEMA IF EXISTS ${schema} CASCADE`, "--file", join(stored, "postgres.sql")]);
  const patient = { idle_write_ms: 120_000, commit_wait_ms: 120_000, lease_ms: 120_000 };
  return { hosts: `${folder}:${port}`, database: "custodian", user: "custodian", schema, ...patient };
}

async function untilTheEnd<Server extends { stop(): Promise<void> }>(starting: Promise<Server>): Promise<Server> {
  const server = await starting;
  onTestFinished(() => server.stop());
  return server;
}
