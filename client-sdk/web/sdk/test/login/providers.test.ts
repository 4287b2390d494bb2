/** The login at stand-ins for providers that differ from the standard. */
import { decodeJwt, UnsecuredJWT } from "jose";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { CustodianLogin, OpenIdTokens } from "../../src/entries/login.js";

/** A device, and a provider whose `iat` lies `iatLagS` before the device's time. */
function device(fields: Record<string, unknown> = {}, iatLagS = 0) {
  const file = { issuer: "https://login.example", client_id: "custodian", bound: true, ...fields };
  const provider: typeof fetch = async (url, request) => {
    if (String(url).includes("openid-configuration")) {
      return Response.json({ issuer: file.issuer, authorization_endpoint: `${file.issuer}/auth`, token_endpoint: `${file.issuer}/token` });
    }
    const iat = Math.floor(Date.now() / 1000) - iatLagS;
    const nonce = (request!.body as URLSearchParams).get("code");
    const payload = new UnsecuredJWT({ iss: file.issuer, sub: "anna", former_sub: "a-1", aud: "custodian", nonce, iat, exp: iat + 3900 })
      .encode()
      .split(".")[1];
    return Response.json({ access_token: "opaque", token_type: "Bearer", id_token: `${btoa('{"alg":"RS256"}')}.${payload}.none` });
  };
  const tokens = new OpenIdTokens(CustodianLogin.parse(file), { redirectUri: "https://app.example/", fetch: provider });

  /** @returns The `prompt` and `max_age` that the provider got. */
  async function logIn(reauthenticate = false): Promise<(string | null)[]> {
    const asked = (await tokens.beginLogIn({ reauthenticate })).searchParams;
    await tokens.finishLogIn(`https://app.example/?code=${asked.get("nonce")}&state=${asked.get("state")}`);
    return [asked.get("prompt"), asked.get("max_age")];
  }
  return { tokens, logIn };
}

beforeEach(() => void vi.useFakeTimers({ toFake: ["Date"], now: 1_800_000_000_000 }));
afterEach(() => void vi.useRealTimers());

test.each([
  { at: "Hydra, which ignores max_age=0", fields: {}, afterwards: ["login", "0"] },
  { at: "a provider with another prompt", fields: { prompt: "consent" }, afterwards: ["login", "0"] },
  { at: "Glewlwyd, which refuses max_age=0", fields: { prompt: "login" }, afterwards: ["login", null] },
  { at: "Google, which has no prompt=login", fields: { issuer: "https://accounts.google.com" }, afterwards: ["select_account", "0"] },
])("BeginLogIn_AfterALogOutOrOnRequest_HasTheProviderCheckThePersonOnce at $at", async ({ fields, afterwards }) => {
  const { tokens, logIn } = device(fields);
  const first = await logIn();

  await tokens.logOut();

  expect(first).toEqual([fields.prompt ?? null, null]);
  expect([await logIn(), await logIn()]).toEqual([afterwards, first]);
  expect([await logIn(true), await logIn()]).toEqual([afterwards, first]);
});

test.each([
  { because: "iat is right", lagS: 0, lifeS: 3600, fromS: 3300 },
  { because: "Entra ID dates iat back", lagS: 300, lifeS: 3600, fromS: 3000 },
  { because: "the device's clock is behind", lagS: -200, lifeS: 3600, fromS: 3300 },
  { because: "the device's clock is far ahead", lagS: 7200, lifeS: 3600, fromS: 3000 },
  { because: "a short login must begin as a fresh one", lagS: 200, lifeS: 60, fromS: 15 },
])("IsAboutToEnd_ByTheIdTokensIat_KeepsItsReserve: $because", async ({ lagS, lifeS, fromS }) => {
  const { tokens, logIn } = device({ login_life_s: lifeS }, lagS);
  await logIn();

  vi.advanceTimersByTime((fromS - 1) * 1000);
  const before = await tokens.isAboutToEnd();
  vi.advanceTimersByTime(1000);

  expect([before, await tokens.isAboutToEnd()]).toEqual([false, true]);
});

test("LogIn_AtAProviderThatContinuesAnother_NamesTheUserAsBefore", async () => {
  const { tokens, logIn } = device({ continues: { issuer: "https://old.example", subject_claim: "former_sub" } });

  await logIn();

  expect(await tokens.user()).toMatchObject({ issuer: "https://old.example", subject: "a-1" });
  expect(decodeJwt(await tokens.forNodes().token("node-1"))).toMatchObject({ iss: "https://old.example", sub: "a-1" });
});

test("LogIn_WithoutTheFormerSubject_NamesTheClaimAndLogsNobodyIn", async () => {
  const { tokens, logIn } = device({ continues: { issuer: "https://old.example", subject_claim: "legacy_id" } });

  await expect(logIn()).rejects.toMatchObject({ failure: "misconfigured", message: expect.stringContaining("legacy_id") });
  expect(await tokens.user()).toBeUndefined();
});
