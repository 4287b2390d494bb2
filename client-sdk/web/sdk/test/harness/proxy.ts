/** Stands between a .NET client and a real server, as a `Line` does for the SDK for browsers. */
import { once } from "node:events";
import { connect, createSecureServer } from "node:http2";
import type { AddressInfo } from "node:net";

export interface Proxy {
  readonly address: string;
  close(): void;
}

/**
 * @param tls The key and certificate of 127.0.0.1.
 * @param isCut Whether a call fails without reaching the server.
 */
export async function startProxy(address: string, tls: { key: string; cert: string }, isCut: (method: string) => boolean): Promise<Proxy> {
  const server = connect(address);
  const proxy = createSecureServer(tls).on("stream", (near, headers) => {
    near.on("error", () => undefined);
    if (isCut(headers[":path"]!.split("/").at(-1)!)) {
      return near.respond({ ":status": 200, "content-type": "application/grpc", "grpc-status": "13" }, { endStream: true });
    }
    const far = server.request(headers).on("error", () => near.destroy());
    let trailers = {};
    far.on("trailers", (sent) => (trailers = sent));
    far.on("response", (answer) => {
      // The client may have cancelled the call.
      if (near.destroyed) {
        return;
      }
      const isAll = "grpc-status" in answer;
      near.respond(answer, { endStream: isAll, waitForTrailers: !isAll });
      far.pipe(near.on("wantTrailers", () => near.sendTrailers(trailers)));
    });
    near.pipe(far);
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  return { address: `https://127.0.0.1:${(proxy.address() as AddressInfo).port}`, close: () => void (server.destroy(), proxy.close()) };
}
