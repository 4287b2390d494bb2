import { inLanguage, type Language } from "../../texts/languages.js";

const LISTS = { en: () => import("../../texts/words/en.txt?raw"), de: () => import("../../texts/words/de.txt?raw") };

/** Five words out of more than 7,700, which is 64 bits. A future quantum computer could let a thief of the login guess offline. */
export async function suggestSecret(language: Language): Promise<string> {
  const words = (await inLanguage(LISTS, language)()).default.replace(/^#.*/, "").trim().split(/\s+/);
  // The remainder favours some words by less than two in a million.
  return Array.from(crypto.getRandomValues(new Uint32Array(5)), (random) => words[random % words.length]).join(" ");
}
