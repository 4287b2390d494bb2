// Stage: web-rest
/** The command `custodian-trial`, as an app's developer uses it. */
import { createPrivateKey, generateKeyPairSync, type KeyObject, randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { SignJWT } from "jose";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { CustodianAccount } from "../src/entries/account.js";
import { type RunningTrial, startTrial } from "./harness/trial.js";

const SECRET = "four words make sense";
const PATIENT = { timeout: 200_000 };
const OPTIONS = {
  allowPlainLoopback: true,
  stretching: { memoryKib: 19456, iterations: 1, parallelism: 1 },
  ...{ attemptTimeoutMs: 120_000, patienceMs: 120_000, slowNodeGraceMs: 120_000, retryDelayMs: 0 },
};

let home: string;
let trial: RunningTrial;
let issuerKey: KeyObject;

const read = (name: string) => readFile(join(home, name), "utf8");
const post = (path: string, at = trial) => fetch(at.control + path, { method: "POST" });
const newKeys = () => generateKeyPairSync("ec", { namedCurve: "P-256" });
const now = () => Math.floor(Date.now() / 1000);

beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), "custodian-trial-"));
  trial = await startTrial(home, "--vault");
  issuerKey = createPrivateKey(await read("trial/issuer-key.pem"));
});

afterAll(async () => {
  await trial?.stop();
  await rm(home, { recursive: true });
});

function backend(claims: object = {}, key = issuerKey) {
  const usual = { iss: "https://trial.example", sub: crypto.randomUUID(), scope: "custody vault", iat: now(), exp: now() + 3000 };
  const header = { alg: key.asymmetricKeyType === "rsa" ? "RS256" : "ES256", kid: "first" };
  return (aud: string) => new SignJWT({ ...usual, aud, ...claims }).setProtectedHeader(header).sign(key);
}

async function newDevice(token: (server: string) => Promise<string>, folder = "trial", more = {}) {
  return CustodianAccount.fromFiles({ custodians: await read(`${folder}/custodians.json`), ...more }, token, OPTIONS);
}

async function describeAddress() {
  return `${JSON.parse(await read("trial/custodians.json")).nodes[0].address}/custodian.v1.Custody/Describe`;
}

test("Trial_BackendSignsWithItsKey_TheKeyComesBackWhileEnoughNodesRun", async () => {
  const token = backend();
  const created = await (await newDevice(token)).create(SECRET);
  await created.idle();
  expect(await created.attention()).toEqual([]);

  await post("/stop/node-1");
  await post("/stop/node-2");
  await expect((await newDevice(token)).unlock(SECRET)).rejects.toMatchObject({ name: "TooFewNodesError" });
  await post("/start/node-1");
  const unlocked = await (await newDevice(token)).unlock(SECRET);
  await unlocked.idle();
  await post("/start/node-2");

  expect(unlocked.key).toEqual(created.key);
});

test("Trial_VaultAndHandedOutTokens_KeepsAFileAndChangesAForgottenSecret", async () => {
  const token = async (server: string) => (await post(`/token?user=anna&server=${server}`)).text();
  const files = { vault: await read("trial/vault.json"), vaultKeys: await read("trial/vault-keys.json") };
  const created = await (await newDevice(token, "trial", files)).create(SECRET);
  // So large that it goes up in two pieces.
  const content = randomBytes(9 << 20);
  const { id } = await created.vault.put(new Blob([content]), { name: "Passport" });
  await created.idle();

  const byKey = await (await newDevice(token, "trial", files)).unlockWithKey(created.key);
  await byKey.changeForgottenSecret("harbour thistle marble fiddle");
  const unlocked = await (await newDevice(token, "trial", files)).unlock("harbour thistle marble fiddle");
  await unlocked.idle();

  expect(content.equals(Buffer.from(await (await unlocked.vault.get(id)).data.arrayBuffer()))).toBe(true);
  expect(await unlocked.attention()).toEqual([]);
});

test("Trial_ThreeWrongSecrets_DelaysTheNextAndTheDelayRunsDown", async () => {
  const account = await newDevice(backend());
  await (await account.create(SECRET)).idle();
  const guess = () => account.unlock("four other words here").catch((error) => error);

  expect([await guess(), await guess(), await guess()]).toMatchObject([{ delayMs: 0 }, { delayMs: 0 }, { name: "WrongSecretError" }]);
  const locked = await guess();
  expect(locked.delayMs).toBeGreaterThan(0);
  await expect.poll(async () => (await guess()).delayMs, PATIENT).toBeLessThan(locked.delayMs);
});

