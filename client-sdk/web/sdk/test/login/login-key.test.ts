import { compactVerify, decodeJwt, decodeProtectedHeader, importJWK } from "jose";
import { expect, onTestFinished, test, vi } from "vitest";
import { toBase64Url } from "../../src/base/base64.js";
import { fromHex } from "../../src/base/bytes.js";
import { CustodianLogin, OpenIdTokens } from "../../src/entries/login.js";
import { drawLoginKey, nonceOf, signToken } from "../../src/login/login-key.js";
import { readJson } from "../harness/repository.js";

const FILE = { issuer: "https://login.example", client_id: "custodian", bound: true };

test.each<any>(readJson("docs/spec/vectors/login-v1.json").cases)("Sign_Vector_GivesItsNonceAndToken: $name", async (vector) => {
  const jwk = { crv: "P-256", kty: "EC", x: vector.jwk.x, y: vector.jwk.y } as const;
  const privateKey = (await importJWK({ ...jwk, d: toBase64Url(fromHex(vector.private_key)) }, "ES256")) as CryptoKey;
  const key = { privateKey, jwk, salt: fromHex(vector.salt) };

  const token = await signToken(key, { ...decodeJwt(vector.token), salt: undefined });

  expect(nonceOf(key)).toBe(vector.nonce);
  expect([decodeJwt(token), decodeProtectedHeader(token)]).toEqual([decodeJwt(vector.token), decodeProtectedHeader(vector.token)]);
  await compactVerify(token, { ...jwk });
});

test("DrawLoginKey_Always_CannotBeExported", async () => {
  await expect(crypto.subtle.exportKey("jwk", (await drawLoginKey()).privateKey)).rejects.toThrow("extractable");
});

test("LogIn_InABrowserWithoutIndexedDb_SaysSoAndDoesNotUseTheMemory", async () => {
  vi.stubGlobal("isSecureContext", true);
  onTestFinished(() => void vi.unstubAllGlobals());
  const discovery = async () => Response.json({ issuer: FILE.issuer, authorization_endpoint: `${FILE.issuer}/authorize` });

  const tokens = new OpenIdTokens(CustodianLogin.parse(FILE), { redirectUri: "https://app.example/", fetch: discovery });

  await expect(tokens.beginLogIn()).rejects.toMatchObject({ failure: "unsupported", message: expect.stringContaining("IndexedDB") });
});

test("ParseLogin_WithoutUrlCanParse_ChecksTheIssuer", () => {
  const { canParse } = URL;
  onTestFinished(() => void Object.assign(URL, { canParse }));
  Object.assign(URL, { canParse: undefined });

  expect(CustodianLogin.parse(FILE).issuer).toBe(FILE.issuer);
  expect(() => CustodianLogin.parse({ ...FILE, issuer: "login.example" })).toThrow(expect.objectContaining({ field: "issuer" }));
});

test.each<[string, object]>([
  ["bound", { bound: undefined, nodes: [] }],
  ["issuer", { issuer: "http://localhost:8080" }],
  ["client_id", { client_id: "" }],
  ["scope", { scope: "email" }],
  ["login_life_s", { login_life_s: 59 }],
  ["secret", { secret: "x" }],
])("ParseLogin_WrongField_IsNamed: %s", (field, change) => {
  expect(() => CustodianLogin.parse({ ...FILE, ...change })).toThrow(expect.objectContaining({ field }));
});

test("ParseLogin_SubjectInOid_AsksForTheProfile", () => {
  expect([FILE, { ...FILE, subject_claim: "oid", ports: [8400] }].map((file) => CustodianLogin.parse(file).scope)).toEqual([
    "openid",
    "openid profile",
  ]);
});
