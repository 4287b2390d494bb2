/** The headers with which a web server must send the app's files. */
import { serversOf } from "./servers.js";
import type { Settings } from "./settings.js";

/** The worker that reads a business's contact file. It may reach any site, so it has no key, and a policy of its own. */
export const CONTACT_WORKER = /\/assets\/contact\.worker-[\w-]+\.js$/;

/** The names of these files have the hash of their content. */
export const HASHED_FILE = /\/assets\/[^/]+$/;

/** A worker runs under the policy that was cached with it. That policy changes with the settings, while the file's name stays. */
const WORKER = /\.worker-[\w-]+\.js$/;

/** The page that draws PDFs. It has no origin, can fetch nothing, and gets its code from the app. */
const PDF_PAGE = /\/pdf\.html$/;

/** The hash is that of the script in public/pdf.html. */
export const PDF_POLICY = [
  "sandbox allow-scripts",
  "default-src 'none'",
  "script-src 'sha256-vb1k+QtuATR0I8dRlwruBn5fRs/9UBvPpb03h6ZJAe0=' blob: 'wasm-unsafe-eval'",
  "worker-src blob:",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'self'",
].join("; ");

/** @param path Such as `/index.html`. */
export function headersOf(path: string, settings: Settings): Record<string, string> {
  return headersFor(path, originsOf(settings), settings.trial);
}

/** @param origins The servers that the app may call, with blanks between them. */
export function headersFor(path: string, origins: string, trial: boolean): Record<string, string> {
  return {
    "Content-Security-Policy": PDF_PAGE.test(path) ? PDF_POLICY : CONTACT_WORKER.test(path) ? contactPolicy(trial) : appPolicy(origins),
    "Cache-Control": HASHED_FILE.test(path) && !WORKER.test(path) ? "public, max-age=31536000, immutable" : "no-cache",
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Referrer-Policy": "no-referrer",
    "X-Content-Type-Options": "nosniff",
  };
}

/** `custody deployment make` lists them in the same order. */
function originsOf(settings: Settings): string {
  const { login, custodians, service, vault } = serversOf(settings);
  const addresses = [
    login.issuer,
    ...settings.login_origins,
    ...[...(custodians?.nodes ?? []), ...(service?.nodes ?? []), ...(vault ? [vault] : [])].map(({ address }) => address),
  ];
  return [...new Set(addresses.map((address) => new URL(address).origin))].join(" ");
}

/** @param origins As for {@link headersFor}. */
export function appPolicy(origins: string): string {
  return [
    "default-src 'none'",
    "script-src 'self' 'wasm-unsafe-eval'",
    "style-src 'self'",
    "img-src 'self' blob:",
    "worker-src 'self'",
    // Only the page for PDFs lets itself be framed.
    "frame-src 'self'",
    "manifest-src 'self'",
    `connect-src 'self' ${origins}`,
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join("; ");
}

function contactPolicy(trial: boolean): string {
  return `default-src 'none'; connect-src https:${trial ? " http://localhost:*" : ""}`;
}
