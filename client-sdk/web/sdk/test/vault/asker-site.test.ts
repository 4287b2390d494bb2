import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import type { VaultOptions } from "../../src/entries/vault.js";
import { askSite } from "../../src/vault/sharing/asker-site.js";

const PATIENT = { attemptTimeoutMs: 120_000 } as VaultOptions;

/** The domain of a site on this machine, and the paths that it was asked for. */
async function site(answer: RequestListener): Promise<[string, string[]]> {
  const asked: string[] = [];
  const server = createServer((request, response) => {
    asked.push(request.url!);
    answer(request, response);
  }).listen(0, "localhost");
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, "listening");
  return [`localhost:${(server.address() as AddressInfo).port}`, asked];
}

test.each([
  [302, "domainMismatch", /redirects/],
  [404, "domainMismatch", /404/],
  [429, "domainUnreachable", /429/],
  [503, "domainUnreachable", /503/],
])("AskSite_AnotherStatus_IsRefusedAndNotFollowed: %i", async (status, cause, phrase) => {
  const [domain, asked] = await site((_, response) => response.writeHead(status, { location: "/elsewhere" }).end("{}"));

  await expect(askSite(domain, PATIENT)).rejects.toMatchObject({ cause, message: expect.stringMatching(phrase) });
  expect(asked).toEqual(["/.well-known/custodian-contact.json"]);
});

test("AskSite_FileWithoutEnd_ReadsOneByteMoreThanTheLimit", async () => {
  const [domain] = await site((_, response) => response.write(new Uint8Array(1_000_000)));

  expect((await askSite(domain, PATIENT)).length).toBe(64 * 1024 + 1);
});

test("AskSite_SilentOrBroken_IsUnreachable", async () => {
  const [silent] = await site((_, response) => response.write("{"));
  const [broken] = await site((request) => request.destroy());

  await expect(askSite(silent, { ...PATIENT, attemptTimeoutMs: 1 })).rejects.toMatchObject({ cause: "domainUnreachable" });
  await expect(askSite(broken, PATIENT)).rejects.toMatchObject({ cause: "domainUnreachable", isTransient: true });
});
