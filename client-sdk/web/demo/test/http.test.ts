import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { type IncomingMessage, request, type RequestListener } from "node:http";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { makeCertificates } from "../../sdk/test/harness/servers.js";
import { type Handler, openPorts, PortInUseError } from "../src/http/ports.js";
import { proxyTo } from "../src/http/proxy.js";
import { serveGuide } from "../src/pages/guide.js";
import type { Custodian } from "../src/servers/realm.js";

const folder = mkdtempSync(join(tmpdir(), "custodian-proxy-"));
const pem = (name: string) => readFileSync(join(folder, name), "utf8");

beforeAll(() => makeCertificates(folder));
afterAll(() => rmSync(folder, { recursive: true }));

async function serve(handler: Handler): Promise<string> {
  const [port] = await openPorts(1);
  onTestFinished(() => port!.close());
  port!.serve(handler);
  return port!.origin;
}

async function behindProxy(listener: RequestListener): Promise<string> {
  const server = createServer({ cert: pem("tls.pem"), key: pem("tls.key") }, listener);
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return serve(proxyTo(() => `https://127.0.0.1:${(server.address() as AddressInfo).port}`, pem("ca.pem")));
}

test("Proxy_BodiesThatHaveNotEnded_PassInBothDirections", async () => {
  const call = request(await behindProxy((upload, download) => upload.pipe(download)), { method: "POST" });

  call.write("first");
  const [answer] = (await once(call, "response")) as [IncomingMessage];
  expect(String(await once(answer, "data"))).toBe("first");
  call.end("second");
  expect(String(await once(answer, "data"))).toBe("second");
});

test("Proxy_ServerRefusesAnUploadEarly_TakesTheRestAndPassesTheRefusal", async () => {
  const call = request(await behindProxy((_upload, answer) => answer.writeHead(200, { "grpc-status": "8" }).end()), { method: "POST" });

  call.write("first");
  const [answer] = (await once(call, "response")) as [IncomingMessage];
  await once(call.end(Buffer.alloc(16 << 20)), "finish");
  answer.socket.destroy();

  expect(answer.headers["grpc-status"]).toBe("8");
});

test("Proxy_ServerIsStoppedOrBreaksOff_BreaksTheConnection", async () => {
  const cutOff = await behindProxy((_upload, answer) => answer.write("half", () => answer.destroy()));

  await expect(fetch(await serve(proxyTo(() => undefined, pem("ca.pem"))))).rejects.toThrow();
  await expect(fetch(await behindProxy((upload) => upload.destroy()))).rejects.toThrow();
  await expect(fetch(cutOff).then((answer) => answer.text())).rejects.toThrow();
});

test("OpenPorts_OneIsInUse_NamesItAndKeepsNone", async () => {
  const [free, taken] = await openPorts(2);
  onTestFinished(() => taken!.close());
  await free!.close();
  const first = Number(new URL(free!.origin).port);

  await expect(openPorts(2, first)).rejects.toEqual(new PortInUseError(first + 1));
  await (await openPorts(1, first))[0]!.close();
});

test("Port_UnderAnotherName_LeadsToLocalhost", async () => {
  const origin = await serve((_request, response) => void response.end());

  const answer = await fetch(origin.replace("localhost", "127.0.0.1"), { redirect: "manual" });

  expect(answer.headers.get("location")).toBe(`${origin}/`);
});

test("Guide_FormOfAnotherOrigin_StopsNoCustodian", async () => {
  const program = { address: "up" as string | undefined, stop: () => (program.address = undefined) };
  const custodians = [{ id: "node-1", operator: "<Birch & Sons>", program }] as unknown as Custodian[];
  const guide = await serve(serveGuide({ app: "", bank: "", staffPassword: "", custodians, mergeS: 0, threads: () => [] }));
  const stopFrom = (origin: string) =>
    fetch(guide, { method: "POST", headers: { origin, "accept-language": "fr, de-CH;q=0.9, en;q=0.8" }, body: "stop=node-1" });

  expect([(await stopFrom("https://other.example")).status, program.address]).toEqual([403, "up"]);
  expect(await (await stopFrom(guide)).text()).toMatch(/&#60;Birch &#38; Sons&#62;.*gestoppt/s);
});
