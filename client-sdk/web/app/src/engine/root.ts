/** The key that the app makes for a vault. It is a text, so that its file survives a mail or a printer. */

const FIRST_LINE = new TextEncoder().encode("The key of a vault, made by its web app. Show it to nobody, and do not edit it.\n");
const DIGITS = new TextEncoder().encode("0123456789abcdef");
const NEW_LINE = 10;

/** In bytes. A shorter key opens no vault. */
export const SHORTEST_ROOT = 32;

/** The first line, and 32 random bytes in hexadecimal. The caller zeroes it. */
export function drawRoot(): Uint8Array {
  const root = new Uint8Array(FIRST_LINE.length + 65).fill(NEW_LINE);
  const digits = crypto.getRandomValues(root.subarray(FIRST_LINE.length, -1));
  digits.forEach((random, at) => (digits[at] = DIGITS[random % 16] ?? 0));
  root.set(FIRST_LINE);
  return root;
}

/** Any other key may open things that the app does not know of. The person must download it before the app replaces it. */
export function isMadeByApp(key: Uint8Array): boolean {
  return FIRST_LINE.every((byte, at) => key[at] === byte);
}
