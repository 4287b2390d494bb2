/** Tells facts from files, and compares names. Pure. */
import type { VaultItem } from "@custodian/client/vault";
import { essenceOf } from "../../parts/items/content.js";

export function isFact({ card }: VaultItem): boolean {
  return card.file === undefined && essenceOf(card.type) === "text/plain";
}

/** Unicode does not split these into plain letters. Keyboards differ in their apostrophes and dashes. */
const PLAIN: Readonly<Record<string, string>> = {
  ...{ ß: "ss", æ: "ae", œ: "oe", þ: "th", ø: "o", ł: "l", đ: "d", ð: "d", ħ: "h", ŧ: "t", ŋ: "n", ı: "i", ə: "e", ς: "σ" },
  ...{ "’": "'", "‘": "'", "‐": "-", "–": "-", "—": "-" },
};

/** A text without its letter case, accents and ligatures. */
export function folded(text: string): string {
  return text
    .normalize("NFKD")
    .toLowerCase()
    .replace(/[\p{M}\p{DI}]/gu, "")
    .replace(/\P{ASCII}/gu, (letter) => PLAIN[letter] ?? letter);
}

/** People also write some letters as two. So this gives `muller` and `mueller` for `Müller`. */
export function spellingsOf(text: string): string[] {
  const lower = text.normalize("NFKD").toLowerCase();
  const withE = lower.replace(/([aou])\u0308/g, "$1e");
  const long = withE.replaceAll("a\u030a", "aa").replaceAll("ø", "oe").replaceAll("đ", "dj");
  return (long === lower ? [lower] : [lower, long]).map(folded);
}
