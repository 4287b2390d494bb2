import type * as englishInside from "./en-inside.js";
import type * as englishOutside from "./en-outside.js";
import type { Language } from "./languages.js";

export type Outside = typeof englishOutside;
export type Inside = typeof englishInside;
export type Texts = Outside & Inside;

/** The bundler gives each half a file of its own. By this type, the compiler checks that each language has all sections. */
const CATALOGUES: Record<Language, { outside: () => Promise<Outside>; inside: () => Promise<Inside> }> = {
  en: { outside: () => import("./en-outside.js"), inside: () => import("./en-inside.js") },
  de: { outside: () => import("./de-outside.js"), inside: () => import("./de-inside.js") },
};

/** Fetches the texts of one language. */
export async function loadCatalogue(language: Language, withInside: boolean): Promise<Outside & Partial<Inside>> {
  const halves = CATALOGUES[language];
  const [outside, inside] = await Promise.all([halves.outside(), withInside ? halves.inside() : undefined]);
  return { ...outside, ...inside };
}
