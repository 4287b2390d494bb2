import { Code, ConnectError } from "@connectrpc/connect";

/** A token must reach no other address, and a server needs nothing else of the browser. */
export const PRIVATE_REQUEST: RequestInit = { redirect: "error", credentials: "omit", referrerPolicy: "no-referrer" };

export function tooLong(): ConnectError {
  return new ConnectError("the answer is too long", Code.OutOfRange);
}

/**
 * Sends a request. Its answer fails past the limit, so that a lying server cannot fill the memory. Every failure is a `ConnectError`, and
 * a broken connection counts as unavailable: it is no fault of the server.
 * @param onBytes Called whenever a part of the answer arrives, and at its end.
 */
export async function fetchAtMost(
  limit: number,
  send: typeof fetch,
  url: RequestInfo | URL,
  request: RequestInit,
  onBytes?: (chunk: Uint8Array | undefined) => void,
): Promise<Response> {
  const fail = (thrown: unknown): never => {
    throw request.signal?.aborted ? ConnectError.from(request.signal.reason, Code.Canceled) : ConnectError.from(thrown, Code.Unavailable);
  };
  const response = await send(url, { ...request, ...PRIVATE_REQUEST }).catch(fail);
  const reader = response.body?.getReader();
  if (!reader) {
    return response;
  }
  let length = 0;
  const body = new ReadableStream<Uint8Array>({
    async pull(stream) {
      const { done, value } = await reader.read().catch(fail);
      onBytes?.(value);
      if (done) {
        stream.close();
      } else if ((length += value.length) <= limit) {
        stream.enqueue(value);
      } else {
        await reader.cancel();
        throw tooLong();
      }
    },
    cancel: () => reader.cancel(),
  });
  return new Response(body, { status: response.status, headers: response.headers });
}
