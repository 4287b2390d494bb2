/** The headers with which a web server must send the app's files. */
import { serversOf } from "./servers.js";
import type { Settings } from "./settings.js";

/** The worker that reads a business's contact file. It may reach any site, so it has no key, and a policy of its own. */
export const CONTACT_WORKER = /\/assets\/contact\.worker-[\w-]+\.js$/;

/** The names of these files have the hash of their content. */
export const HASHED_FILE = /\/assets\/[^/]+$/;

/** A worker runs under the policy that was cached with it. That policy changes with the settings, while the file's name stays. */
const WORKER = /\.worker-[\w-]+\.js$/;

/** @param path Such as `/index.html`. */
export function headersOf(path: string, settings: Settings): Record<string, string> {
  return {
    "Content-Security-Policy": CONTACT_WORKER.test(path) ? contactPolicy(settings) : appPolicy(settings),
    "Cache-Control": HASHED_FILE.test(path) && !WORKER.test(path) ? "public, max-age=31536000, immutable" : "no-cache",
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Referrer-Policy": "no-referrer",
    "X-Content-Type-Options": "nosniff",
  };
}

function appPolicy(settings: Settings): string {
  const { login, custodians, service, vault } = serversOf(settings);
  const addresses = [
    login.issuer,
    ...settings.login_origins,
    ...[...(custodians?.nodes ?? []), ...(service?.nodes ?? []), ...(vault ? [vault] : [])].map(({ address }) => address),
  ];
  return [
    "default-src 'none'",
    "script-src 'self' 'wasm-unsafe-eval'",
    "style-src 'self'",
    "img-src 'self' blob:",
    "worker-src 'self'",
    `connect-src 'self' ${[...new Set(addresses.map((address) => new URL(address).origin))].join(" ")}`,
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join("; ");
}

function contactPolicy({ trial }: Settings): string {
  return `default-src 'none'; connect-src https:${trial ? " http://localhost:*" : ""}`;
}
