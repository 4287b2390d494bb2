// Stage: web-rest
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { get } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { chromium } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { onLoopback } from "../../sdk/test/harness/chromium.js";
import { PROGRAMS } from "../../sdk/test/harness/repository.js";
import { makeCertificates, run } from "../../sdk/test/harness/servers.js";
import { openPorts } from "../src/http/ports.js";
import { makeDeployment, writeCard, writeCards } from "./harness/deployment.js";
import { startNginx } from "./harness/nginx.js";
import { WEB } from "./harness/site.js";

const folder = mkdtempSync(join(tmpdir(), "custodian site;-"));
const read = (name: string) => readFileSync(join(folder, name), "utf8");
const program = (name: string, ...args: string[]) =>
  run(process.execPath, [join(WEB, `demo/dist/${name}.js`), ...args.map((path) => join(folder, path))]);
let description: any;

beforeAll(async () => {
  await Promise.all([program("pack", "app"), makeCertificates(folder)]);
  // JavaScript moves a name that is a number to the front, and leaves out the usual port.
  description = writeCards(folder);
  writeCard(join(folder, "node-3.json"), "3", "acme", { address: "https://Zürich.example:443/", spki_sha256: [`${"A".repeat(43)}=`] });
  description.set.gone = ["xn--a..b"];
  writeCard(join(folder, "service.json"), "keys", "acme-service");
  Object.assign(description.app, {
    name: 'Åcme 🔑 "<&>\\\u2028\u00a0+',
    accent: "#AA00ff",
    contact: "help@acme.example, +41 44 000 00 00, Zürich",
    closing_date: "2040-02-29",
    help: "https://acme.example/help?a=1&b",
    setup: "https://acme.example/custodians.json",
    extension: { firefox: "https://store.example/acme" },
    levels: ["service", "custodians", "own"],
    login_origins: ["https://token.example/path", "https://login.acme.example"],
    stretching: { memory_kib: 65536, iterations: 3, parallelism: 1 },
    timeout_s: 20,
    service: { nodes: ["service.json"] },
  });
});

afterAll(() => rmSync(folder, { recursive: true }));

test("MakeDeployment_AnySettings_GivesTheBytesOfMakeSite", async () => {
  await makeDeployment(folder, description, "app");

  await program("site", "out/current/site/public/settings.json", "again");

  expect(read("out/current/site/nginx.conf")).toContain("https://xn--zrich-kva.example https://keys.example:8443");
  expect(read("out/current/site/public/settings.json")).toContain(".invalid");
  expect(read("out/current/site/nginx.conf")).not.toContain(".invalid");
  expect(read("out/current/site/SHA256SUMS")).toBe(read("again/SHA256SUMS"));
  await run("sha256sum", ["--check", "--strict", "SHA256SUMS"], { cwd: join(folder, "out/current/site") });
  expect((await run("find", ["out", "!", "-perm", "-o=r", "-o", "-type", "d", "!", "-perm", "-o=x"], { cwd: folder })).stdout).toBe("");
});

test("ServerBlock_InNginx_ServesTheAppAndThePublishedFilesAndNothingElse_AlsoUnderFormerAddresses", async () => {
  const [free] = await openPorts(1);
  await free!.close();
  const { port } = new URL(free!.origin);
  const [formerHost, formerPath] = [`https://127.0.0.1:${port}`, `https://localhost:${port}/vault`];
  const app = {
    ...description.app,
    address: `https://localhost:${port}`,
    listen: "127.0.0.1",
    tls_certificate: "tls.pem",
    tls_key: "tls.key",
    former_addresses: [{ address: formerHost, tls_certificate: "tls.pem", tls_key: "tls.key" }, `${formerPath}/`],
  };
  // After the deployment of another test, this one would be a move that drops the app's address.
  rmSync(join(folder, "out"), { recursive: true, force: true });
  await makeDeployment(folder, { ...description, app }, "app");
  onTestFinished(await startNginx(folder, "include out/current/server.conf;"));

  async function load(path: string) {
    const request = get({ host: "127.0.0.1", port, path, ca: read("ca.pem"), headers: { host: "localhost" }, agent: false });
    const [answer] = (await once(request, "response")) as [IncomingMessage];
    return { status: answer.statusCode, ...answer.headers, body: await text(answer) };
  }

  expect(await load("/")).toMatchObject({
    body: read("out/current/site/public/index.html"),
    "content-security-policy": expect.stringContaining("connect-src 'self' https://login.acme.example https://token.example "),
  });
  expect(await load("/setup/custodians.json")).toMatchObject({
    body: read("out/current/published/custodians.json"),
    "content-type": "application/json",
    "cache-control": "no-cache",
  });
  for (const path of ["/servers.json", "/setup/servers.json", "/nginx.conf"]) {
    expect(await load(path)).toMatchObject({ status: 404 });
  }

  // Without its script, the app calls none of the servers in its settings.
  const browser = await chromium.launch(onLoopback());
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ ignoreHTTPSErrors: true, javaScriptEnabled: false });
  const env = { ...process.env, SSL_CERT_FILE: join(folder, "ca.pem"), XDG_STATE_HOME: join(folder, "state") };
  const custody = async (...words: string[]) => JSON.parse((await run(PROGRAMS.custody, [...words, "--json"], { env })).stdout);
  const { fingerprint } = await custody("set", "fingerprint", join(folder, "out/current/published/custodians.json"));
  for (const former of [formerHost, formerPath]) {
    const answer = await page.goto(`${former}/#sheet=1ABC`);
    expect([page.url(), answer?.status()]).toEqual([`${app.address}/#sheet=1ABC`, 200]);
    expect(await custody("setup", `${former}/setup/custodians.json`, "--fingerprint", fingerprint)).toMatchObject({ vault_id: "vault" });
  }
});
