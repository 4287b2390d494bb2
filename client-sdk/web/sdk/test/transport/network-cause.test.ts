import { once } from "node:events";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { Vault } from "../../src/generated/custodian/vault/v1/vault_pb.js";
import { CustodianLogin, OpenIdTokens } from "../../src/entries/login.js";
import { Server } from "../../src/transport/server.js";
import { fetchContactFile, type VaultOptions } from "../../src/entries/vault.js";
import { askSite } from "../../src/vault/sharing/asker-site.js";
import { makeCertificates } from "../harness/servers.js";

const PATIENT = { attemptTimeoutMs: 120_000, maxRetries: 0 };

test("Call_InNodeWithAnUntrustedCertificate_NamesTheCause", async () => {
  const folder = await mkdtemp(join(tmpdir(), "custodian-web-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  await makeCertificates(folder);
  const site = createServer({ cert: await readFile(join(folder, "tls.pem")), key: await readFile(join(folder, "tls.key")) });
  onTestFinished(() => void site.close());
  await once(site.listen(0, "127.0.0.1"), "listening");
  const address = `https://127.0.0.1:${(site.address() as AddressInfo).port}`;
  const server = new Server(address, PATIENT);
  const cause = /certificate.* \([A-Z_]+\)$/;

  expect(await server.persist(() => server.unary(Vault.method.getKeys, {}, { token: "none" }))).toEqual({
    failure: { condition: "unreachable", explanation: expect.stringMatching(cause) },
  });
  const options: Partial<VaultOptions> = { ...PATIENT, fetchContactFile: () => fetchContactFile(address) };
  await expect(askSite("bank.example", options as VaultOptions)).rejects.toThrow(cause);
  const login = CustodianLogin.parse({ bound: true, issuer: address, client_id: "web" });
  await expect(new OpenIdTokens(login, { redirectUri: "https://app.example/" }).beginLogIn()).rejects.toThrow(cause);
});
