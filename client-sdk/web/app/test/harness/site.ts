/** Serves the built app as an operator's web server must: with the headers that the settings give. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname, join } from "node:path";
import { ROOT } from "../../../sdk/test/harness/repository.js";
import { realm } from "../../../sdk/test/harness/user.js";
import { headersOf } from "../../src/settings/headers.js";
import { parseSettings } from "../../src/settings/settings.js";

export const BUILT = join(ROOT, "client-sdk/web/app/dist");

const TYPES: Record<string, string> = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".svg": "image/svg+xml" };

/** The settings for the servers that all tests share, with the cheapest stretching and time-outs that no busy machine reaches. */
export function usualSettings() {
  const keys = ["log-keys.json", "vault-keys.json"].flatMap((name) => readFileSync(join(realm.folder, name), "utf8").match(/\{[^}]*\}/g)!);
  return {
    name: "Acme Vault",
    custodians: realm.set,
    login: { bound: true, issuer: realm.provider, client_id: "web" },
    vault: realm.vault,
    log_keys: Object.assign({}, ...keys.map((text) => JSON.parse(text))),
    stretching: { memory_kib: 19456, iterations: 1, parallelism: 1 },
    timeout_s: 120,
    trust: "browser",
    trial: true,
  };
}

/**
 * @param settings Gives the settings at each request, so that a test can change them.
 * @param served Gets each file that was sent, by its path.
 * @param built Gives the folder of the app's files at each request.
 * @param headersFor Gives a file's headers.
 */
export async function serveApp(
  settings: () => object,
  served = new Map<string, string | Buffer>(),
  built = () => BUILT,
  headersFor = headersOf,
) {
  const server = createServer(async (request, response) => {
    const path = new URL(request.url!, "http://localhost").pathname.replace(/\/$/, "/index.html");
    const body = path === "/settings.json" ? JSON.stringify(settings()) : await readFile(join(built(), path)).catch(() => undefined);
    const headers = { ...headersFor(path, parseSettings(settings())), "Content-Type": TYPES[extname(path)] ?? "text/plain" };
    served.set(path, body ?? "");
    response.writeHead(body ? 200 : 404, headers).end(body);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    port: (server.address() as AddressInfo).port,
    async close() {
      server.closeAllConnections();
      await once(server.close(), "close");
    },
  };
}
