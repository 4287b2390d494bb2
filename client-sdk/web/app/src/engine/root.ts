/** The key that the app makes for a vault. It is a text, so that its file survives a mail or a printer. Pure, but for the drawing. */
import { type Level, LEVELS } from "../settings/levels.js";

const line = (text: string): Uint8Array => new TextEncoder().encode(`${text} Show it to nobody, and do not edit it.\n`);
const FIRST_LINES: Record<Level, Uint8Array> = {
  service: line("The key of a vault, which a service keeps."),
  custodians: line("The key of a vault, made by its web app."),
  own: line("The only key of a vault. Nobody can replace it."),
};
const DIGITS = new TextEncoder().encode("0123456789abcdef");
const NEW_LINE = 10;
const BLANK = 32;
const LAST_OF_ASCII = 126;

/** In bytes. A shorter key opens no vault. */
export const SHORTEST_ROOT = 32;

/** The level's first line, and 32 random bytes in hexadecimal. The caller zeroes it. */
export function drawRoot(level: Level = "custodians"): Uint8Array {
  const first = FIRST_LINES[level];
  const root = new Uint8Array(first.length + 65).fill(NEW_LINE);
  const digits = crypto.getRandomValues(root.subarray(first.length, -1));
  digits.forEach((random, at) => (digits[at] = DIGITS[random % 16] ?? 0));
  root.set(first);
  return root;
}

/** The level for which the app has made this key. */
export function madeFor(key: Uint8Array): Level | undefined {
  return LEVELS.find((level) => FIRST_LINES[level].every((byte, at) => key[at] === byte));
}

/** Any other key may open things that the app does not know of. The person must download it before the app replaces it. */
export function isMadeByApp(key: Uint8Array): boolean {
  return madeFor(key) !== undefined;
}

/** An editor may have saved the app's own key with other line ends, in another encoding, or with blanks around it. The caller zeroes both. */
export function rootInFile(file: Uint8Array): Uint8Array {
  const ascii = file.filter((byte) => byte === NEW_LINE || (byte >= BLANK && byte <= LAST_OF_ASCII));
  const text = ascii.subarray(
    ascii.findIndex((byte) => byte > BLANK),
    ascii.findLastIndex((byte) => byte > BLANK) + 1,
  );
  const root = isMadeByApp(text) ? new Uint8Array(text.length + 1).fill(NEW_LINE) : file.slice();
  root.set(isMadeByApp(text) ? text : []);
  ascii.fill(0);
  return root;
}

export function isSameKey(one: Uint8Array, other: Uint8Array): boolean {
  return one.length === other.length && one.every((byte, at) => byte === other[at]);
}
