// Stage: web-runtimes
/** The code of docs/apps/phones.md, on the packed package, with real nodes. */
import { readFile, stat } from "node:fs/promises";
import { runInContext } from "node:vm";
import { beforeAll, expect, test } from "vitest";
import { stretchHere } from "../../src/cryptography/argon2id.js";
import type { Argon2id } from "../../src/entries/index.js";
import { Line } from "../harness/line.js";
import { tool, UNPINNED_SET } from "../harness/runtimes.js";
import { run } from "../harness/servers.js";
import { CHEAP, PATIENT, User } from "../harness/user.js";
import { blockOfPage } from "../harness/web-project.js";
import { bundleForPhone, startPhone } from "./phone.js";
import { appFile, expectStory } from "./told.js";

const SECRET = "four words make sense";
const NODES = UNPINNED_SET.nodes.map(({ node_id }) => node_id);
const argon2id: Argon2id = async (secret, salt, cost) => (await stretchHere({ ...cost, secret, salt }))!;

let path: string;
let bundle: string;

beforeAll(async () => {
  path = await bundleForPhone({
    "page.ts": await blockOfPage("ts", "phones.md"),
    "story.ts": await appFile("story.ts"),
    "custodians.json": JSON.stringify(UNPINNED_SET),
    "main.js": 'globalThis.app = { ...require("./page"), ...require("./story"), ...require("@custodian/client") };',
  });
  bundle = await readFile(path, "utf8");
});

function newPhone(options: object = {}, send = fetch) {
  const [user, phone] = [new User(), startPhone(bundle, send)];
  Object.assign(phone.app.options, PATIENT, { stretching: CHEAP }, options);
  return { user, phone, launch: () => phone.app.openAccount((node: string) => user.token(node)) };
}

const failedOn = async (phone: any) => (await phone.app.testDevice()).checks.filter(({ problem }: any) => problem);

test("ReactNative_TheBundle_CompilesForHermes", async () => {
  await run(tool("hermes-compiler/hermesc/linux64-bin/hermesc"), ["-O", "-w", "-emit-binary", "-out", `${path}.hbc`, path]);

  expect((await stat(`${path}.hbc`)).size).toBeGreaterThan(100_000);
});

test("ReactNative_AsThePageSays_PassesTheSelfTestAndKeepsAKey", async () => {
  const { user, phone, launch } = newPhone();

  expect(await failedOn(phone)).toEqual([]);
  await expectStory(await phone.app.story(launch), user);
});

test("ReactNative_WithTheAppsArgon2idAndAFetchThatStreams_KeepsAKey", async () => {
  // A phone's fetch accepts the phone's signals, but Node's refuses them.
  const streaming: typeof fetch = (url, request) => {
    const end = new AbortController();
    request!.signal!.addEventListener("abort", () => end.abort());
    return fetch(url, { ...request, signal: end.signal });
  };
  const { user, phone, launch } = newPhone({ argon2id, fetch: streaming });
  delete phone.crypto.argon2;

  await expectStory(await phone.app.story(launch), user);
});

test("ReactNative_AfterATheft_ReplacesTheKeyAndCanDeleteIt", async () => {
  const { launch } = newPhone();
  const unlocked = await (await launch()).create(SECRET);
  const former = String(unlocked.key);
  const ask = { secret: (which: string) => (which === "new" ? "other words now" : SECRET), saveKey: () => true };

  await unlocked.replaceKey({ goal: "theft", ask });
  const again = await (await launch()).unlock("other words now");
  expect(String(again.key)).not.toBe(former);

  await again.deleteEverything();
  expect((await (await launch()).look()).status).toBe("new");
});

test("ReactNative_WithoutARightArgon2id_SaysSoAndStoresNothing", async () => {
  const line = new Line();
  const { phone, launch } = newPhone({}, line.fetch);
  phone.crypto.argon2 = (_: string, __: object, done: any) => done(null, new Uint8Array(32));

  await expect((await launch()).create(SECRET)).rejects.toThrow("no working Argon2id");
  expect(line.sent("Prepare")).toEqual([]);
});

test("ReactNative_OnAFaultyPhone_TheSelfTestNamesEachFault", async () => {
  const { phone } = newPhone({ storage: undefined });
  runInContext("{ const { normalize } = ''; String.prototype.normalize = function () { return normalize.call(this, 'NFC'); } }", phone);
  phone.crypto = { getRandomValues: (bytes: Uint8Array) => bytes };

  const names = (await failedOn(phone)).map(({ name }: any) => name);

  expect(names).toEqual(["NFKC", "NFKC of recent characters", "random bytes", "Argon2id", "P-256", "AES-GCM", "storage"]);
});

test("ReactNative_NodesThatAreSilentCutOffOrTooLong_AreNamedAsInABrowser", async () => {
  const long = async () => new Response(new Uint8Array(2 ** 20 + 1), { headers: { "content-type": "application/grpc-web+proto" } });
  const explained = async (options: object, send = fetch) => {
    const { nodes } = await (await newPhone(options, send).launch()).servers.custodians.describe().catch((thrown: unknown) => thrown);
    return [...nodes.values()].map(({ explanation }) => explanation).join();
  };

  expect(await explained({ attemptTimeoutMs: 1 }, () => new Promise(() => undefined))).toContain("did not answer in time");
  expect(await explained({}, new Line().cut(NODES).fetch)).toContain("cannot be reached");
  expect(await explained({}, long)).toContain("too long");
  expect(await explained({ fetch: long })).toContain("too long");
});

test("ReactNative_WithASignalThatHasNoReason_WorksUntilItIsAborted", async () => {
  const { phone, launch } = newPhone();
  const end = new phone.AbortController();
  phone.app.options.signal = end.signal;
  await (await (await launch()).create(SECRET)).idle();

  end.abort();

  await expect((await launch()).unlock(SECRET)).rejects.toMatchObject({ name: "AbortError" });
});

test("ReactNative_BadSecretsAndAddresses_AreRefused", () => {
  const { app } = newPhone().phone;
  const [first, ...others] = UNPINNED_SET.nodes;

  expect(() => app.throwIfWeak("q\u0307x\u0323z\u0308")).toThrow("fewer than 6");
  expect(() => app.throwIfWeak(`${SECRET}\uD800`)).toThrow("half of a character");
  expect(() => app.throwIfWeak(`${SECRET}\u0378`)).toThrow("does not know");
  expect(() => app.throwIfWeak(`${SECRET}🔑`)).not.toThrow();
  for (const address of ["https://user@node.example", "http://node.example?@localhost/", "https://node.example/path"]) {
    const set = JSON.stringify({ ...UNPINNED_SET, nodes: [{ ...first, address }, ...others] });
    expect(() => app.CustodianSet.parse(set, { allowPlainLoopback: true })).toThrow("address");
  }
});
