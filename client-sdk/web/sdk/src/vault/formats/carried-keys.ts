/**
 * A new root embeds, or "carries", the keyring keys of the roots that it has replaced (keys.md, section 2). They open backups of the vault
 * from before the replacement.
 */
import { bytesOf, concat, equalBytes, sha256, zero } from "../../base/bytes.js";
import type { Hash } from "./forms.js";
import { bodyOf, withReplacementTag } from "./root.js";

const MOST = 8;
const KEY_LABEL = bytesOf("\nFormer key ");
const KEY_DIGITS = 64;
const KEY_LINE = KEY_LABEL.length + KEY_DIGITS;
const SUM_LABEL = bytesOf("\nChecksum ");
const SUM_DIGITS = 16;
const SUM_LINE = SUM_LABEL.length + SUM_DIGITS;
const DIGITS = bytesOf("0123456789abcdef");
const NEW_LINE = 10;

/** Reads the former keys that are embedded in a root, the newest first. The caller zeroes them. */
export function carriedKeys(root: Uint8Array): Uint8Array[] {
  const body = bodyOf(root);
  const hasSum = equalBytes(body.subarray(-SUM_LINE, -SUM_DIGITS), SUM_LABEL);
  if (!hasSum || !equalBytes(body.subarray(-SUM_DIGITS), checksum(body.subarray(0, -SUM_DIGITS), root.subarray(body.length)))) {
    return [];
  }
  const keys: Uint8Array[] = [];
  for (let rest = body.subarray(0, -SUM_LINE); keys.length < MOST && endsWithKey(rest); rest = rest.subarray(0, -KEY_LINE)) {
    keys.push(fromDigits(rest.subarray(-KEY_DIGITS)));
  }
  return keys;
}

/**
 * Returns a copy of a new root with the first eight of these former keys embedded.
 * @param keys Newest first.
 * @param signing The thumbprint of the signing key for the root's replacement tag, if it gets a tag.
 */
export function withCarriedKeys(root: Uint8Array, keys: readonly Uint8Array[], signing?: Hash): Uint8Array {
  const head = root.at(-1) === NEW_LINE ? root.subarray(0, -1) : root;
  const oldestFirst = keys.slice(0, MOST).reverse().map(toDigits);
  const before = concat(head, ...oldestFirst.flatMap((digits) => [KEY_LABEL, digits]), SUM_LABEL);
  const after = signing ? withReplacementTag(new Uint8Array(), signing) : Uint8Array.of(NEW_LINE);
  const copy = concat(before, checksum(before, after), after);
  zero(before, ...oldestFirst);
  return copy;
}

function endsWithKey(text: Uint8Array): boolean {
  const hasLabel = text.length > KEY_LINE && equalBytes(text.subarray(-KEY_LINE, -KEY_DIGITS), KEY_LABEL);
  return hasLabel && text.subarray(-KEY_DIGITS).every((digit) => DIGITS.includes(digit));
}

/**
 * The checksum over all other bytes of a root. Without it, a mistyped copy could open the vault through its embedded keys. Finishing the
 * key replacement would then make that copy the only root, and the real root would open nothing.
 */
function checksum(before: Uint8Array, after: Uint8Array): Uint8Array {
  return toDigits(sha256.create().update(before).update(after).digest()).subarray(0, SUM_DIGITS);
}

/** Encodes bytes as hexadecimal digits in a byte array. A string of a key could not be zeroed. */
function toDigits(bytes: Uint8Array): Uint8Array {
  return new Uint8Array(2 * bytes.length).map((_, at) => DIGITS[((bytes[at >> 1] ?? 0) >> (at % 2 ? 0 : 4)) & 15] ?? 0);
}

function fromDigits(digits: Uint8Array): Uint8Array {
  const valueAt = (at: number): number => DIGITS.indexOf(digits[at] ?? 0);
  return new Uint8Array(digits.length / 2).map((_, at) => 16 * valueAt(2 * at) + valueAt(2 * at + 1));
}
