import type { IncomingHttpHeaders } from "node:http";
import { Agent, request as send } from "node:https";
import { pipeline } from "node:stream";
import type { Handler } from "./ports.js";

/** A server would close an idle connection later, perhaps just when a call sets out on it. */
const IDLE_MS = 5000;
const OF_ONE_CONNECTION = ["connection", "host", "keep-alive", "transfer-encoding", "upgrade"];

/**
 * Hands each request to a server with TLS, and streams both bodies. If that server is away, the caller's connection breaks.
 * @param addressOf The server's present address; undefined while it is stopped.
 * @param authority The certificate that has signed the server's own, in PEM.
 */
export function proxyTo(addressOf: () => string | undefined, authority: string): Handler {
  const agent = new Agent({ ca: authority, keepAlive: true, timeout: IDLE_MS });
  return (request, response) => {
    const address = addressOf();
    if (address === undefined) {
      response.destroy();
      return;
    }
    const onward = send(address, { agent, method: request.method, path: request.url, headers: passedOn(request.headers) }, (answer) => {
      response.writeHead(answer.statusCode ?? 502, passedOn(answer.headers));
      pipeline(answer, response, () => undefined);
    });
    onward.on("error", () => {
      if (!response.headersSent) {
        response.destroy();
      }
    });
    response.on("close", () => {
      if (!response.writableFinished || !onward.writableFinished) {
        request.unpipe(onward);
        onward.destroy();
        // A server can refuse an upload early. A browser reads the refusal only when it has sent the rest.
        request.resume();
      }
    });
    request.pipe(onward);
  };
}

function passedOn(headers: IncomingHttpHeaders): IncomingHttpHeaders {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !OF_ONE_CONNECTION.includes(name)));
}
