/** The forms of fields that many objects have (vault.md, section 2). An object keeps the names and values that it has in JSON. */
import * as v from "valibot";
import { isBase64Url, toBase64Url } from "../../base/base64.js";
import { bytesOf, type Part, randomBytes, sha256, unshared } from "../../base/bytes.js";
import { textThat, wholeNumber } from "../../base/json.js";
import { isName, isWellFormed, NAME_RULE } from "../../base/text.js";

/** SHA-256 in base64url. */
export type Hash = string;

/** The last millisecond of the year 9999. */
const LATEST = 253402300799999;

/** A time of an object for display. The format allows later ones than any calendar has. */
export function moment(ms: number): Date {
  return new Date(Math.min(ms, LATEST));
}

/** The form of so many bytes in base64url. */
export function binary(fewest: number, most = fewest): v.GenericSchema<string> {
  const fits = (length: number): boolean => length >= fewest && length <= most;
  return textThat(
    (text) => fits(Math.floor((text.length * 3) / 4)) && isBase64Url(text),
    `${fewest === most ? "" : `${fewest} to `}${most} bytes in base64url`,
  );
}

export function words(longest: number): v.GenericSchema<string> {
  return textThat((text) => text !== "" && text.length <= longest && isWellFormed(text), `a text of 1 to ${longest} characters`);
}

export function listOf<Item extends v.GenericSchema>(item: Item, most: number, fewest = 0): v.GenericSchema<v.InferOutput<Item>[]> {
  const expected = `a list of ${fewest} to ${most} items`;
  return v.pipe(
    v.array(item, expected),
    v.check(({ length }) => length >= fewest && length <= most, expected),
  );
}

export const Hash = binary(32);
/** The id of an item, a grant or a reading. */
export const Id = binary(16);
export const Time = wholeNumber();
export const Version = wholeNumber(1, 2 ** 32 - 1);
export const VaultName = textThat(isName, NAME_RULE);
/** It is true, or left out. */
export const Flag = v.optional(v.literal(true));

export const USER = { iss: words(1024), sub: words(1024) };
export const ACCOUNT = { vault: VaultName, ...USER };

export interface Account {
  readonly vault: string;
  readonly iss: string;
  readonly sub: string;
}

export type User = Pick<Account, "iss" | "sub">;

/** The two fields alone: a signed object must have no others. */
export function userOf({ iss, sub }: User): User {
  return { iss, sub };
}

export function isSameUser(one: User, other: User): boolean {
  return one.iss === other.iss && one.sub === other.sub;
}

export function isSameAccount(one: Account, other: Account): boolean {
  return one.vault === other.vault && isSameUser(one, other);
}

/** The hash of bytes, or of a JWS or JWE in its compact form. */
export function hashOf(object: Part): Hash {
  return toBase64Url(sha256(bytesOf(object)));
}

/** The same by WebCrypto, which is many times faster. */
export async function quickHashOf(object: Part): Promise<Hash> {
  return toBase64Url(new Uint8Array(await crypto.subtle.digest("SHA-256", unshared(bytesOf(object)))));
}

export function drawId(): string {
  return toBase64Url(randomBytes(16));
}
