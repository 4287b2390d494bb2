/** A sheet's label, such as "For Erik" (sheets.md, section 3). It travels encrypted, as the salt in the sheet's header. Pure. */
import { hkdf } from "@noble/hashes/hkdf.js";
import { hmac } from "@noble/hashes/hmac.js";
import { bytesOf, concat, equalBytes, sha256, xor, zero } from "../base/bytes.js";
import { WORD } from "../cryptography/curve.js";

/** In bytes of UTF-8. */
const LONGEST_LABEL = 48;
const TAG_SIZE = 16;

/** Controls, halves of surrogate pairs, and the characters that change the direction of the text around them. */
const FORBIDDEN = /[\p{Cc}\p{Cs}\u202a-\u202e\u2066-\u2069]/u;

/**
 * The label as a sheet keeps it: with single spaces between its words. It is empty if the text is blank.
 * @returns Undefined if the text has a control character, or more than 48 bytes in UTF-8.
 */
export function sheetLabelOf(typed: string): string | undefined {
  const words = typed.split(/\p{White_Space}/u).filter(Boolean);
  const label = words.join(" ");
  return bytesOf(label).length <= LONGEST_LABEL && !FORBIDDEN.test(label) ? label : undefined;
}

/** @param label From {@link sheetLabelOf}. */
export function saltWithLabel(label: string, key: Uint8Array, recordId: Uint8Array): Uint8Array {
  return withKeys(key, recordId, (stream, tagOf) => {
    const encrypted = xor(stream, bytesOf(label));
    return concat(encrypted, tagOf(encrypted));
  });
}

/** Undefined if the sheet has no label, or holds another key. */
export function labelIn(salt: Uint8Array, key: Uint8Array, recordId: Uint8Array): string | undefined {
  const [encrypted, tag] = [salt.subarray(0, LONGEST_LABEL), salt.subarray(LONGEST_LABEL)];
  const padded = withKeys(key, recordId, (stream, tagOf) => (equalBytes(tag, tagOf(encrypted)) ? xor(stream, encrypted) : undefined));
  const bytes = padded?.subarray(0, padded.findLastIndex(Boolean) + 1) ?? new Uint8Array();
  const label = sheetLabelOf(new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes));
  return label && equalBytes(bytesOf(label), bytes) ? label : undefined;
}

/** Each sheet has a random record_id, so no stream is used twice. */
function withKeys<T>(key: Uint8Array, recordId: Uint8Array, use: (stream: Uint8Array, tagOf: (data: Uint8Array) => Uint8Array) => T): T {
  const keys = hkdf(sha256, key, recordId, bytesOf("custodian/v1 sheet label"), LONGEST_LABEL + WORD);
  try {
    return use(keys.subarray(0, LONGEST_LABEL), (data) => hmac(sha256, keys.subarray(LONGEST_LABEL), data).subarray(0, TAG_SIZE));
  } finally {
    zero(keys);
  }
}
