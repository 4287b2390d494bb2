/** The key that a device binds to one login, and the tokens that it signs (login.md). */
import { CompactSign } from "jose/jws/compact/sign";
import { toBase64Url } from "../base/base64.js";
import { bytesOf, labelled, randomBytes, sha256 } from "../base/bytes.js";
import { isLostInStorage, type LoginKey } from "./login-store.js";

export type Scope = "custody" | "vault";

/**
 * The key must outlast the visit to the provider, so it cannot stay in memory. A foreign script could copy a JWK. That gives it no more
 * than a `CryptoKey` does, with which it could sign tokens in advance for the whole life of the login.
 */
export async function drawLoginKey(): Promise<LoginKey> {
  const draw = (extractable: boolean): Promise<CryptoKeyPair> =>
    crypto.subtle.generateKey({ name: "ECDSA", namedCurve: "P-256" }, extractable, ["sign"]);
  const usual = await draw(false);
  const { privateKey, publicKey } = (await isLostInStorage(usual.privateKey)) ? await draw(true) : usual;
  const { x = "", y = "" } = await crypto.subtle.exportKey("jwk", publicKey);
  return {
    privateKey: privateKey.extractable ? await crypto.subtle.exportKey("jwk", privateKey) : privateKey,
    jwk: { crv: "P-256", kty: "EC", x, y },
    salt: randomBytes(32),
  };
}

export function nonceOf({ jwk, salt }: LoginKey): string {
  return toBase64Url(sha256(labelled("custodian/v1 login", sha256(bytesOf(JSON.stringify(jwk))), salt)));
}

/** @param claims All but the salt. */
export async function signToken({ privateKey, jwk, salt }: LoginKey, claims: object): Promise<string> {
  const payload = bytesOf(JSON.stringify({ ...claims, salt: toBase64Url(salt) }));
  return new CompactSign(payload).setProtectedHeader({ alg: "ES256", typ: "custodian-login+jwt", jwk }).sign(privateKey);
}