test.each([
  ["does not name its issuer 'https://other.example'", { iss: "https://other.example" }],
  ["node-1 and nothing else", { aud: ["node-1", "node-2"] }],
  ["one that includes 'custody'", { scope: "vault" }],
  ["at most 3600 s after iat", { exp: now() + 86_400 }],
  ["times in seconds since 1970", { iat: undefined }],
  ["no key of its issuer has signed it", {}, newKeys().privateKey],
])("Trial_MistakeInAToken_RefusesAndSays %s", async (cause, claims, key = issuerKey) => {
  const headers = { "content-type": "application/grpc-web+proto", authorization: `Bearer ${await backend(claims, key)("node-1")}` };

  const answer = await fetch(await describeAddress(), { method: "POST", headers, body: new Uint8Array(5) });

  expect(answer.headers.get("grpc-message")).toMatch(/^(TOKEN_REJECTED|SCOPE_MISSING)/);
  await expect.poll(() => trial.messages(), PATIENT).toContain(cause);
});

test.each([
  [{ origin: "http://localhost:5173" }, true],
  [{ origin: "capacitor://localhost" }, true],
  [{ origin: "https://app.example" }, false],
  [{ origin: "http://localhost.example" }, false],
  [{ origin: "null" }, false],
  [{ host: "app.example" }, false],
])("Trial_CallOfAPage_IsServedOnlyFromLocalhost %j", async (headers: Record<string, string>, isServed) => {
  const calls = { POST: `${trial.control}/token?user=anna&server=node-1`, OPTIONS: await describeAddress() };
  for (const [method, address] of Object.entries(calls)) {
    const [answer] = await once(request(address, { method, headers }).end(), "response");

    expect(answer.resume().statusCode).toBeOneOf(isServed ? [200, 204] : [403]);
    expect(answer.headers["access-control-allow-origin"]).toBe(isServed ? headers.origin : undefined);
  }
});

test.each(["ec.pem", "rsa.pem", "jwks.json"])("Trial_OwnKey_TrustsOnlyThatAndSignsNothing %s", async (file) => {
  const { publicKey, privateKey } = file === "rsa.pem" ? generateKeyPairSync("rsa", { modulusLength: 2048 }) : newKeys();
  const jwks = JSON.stringify({ keys: [publicKey.export({ format: "jwk" })] });
  await writeFile(join(home, file), file === "jwks.json" ? jwks : publicKey.export({ type: "spki", format: "pem" }));
  const iss = "https://api.acme.example";
  const own = await startTrial(home, "--out", "own", "--nodes", "2", "--issuer", iss, "--key", file);
  onTestFinished(() => own.stop());

  expect(await (await newDevice(backend({ iss }, privateKey), "own")).look()).toMatchObject({ status: "new" });
  expect(await (await newDevice(backend({ iss }), "own")).look()).toMatchObject({ error: { name: "TokenRejectedError" } });
  expect((await post("/token?user=anna&server=node-1", own)).status).toBe(404);
});

test("Trial_StartedAgainWithoutAVault_KeepsTheSigningKeyAndDropsTheVaultsFiles", async () => {
  await (await startTrial(home, "--out", "again", "--vault")).stop();
  const key = await read("again/issuer-key.pem");

  await (await startTrial(home, "--out", "again")).stop();

  expect(await read("again/issuer-key.pem")).toBe(key);
  expect(await readdir(join(home, "again/dotnet"))).toEqual(["custodians.json"]);
});

test.each([
  ["--out trial", /status 1: .*another trial uses/],
  ["--out .", /status 1: .*has files that no trial wrote/],
  ["--nodes 1", /status 2: .*--nodes should be/],
  ["--out wrong --key trial/custodians.json", /status 2: .*--key .* no list 'keys'/],
  ["--out wrong --key missing.pem", /status 2: .*does not exist/],
])("Trial_WrongStart_SaysWhy %s", async (flags, message) => {
  await expect(startTrial(home, ...flags.split(" "))).rejects.toThrow(message);
});
