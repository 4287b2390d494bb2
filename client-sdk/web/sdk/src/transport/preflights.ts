import type { DescMethod } from "@bufbuild/protobuf";
import { PRIVATE_REQUEST } from "./private-fetch.js";
import type { TransportOptions } from "./server.js";

/** Safari remembers a preflight for ten minutes, and other browsers for longer. */
const REMEMBERED_MS = 5 * 60_000;

/** A server refuses this type with 415 before any handling. So the request costs nothing, and appears in no log. */
const NO_CALL: RequestInit = { ...PRIVATE_REQUEST, method: "POST", headers: { "content-type": "application/grpc-web-text" } };

const sentAt = new Map<string, number>();

/**
 * Makes the browser connect and send its CORS preflights now, so that later calls of these methods need only one round trip. It sends no
 * token. It does nothing outside a web page, or if the app has its own `fetch`, which may take another route to the server.
 */
export function sendPreflights(address: string, methods: readonly DescMethod[], options: TransportOptions): void {
  if (options.fetch || !(globalThis as { origin?: string }).origin?.startsWith("http")) {
    return;
  }
  for (const { parent, name } of methods) {
    const url = `${address.replace(/\/$/, "")}/${parent.typeName}/${name}`;
    if (Date.now() - (sentAt.get(url) ?? 0) > REMEMBERED_MS) {
      sentAt.set(url, Date.now());
      fetch(url, NO_CALL).catch(() => sentAt.delete(url));
    }
  }
}
