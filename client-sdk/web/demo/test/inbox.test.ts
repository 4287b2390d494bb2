import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { connect } from "node:tls";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { makeCertificates } from "../../sdk/test/harness/servers.js";
import { Inbox } from "../src/mail/inbox.js";
import { inboxPage } from "../src/pages/inbox.js";
import { wordsFor } from "../src/pages/words.js";

const folder = mkdtempSync(join(tmpdir(), "custodian-inbox-"));
const pem = (name: string) => readFileSync(join(folder, name), "utf8");

beforeAll(() => makeCertificates(folder));
afterAll(() => rmSync(folder, { recursive: true }));

/** Sends one mail, and waits until the server has taken it. */
async function send(place: { host: string; port: number }, ...lines: string[]): Promise<void> {
  const socket = connect({ ...place, ca: pem("ca.pem") });
  const commands = ["HELO test", "MAIL FROM:<a@example.com>", "RCPT TO:<anna@example.com>", "DATA", [...lines, "."].join("\r\n"), "QUIT"];
  createInterface(socket).on("line", () => commands.length > 0 && socket.write(`${commands.shift()}\r\n`));
  await once(socket, "close");
}

test("Inbox_MailsOverTls_FormThreadsAndAreShownAsText", async () => {
  const inbox = new Inbox({ key: pem("tls.key"), cert: pem("tls.pem") });
  const place = await inbox.open();
  onTestFinished(() => inbox.close());

  await send(place, "From: Alder <a@example.com>", "Subject: =?utf-8?Q?Schl=C3=BCssel?=", "References: <1@x>", "", "<b>first</b>");
  await send(place, "Subject: Other", "References: <2@x>", "", "other");
  await send(place, "Subject: Again", "References: <1@x>", "", "second");

  expect(inbox.threads().map((thread) => thread.map(({ subject }) => subject))).toEqual([["Schlüssel", "Again"], ["Other"]]);
  const { text } = inboxPage(wordsFor({ headers: {} }), inbox.threads(), 180);
  expect(text).toMatch(/2 emails to anna@example.com.*Alder &#60;a@example.com&#62;.*&#60;b&#62;first/s);
});
