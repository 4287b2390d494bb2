/**
 * Reads and writes the first and last line of a root (keys.md). The bytes between them are secret, and never become a string, which could
 * not be zeroed.
 */
import { bytesOf, equalBytes } from "../../base/bytes.js";
import type { Hash } from "./forms.js";

/** The minimum length of a root, in bytes. A shorter key opens no vault. */
export const SHORTEST_ROOT = 32;

const OF_SERVICE = bytesOf("The key of a vault, which a service keeps. Show it to nobody, and do not edit it.\n");
const REPLACES = bytesOf("\nReplaces the keys of ");
const THUMBPRINT = 43;
const NEW_LINE = 10;

/** Whether the root was made for a service. The service's operator knows such a root, wherever it is kept now. */
export function isOfService(root: Uint8Array): boolean {
  return equalBytes(root.subarray(0, OF_SERVICE.length), OF_SERVICE);
}

/** Reads the root's replacement tag: the thumbprint of the signing key that must be replaced before anything is stored under this root. */
export function replacedBy(root: Uint8Array): Hash | undefined {
  const line = root.subarray(-(REPLACES.length + THUMBPRINT + 1));
  if (!equalBytes(line.subarray(0, REPLACES.length), REPLACES)) {
    return undefined;
  }
  return /^([\w-]{43})\n$/.exec(new TextDecoder().decode(line.subarray(REPLACES.length)))?.[1];
}

/** The root without its replacement tag and its last line feed. Empty if the root does not end with a line feed. */
export function bodyOf(root: Uint8Array): Uint8Array {
  const last = replacedBy(root) ? REPLACES.length + THUMBPRINT : 0;
  return root.subarray(0, root.at(-1) === NEW_LINE ? -1 - last : 0);
}

/** A copy of the root with a replacement tag: a last line that names the signing key to replace. */
export function withReplacementTag(root: Uint8Array, signing: Hash): Uint8Array {
  const body = root.at(-1) === NEW_LINE ? root.subarray(0, -1) : root;
  const tagged = new Uint8Array(body.length + REPLACES.length + THUMBPRINT + 1);
  tagged.set(body);
  tagged.set([...REPLACES, ...bytesOf(`${signing}\n`)], body.length);
  return tagged;
}
