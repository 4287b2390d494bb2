import { fromBase64Url } from "../base/base64.js";
import { isWellFormed, printable } from "../base/text.js";
import type { NodeOutcome } from "./outcome.js";

/** The claim of a token that names the user, as the servers' setting `issuers:N:subject_claim` has it. */
export type SubjectClaim = "sub" | "oid";

/** A user, as the identity provider names them. */
export interface User {
  readonly issuer: string;
  readonly subject: string;
}

/** A token that may be sent to one server. */
export interface CheckedToken extends User {
  readonly text: string;
}

const LONGEST_NAME = 1024;

/**
 * Reads a token that the app gave. The server checks its signature. The device checks its audience, because a rogue server could use a
 * token for another server there.
 * @param user The user whom earlier tokens named.
 * @throws {Error} It must not be sent. The message has no part of the token that is secret.
 */
export function checkToken(given: string, audience: string, subjectClaim: SubjectClaim, user?: User): CheckedToken {
  const text = given.trim();
  const claims = claimsOf(text);
  const audiences = [claims.aud].flat();
  if (audiences.length !== 1 || audiences[0] !== audience) {
    throw new Error(`the token's aud should be ${audience} alone, and is ${printable(JSON.stringify(audiences))}`);
  }
  const [issuer, subject] = [nameIn(claims, "iss"), nameIn(claims, subjectClaim)];
  if (user && (user.issuer !== issuer || user.subject !== subject)) {
    throw new Error("the token names another user than the first one");
  }
  return { text, issuer, subject };
}

/** The outcome of a server for which the app's function threw, or gave a token that must not be sent. */
export function noToken(cause: unknown): NodeOutcome {
  return { condition: "noToken", explanation: `no token for it: ${cause instanceof Error ? cause.message : "the app gave none"}`, cause };
}

/** It does not use jose, so that an app without a vault need not load that library. */
function claimsOf(text: string): Record<string, unknown> {
  try {
    const payload = /^[\w-]*\.([\w-]+)\.[\w-]*$/.exec(text)?.[1] ?? "";
    const claims: unknown = JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(fromBase64Url(payload)));
    if (typeof claims === "object" && claims !== null && !Array.isArray(claims)) {
      return claims as Record<string, unknown>;
    }
  } catch {
    // The message below says the same.
  }
  throw new Error("the token should be a JWT, and nothing else");
}

function nameIn(claims: Record<string, unknown>, claim: string): string {
  const name = claims[claim];
  if (typeof name !== "string" || name === "" || name.length > LONGEST_NAME || !isWellFormed(name)) {
    throw new Error(`the token's ${claim} should be a text of 1 to ${LONGEST_NAME} characters`);
  }
  return name;
}
