/**
 * Finds a shared item's name in the words that its owner agreed to. Pure.
 *
 * The card has the name too, but the vault logs each look at a card as a reading. A consent has no field for the name, and released clients
 * refuse a new one.
 */

/** The sentence of this app in each language, and the line of `custody`. Keep a pattern when its sentence changes: former shares have it. */
const PATTERNS = [
  / will be able to read “(.+)” until the end of /,
  / kann „(.+)“ bis einschließlich /,
  /^ {2}what {9}(.+) \([^()]+, version \d+\)$/,
];

/** The name stands near the end, after any words that the reader proposed. */
const SEARCHED_LENGTH = 10_000;

/** Undefined if another program wrote the words. */
export function agreedNameOf(text: string): string | undefined {
  const lines = text.slice(-SEARCHED_LENGTH).split(/\r?\n/);
  return lines.flatMap((line) => PATTERNS.flatMap((pattern) => pattern.exec(line)?.[1] ?? [])).at(-1);
}
