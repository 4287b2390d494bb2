/** The vault takes 1000 characters. The rest is for a number. */
const LONGEST = 900;

/** Makes any name of a file one that the vault takes. */
export function tidy(name: string): string {
  const line = name.slice(0, LONGEST).replace(/[\p{Cc}\p{Cs}\p{Zl}\p{Zp}]+/gu, " ");
  return line.trim() || "?";
}
