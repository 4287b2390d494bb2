/** Prepares a business's words for the screen. They must not turn the text around them, or push it out of sight. Pure. */

/** Controls, and the marks that set a direction. Persian and emoji need the two joiners. */
const INVISIBLE = /(?![\s\u200c\u200d])[\p{Cc}\p{Cf}]/gu;

export function oneLine(text: string): string {
  return text.replace(INVISIBLE, "").replace(/\s+/g, " ").trim();
}

const LONGEST_NAME = 100;

/** For a name in a title or a sentence. */
export function shortLine(text: string): string {
  const letters = Array.from(oneLine(text));
  return letters.length > LONGEST_NAME ? `${letters.slice(0, LONGEST_NAME).join("")}…` : letters.join("");
}

/** Keeps the lines, with at most one empty line between them. */
export function fewLines(text: string): string {
  const lines = text.split(/\r\n?|[\n\u2028\u2029]/).map(oneLine);
  return lines
    .join("\n")
    .replace(/\n{3,}/g, "\n\n")
    .trim();
}
