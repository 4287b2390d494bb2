/** The demo's mail server. It takes mail for any address over TLS, keeps it in memory, and passes nothing on. */
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import PostalMime from "postal-mime";
import { SMTPServer } from "smtp-server";

const HOST = "127.0.0.1";
const MOST_MAILS = 1000;

export interface Mail {
  readonly from: string;
  readonly to: string;
  readonly subject: string;
  readonly text: string;
  readonly arrived: Date;
  /** The first id in `References`, or else the mail's own. */
  readonly thread: string | undefined;
}

/** It has at least one mail, and the oldest is first. */
export type Thread = readonly [Mail, ...Mail[]];

export class Inbox {
  readonly #server: SMTPServer;
  #mails: Mail[] = [];

  /** @param tls The server's key and certificate, as PEM. */
  constructor(tls: { key: string; cert: string }) {
    this.#server = new SMTPServer({
      ...tls,
      secure: true,
      disabledCommands: ["AUTH"],
      disableReverseLookup: true,
      closeTimeout: 1,
      onData: (stream, { envelope }, done) => {
        const to = envelope.rcptTo.map(({ address }) => address).join(", ");
        buffer(stream)
          .then((bytes) => this.#keep(bytes, to))
          .then(() => done(), done);
      },
    });
    // A custodian that a visitor stops breaks its connection. That must not end the demo.
    this.#server.on("error", () => undefined);
  }

  /** Listens on a free port, and gives the settings under `notices:mail` that lead there. */
  async open(): Promise<{ host: string; port: number; security: "tls" }> {
    const listener = this.#server.listen(0, HOST);
    await once(listener, "listening");
    return { host: HOST, port: (listener.address() as AddressInfo).port, security: "tls" };
  }

  async close(): Promise<void> {
    return new Promise((resolve) => this.#server.close(resolve));
  }

  /** The thread with the newest mail is first. */
  threads(): Thread[] {
    const threads = new Map<unknown, Thread>();
    for (const mail of this.#mails) {
      const id = mail.thread ?? mail;
      const earlier = threads.get(id);
      threads.delete(id);
      threads.set(id, earlier ? [...earlier, mail] : [mail]);
    }
    return [...threads.values()].reverse();
  }

  async #keep(bytes: Buffer, to: string): Promise<void> {
    const { from, subject = "", text = "", references, messageId } = await PostalMime.parse(bytes);
    const sender = [from?.name, from?.address && `<${from.address}>`].filter(Boolean).join(" ");
    const mail = { from: sender, to, subject, text, arrived: new Date(), thread: references?.trim().split(/\s+/)[0] ?? messageId };
    this.#mails = [...this.#mails, mail].slice(-MOST_MAILS);
  }
}
