/** The app's languages, by their tag of two letters. A browser fetches only the catalogue that it shows. */
export const LANGUAGES = {
  en: { name: "English", load: () => import("./en.js") },
  de: { name: "Deutsch", load: () => import("./de.js") },
};

export type Language = keyof typeof LANGUAGES;

/** For the few things that cannot be in a catalogue, such as names that the app recognises in all languages at once. */
export type ByLanguage<T> = Readonly<{ en: T } & Partial<Record<Language, T>>>;

/** A language without an entry gets the English one. */
export function inLanguage<T>(entries: ByLanguage<T>, language: Language): T {
  return entries[language] ?? entries.en;
}
