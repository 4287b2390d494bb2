/**
 * The app with a relay before each server, and a browser that can be restarted. Playwright's routes would turn off the browser's cache and
 * answer its preflights, and so hide what distance costs. The relays answer the calls of notices, as if all servers sent mail.
 */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { mkdtemp } from "node:fs/promises";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { createSecureServer } from "node:http2";
import type { AddressInfo, Server } from "node:net";
import { join } from "node:path";
import { type BrowserContext, chromium } from "playwright-core";
import { onTestFinished } from "vitest";
import { launchOptions } from "../../../sdk/test/harness/browser.js";
import { ScriptedNotices } from "../../../sdk/test/harness/scripted-notices.js";
import { APP } from "../../../sdk/test/harness/servers.js";
import { realm } from "../../../sdk/test/harness/user.js";
import { PATIENCE_MS } from "./app.js";
import { ALL_LEVELS } from "./levels.js";
import { serveApp, usualSettings } from "./site.js";
import { Tab } from "./tab.js";

interface Options {
  readonly settings?: object;
  /** Runs before each request is delivered. A name is such as `Open`, `preflight Open`, `warm-up Open` or `engine.worker.js`. */
  readonly pass?: (name: string) => Promise<void>;
  /** Gives the port by which the browser reaches a relay's port. */
  readonly via?: (port: number, hasTls: boolean) => Promise<number>;
}

const OF_ONE_HOP = /^(:|host$|connection$|keep-alive$|transfer-encoding$|content-length$)/;

export async function listen(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

/** Returns a function that starts the browser, or restarts it with the same profile. */
export async function relayedApp({ settings, pass, via = async (port) => port }: Options): Promise<() => Promise<Tab>> {
  const tls = { key: readFileSync(join(realm.folder, "tls.key")), cert: readFileSync(join(realm.folder, "tls.pem")) };
  let text = JSON.stringify({ ...usualSettings(), ...ALL_LEVELS, ...settings });
  for (const { address } of [...realm.set.nodes, realm.vault]) {
    const port = await via(await listen(createSecureServer(tls, relayTo(address, pass) as never)), true);
    text = text.replaceAll(`"${address}"`, `"https://127.0.0.1:${port}"`);
  }
  const site = await serveApp(() => JSON.parse(text));
  const port = await via(await listen(createServer({ keepAliveTimeout: 0 }, relayTo(`http://127.0.0.1:${site.port}`, pass))), false);
  const folder = await mkdtemp(join(realm.folder, "profile-"));
  let profile: BrowserContext | undefined;
  onTestFinished(async () => void (await Promise.all([profile?.close(), site.close()])));
  return async () => {
    await profile?.close();
    profile = await chromium.launchPersistentContext(folder, { ...launchOptions({ ...site, port }), locale: "en-GB" });
    profile.setDefaultTimeout(PATIENCE_MS);
    return new Tab(profile.pages()[0]!);
  };
}

function relayTo(address: string, pass: Options["pass"]) {
  const notices = new ScriptedNotices();
  async function relay(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const [name, { method }] = [nameOf(request), request];
    const headers = Object.entries(request.headers as Record<string, string>).filter(([header]) => !OF_ONE_HOP.test(header));
    const body = method === "POST" ? Buffer.concat(await request.toArray()) : undefined;
    await pass?.(name);
    const isScripted = name === "GetNotices" || name === "SetAddresses";
    const answer = await (isScripted ? notices.fetch : fetch)(address + request.url, { method, headers, body });
    const kept = Object.fromEntries([...answer.headers].filter(([header]) => !OF_ONE_HOP.test(header)));
    response.writeHead(answer.status, isScripted ? { ...kept, "access-control-allow-origin": APP } : kept);
    response.end(Buffer.from(await answer.arrayBuffer()));
  }
  return (request: IncomingMessage, response: ServerResponse) => void relay(request, response).catch(() => response.destroy());
}

function nameOf({ url, method, headers }: IncomingMessage): string {
  const file =
    url!
      .replace(/\?.*/, "")
      .replace(/.*\//, "")
      .replace(/-[\w-]{8}\./, ".") || "index.html";
  return method === "OPTIONS" ? `preflight ${file}` : method === "POST" && !headers.authorization ? `warm-up ${file}` : file;
}
