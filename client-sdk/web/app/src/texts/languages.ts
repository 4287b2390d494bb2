/** The app's languages, by their tag of two letters. Each has a folder of that name here. */
export const LANGUAGES = {
  en: "English",
  de: "Deutsch",
};

export type Language = keyof typeof LANGUAGES;

/** For the few texts that cannot be in a catalogue, such as names that the app recognises in all languages at once. */
export type ByLanguage<T> = Readonly<{ en: T } & Partial<Record<Language, T>>>;

/** A language without an entry gets the English one. */
export function inLanguage<T>(entries: ByLanguage<T>, language: Language): T {
  return entries[language] ?? entries.en;
}
