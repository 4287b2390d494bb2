// Stage: web-runtimes
import { join } from "node:path";
import { expect, test } from "vitest";
import { run } from "../harness/servers.js";
import { realm } from "../harness/user.js";
import { makeProject } from "../harness/web-project.js";
import { appFile } from "./told.js";

/** A server that answers only on command, behind a relay. `call` returns once the server has the whole request. */
const PRELUDE = `
import { subscribe } from "node:diagnostics_channel";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createSecureServer } from "node:http2";
import { getDefaultAutoSelectFamilyAttemptTimeout } from "node:net";
import { Vault } from "./node_modules/@custodian/client/dist/generated/custodian/vault/v1/vault_pb.js";
import { Server } from "./node_modules/@custodian/client/dist/transport/server.js";
import { attemptTimeoutMs, DISPATCHER, newDispatcher, passTimeLimit, silence, startRelay } from "./network.js";

const [key, cert] = ${JSON.stringify(["tls.key", "tls.pem"].map((name) => join(realm.folder, name)))}.map((file) => readFileSync(file));
const site = createSecureServer({ key, cert, allowHTTP1: true });
await once(site.listen(0, "127.0.0.1"), "listening");
const relay = await startRelay("https://127.0.0.1:" + site.address().port);
globalThis[DISPATCHER] = newDispatcher();

function send(address, bytes, signal) {
  const server = new Server(address, { attemptTimeoutMs, maxRetries: 0 });
  const [method, request] = [{ ...Vault.method.upload, methodKind: "unary" }, { part: { case: "data", value: new Uint8Array(bytes) } }];
  const reply = server.persist(() => server.unary(method, request, { token: "none", signal }));
  return reply.then(({ failure }) => failure?.condition ?? "answered");
}

async function call(bytes = 0, signal) {
  const condition = send(relay.address, bytes, signal);
  const [request, response] = await once(site, "request");
  await once(request.resume(), "end");
  const answer = () => {
    response.writeHead(200, { "content-type": "application/grpc-web+proto" });
    response.end(Buffer.from("\\0\\0\\0\\0\\0\\x80\\0\\0\\0\\x10grpc-status: 0\\r\\n", "latin1"));
    return condition;
  };
  return { condition, answer };
}

await (await call()).answer();
`;

/** Runs the body of a function after {@link PRELUDE}, and gives its result. */
async function inNode(body: string): Promise<unknown> {
  const main = `${PRELUDE} console.log(JSON.stringify(await (async () => { ${body} })())); process.exit();`;
  const cwd = await makeProject({ "main.js": main, "network.js": await appFile("network.js") });
  return JSON.parse((await run(process.execPath, ["main.js"], { cwd })).stdout);
}

test("TimeOut_OnAConnectionThatDiedAfterOtherAnswers_ClosesIt", async () => {
  const body = `
    const waiting = await call();
    await (await call()).answer();
    relay.die();
    await passTimeLimit();
    const condition = await waiting.condition;
    const sent = new Promise((resolve) => subscribe("undici:client:sendHeaders", resolve));
    void call();
    await sent;
    return [condition, relay.connections()];`;

  expect(await inNode(body)).toEqual(["timedOut", 2]);
});

test("TimeOut_WhileTheConnectionCarriesOtherAnswers_KeepsIt", async () => {
  const body = `
    const hanging = await call();
    await passTimeLimit(async () => (await call()).answer());
    return [await hanging.condition, await (await call()).answer(), relay.connections()];`;

  expect(await inNode(body)).toEqual(["timedOut", "answered", 1]);
});

test("TimeOut_BehindALargeRequest_LetsThatRequestFinish", async () => {
  const body = `
    const [large, small] = [await call(100_000), await call()];
    await passTimeLimit();
    return [await small.condition, await large.answer(), relay.connections()];`;

  expect(await inNode(body)).toEqual(["timedOut", "answered", 1]);
});

test("TimeOut_BeforeALargeRequest_ClosesTheConnectionForBoth", async () => {
  const body = `
    const [small, large] = [await call(), await call(100_000)];
    await passTimeLimit();
    return [await small.condition, await large.answer(), await (await call()).answer()];`;

  expect(await inNode(body)).toEqual(["timedOut", "unreachable", "answered"]);
});

test("Download_AbandonedByTheApp_LetsTheProcessExit", async () => {
  const body = `
    const timers = () => process.getActiveResourcesInfo().filter((kind) => kind === "Timeout").length;
    const before = timers();
    const first = new Server(relay.address, { attemptTimeoutMs }).stream(Vault.method.read, {}, { token: "none" }).next();
    const [, response] = await once(site, "request");
    response.writeHead(200, { "content-type": "application/grpc-web+proto" }).write(Buffer.alloc(5));
    await first;
    return timers() - before;`;

  expect(await inNode(body)).toBe(0);
});

test("Call_Cancelled_KeepsTheConnectionForTheOthers", async () => {
  const body = `
    const caller = new AbortController();
    const [cancelled, other] = [await call(0, caller.signal), await call()];
    caller.abort();
    return [await cancelled.condition, await other.answer(), relay.connections()];`;

  expect(await inNode(body)).toEqual(["unanswered", "answered", 1]);
});

test("LargeRequest_InNode_OutlastsTheDispatchersTimeLimit", async () => {
  // The app's own request begins later, so its failure shows that the limit has passed for both.
  const body = `
    globalThis[DISPATCHER] = newDispatcher({ headersTimeout: 1000 });
    const large = await call(100_000);
    const own = await fetch(relay.address).catch((thrown) => thrown.cause.code);
    return [own, await large.answer()];`;

  expect(await inNode(body)).toEqual(["UND_ERR_HEADERS_TIMEOUT", "answered"]);
});

/** The host's first address is silent. Its last address refuses connections, unless the test silences it too. */
const TWO_ADDRESSES = `
  const port = await silence("127.0.0.1", 0);
  const lookup = (_, __, found) => found(null, ["127.0.0.1", "127.0.0.2"].map((address) => ({ address, family: 4 })));
  const connect = (timeout) => {
    globalThis[DISPATCHER] = newDispatcher({ connect: { lookup, timeout } });
    return send("https://localhost:" + port, 0);
  };`;

const FAILURES = {
  Refuses: "await connect(120_000);",
  IsSilentUntilNodeGivesUp: `await silence("127.0.0.2", port); await connect(1000);`,
  IsSilentUntilTheCallTimesOut: `
    await silence("127.0.0.2", port);
    const connecting = new Promise((resolve) => subscribe("undici:client:beforeConnect", resolve));
    await Promise.all([connect(120_000), connecting.then(() => passTimeLimit())]);`,
};

test.each(Object.entries(FAILURES))("Connect_InNodeWhenTheLastAddress%s_GivesEachAddressMoreTime", async (_, steps) => {
  expect(await inNode(`${TWO_ADDRESSES} ${steps} return getDefaultAutoSelectFamilyAttemptTimeout();`)).toBe(2500);
});

test("TimeOut_InNodeAfterConnecting_LeavesTheTimeForEachAddress", async () => {
  const body = `
    const [before, hanging] = [getDefaultAutoSelectFamilyAttemptTimeout(), await call()];
    await passTimeLimit();
    return [await hanging.condition, getDefaultAutoSelectFamilyAttemptTimeout() - before];`;

  expect(await inNode(body)).toEqual(["timedOut", 0]);
});
