import { decodeJwt } from "jose/jwt/decode";
import { toBase64Url } from "../base/base64.js";
import { bytesOf } from "../base/bytes.js";
import { LoginError } from "./errors.js";
import type { FormerIssuer } from "./login-file.js";

/**
 * Puts an access token of a provider that continues a former issuer into the form that servers with `continues` take, and all others
 * refuse (login.md, "An issuer that moves"). Only an app that gets its own access tokens needs it.
 * @param accessToken One of the former issuer, or one that is wrapped already, stays as it is.
 * @throws {LoginError} It is no JWT with the former subject.
 */
export function wrapAccessToken(accessToken: string, former: FormerIssuer): string {
  const token = accessToken.trim();
  const { iss, aud, iat, exp, ...rest } = claimsOf(token);
  const sub = rest[former.subjectClaim];
  if (iss === former.issuer) {
    return token;
  }
  if (typeof sub !== "string" || !sub) {
    throw new LoginError(
      "misconfigured",
      `the access token should be a JWT with the claim ${former.subjectClaim}, which 'continues' names`,
    );
  }
  const header = { alg: "none", typ: "custodian-continued+jwt" };
  const payload = { iss: former.issuer, sub, oid: sub, aud, iat, exp, access_token: token };
  return `${partOf(header)}.${partOf(payload)}.none`;
}

function claimsOf(token: string): Record<string, unknown> {
  try {
    return decodeJwt(token);
  } catch {
    return {};
  }
}

function partOf(value: object): string {
  return toBase64Url(bytesOf(JSON.stringify(value)));
}
