/** Replaces grpc-web.ts in React Native, which has no `ReadableStream`; see package.json. */
import { Code, ConnectError } from "@connectrpc/connect";
import type { UniversalClientRequest, UniversalClientResponse } from "@connectrpc/connect/protocol";
import { createTransport } from "@connectrpc/connect/protocol-grpc-web";
import { concat, unshared } from "../base/bytes.js";
import type * as Usual from "./grpc-web.js";
import { PRIVATE_REQUEST, tooLong } from "./private-fetch.js";

type OnBytes = (chunk: Uint8Array) => void;

const PLAIN_BINARY = { useBinaryFormat: true, interceptors: [], acceptCompression: [], sendCompression: null, compressMinBytes: 0 };

export const grpcWeb: typeof Usual.grpcWeb = (baseUrl, limit, send, onBytes) => {
  const httpClient = (request: UniversalClientRequest): Promise<UniversalClientResponse> => exchange(request, limit, send, onBytes);
  const transport = createTransport({ ...PLAIN_BINARY, baseUrl, httpClient, readMaxBytes: limit, writeMaxBytes: Infinity });
  return {
    unary: (...call) => transport.unary(...call),
    stream: () => Promise.reject(new ConnectError("the SDK cannot use a vault in React Native", Code.Internal)),
  };
};

async function exchange(
  request: UniversalClientRequest,
  limit: number,
  send: typeof fetch,
  onBytes: OnBytes,
): Promise<UniversalClientResponse> {
  const { url, method, header: headers, signal } = request;
  const parts: Uint8Array[] = [];
  for await (const part of request.body ?? []) {
    parts.push(part);
  }
  const response = await send(url, { method, headers, signal, body: unshared(concat(...parts)), ...PRIVATE_REQUEST }).catch(unavailable);
  return { status: response.status, header: response.headers, body: chunksOf(response, limit, onBytes), trailer: new Headers() };
}

/** Expo's `fetch` streams. React Native's own has received the whole answer already, so there the limit protects only the parser. */
async function* chunksOf(response: Response, limit: number, onBytes: OnBytes): AsyncGenerator<Uint8Array> {
  const reader = response.body?.getReader();
  const next = async (): Promise<Uint8Array | undefined> => (await reader?.read().catch(unavailable))?.value;
  const first = reader ? await next() : new Uint8Array(await response.arrayBuffer().catch(unavailable));
  let length = 0;
  for (let chunk = first; chunk; chunk = await next()) {
    onBytes(chunk);
    length += chunk.length;
    if (length > limit) {
      await reader?.cancel();
      throw tooLong();
    }
    yield chunk;
  }
}

function unavailable(thrown: unknown): never {
  throw ConnectError.from(thrown, Code.Unavailable);
}
