import { randomInt } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { Duplex } from "node:stream";

export type Handler = (request: IncomingMessage, response: ServerResponse) => void | Promise<void>;

/** Below the ports that Linux gives to outgoing connections, and above those that browsers refuse. */
const PICKED = { from: 20_000, to: 32_000 };
const TRIES = 20;

export class PortInUseError extends Error {
  constructor(port: number) {
    super(`port ${port} is in use; choose another --port, or leave it out`);
  }
}

/** A port of `localhost`, for plain HTTP. Browsers trust this name without a certificate, and take it for IPv4 or IPv6. */
export class Port {
  readonly origin: string;
  readonly #servers: Server[] = [];
  #handler: Handler = (_request, response) => void response.writeHead(503, { "Retry-After": "1" }).end("The demo is starting.");

  private constructor(number: number) {
    this.origin = `http://localhost:${number}`;
  }

  /** @throws {PortInUseError} */
  static async open(number: number): Promise<Port> {
    const port = new Port(number);
    for (const host of ["127.0.0.1", "::1"]) {
      // An upload may take any time.
      const server = createServer({ requestTimeout: 0 }, (request, response) => void port.#answer(request, response));
      try {
        await once(server.listen(number, host), "listening");
        port.#servers.push(server);
      } catch (error) {
        const { code } = error as NodeJS.ErrnoException;
        const lacksIPv6 = host === "::1" && (code === "EADDRNOTAVAIL" || code === "EAFNOSUPPORT");
        if (!lacksIPv6) {
          await port.close();
          throw code === "EADDRINUSE" ? new PortInUseError(number) : error;
        }
      }
    }
    return port;
  }

  /** @param onUpgrade Takes the requests for a WebSocket. It must check their host itself. */
  serve(handler: Handler, onUpgrade?: (request: IncomingMessage, socket: Duplex, head: Buffer) => void): void {
    this.#handler = handler;
    if (onUpgrade) {
      this.#servers.forEach((server) => server.on("upgrade", onUpgrade));
    }
  }

  async close(): Promise<void> {
    for (const server of this.#servers.splice(0)) {
      const closed = once(server.close(), "close");
      server.closeAllConnections();
      await closed;
    }
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    try {
      if (`http://${request.headers.host ?? ""}` === this.origin) {
        await this.#handler(request, response);
      } else {
        // The servers refuse a page at 127.0.0.1. And a foreign site whose name leads here must read nothing.
        response.writeHead(302, { Location: `${this.origin}/` }).end();
      }
    } catch (error) {
      if (response.headersSent) {
        response.destroy();
      } else {
        response.writeHead(500, { "Content-Type": "text/plain; charset=utf-8" }).end(String(error));
      }
    }
  }
}

/**
 * Opens ports that follow each other.
 * @param first Without it, the ports are random. So each run has origins of its own, and meets nothing that a browser kept from another.
 * @throws {PortInUseError}
 */
export async function openPorts(count: number, first?: number): Promise<Port[]> {
  for (let tried = 1; ; tried++) {
    const start = first ?? randomInt(PICKED.from, PICKED.to);
    const ports: Port[] = [];
    try {
      while (ports.length < count) {
        ports.push(await Port.open(start + ports.length));
      }
      return ports;
    } catch (error) {
      await Promise.all(ports.map((port) => port.close()));
      if (!(error instanceof PortInUseError) || first !== undefined || tried === TRIES) {
        throw error;
      }
    }
  }
}
