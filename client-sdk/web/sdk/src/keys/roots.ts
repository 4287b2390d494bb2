/** Generates and recognises the root keys of vaults (keys.md, section 2). They are text, so that a key file survives mail or printing. */
import { bytesOf, equalBytes, zero } from "../base/bytes.js";

/** Who keeps a vault's root key: the service's own nodes, custodians under the user's secret, or the user alone, in a file. */
export type RootHolder = "service" | "custodians" | "own";

const line = (text: string): Uint8Array => bytesOf(`${text} Show it to nobody, and do not edit it.\n`);
const FIRST_LINES: Record<RootHolder, Uint8Array> = {
  service: line("The key of a vault, which a service keeps."),
  custodians: line("The key of a vault, made by its web app."),
  own: line("The only key of a vault. Nobody can replace it."),
};
const OF_COMMAND = line("A private key, made by custody.");
const DIGITS = bytesOf("0123456789abcdef");
const NEW_LINE = 10;
const BLANK = 32;
const LAST_OF_ASCII = 126;

/** A new root key for a vault: a first line that says who keeps it, and 32 random bytes in hexadecimal. The caller zeroes it. */
export function makeRoot(level: RootHolder): Uint8Array {
  const first = FIRST_LINES[level];
  const root = new Uint8Array(first.length + 65).fill(NEW_LINE);
  const digits = crypto.getRandomValues(root.subarray(first.length, -1));
  digits.forEach((random, at) => (digits[at] = DIGITS[random % 16] ?? 0));
  root.set(first);
  return root;
}

/**
 * Reads from a key's first line who was meant to keep it, if {@link makeRoot} or the command `custody` generated it. Undefined for any
 * other key, which may have uses outside the vault.
 */
export function madeFor(key: Uint8Array): RootHolder | undefined {
  const beginsWith = (first: Uint8Array): boolean => equalBytes(key.subarray(0, first.length), first);
  return beginsWith(OF_COMMAND) ? "custodians" : (["service", "custodians", "own"] as const).find((one) => beginsWith(FIRST_LINES[one]));
}

/**
 * Extracts the key from a key file. For a key that an SDK or `custody` generated, it undoes what an editor may have changed: line ends,
 * encoding, and surrounding spaces. Any other content is the key, byte for byte. The caller zeroes `file` and the result.
 */
export function rootInFile(file: Uint8Array): Uint8Array {
  const ascii = file.filter((byte) => byte === NEW_LINE || (byte >= BLANK && byte <= LAST_OF_ASCII));
  const text = ascii.subarray(
    ascii.findIndex((byte) => byte > BLANK),
    ascii.findLastIndex((byte) => byte > BLANK) + 1,
  );
  const root = madeFor(text) ? new Uint8Array(text.length + 1).fill(NEW_LINE) : new Uint8Array(file);
  root.set(madeFor(text) ? text : []);
  zero(ascii);
  return root;
}
