import type { Transport } from "@connectrpc/connect";
import { createGrpcWebTransport } from "@connectrpc/connect-web";
import { fetchAtMost } from "./private-fetch.js";

/** gRPC-web to one server. The other parameters are those of {@link fetchAtMost}. */
export function grpcWeb(baseUrl: string, limit: number, send: typeof fetch, onBytes: (chunk: Uint8Array | undefined) => void): Transport {
  return createGrpcWebTransport({ baseUrl, fetch: (url, request = {}) => fetchAtMost(limit, send, url, request, onBytes) });
}
