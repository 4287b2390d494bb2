/** English and German. Each screen keeps its texts beside its code. */
import { useSyncExternalStore } from "react";
import { Store } from "./store.js";

export const LANGUAGES = { en: "English", de: "Deutsch" };

export type Language = keyof typeof LANGUAGES;

const language = new Store<Language>("en");

/** Takes the language that the person chose, or else the browser's first one that the app has. */
export function startLanguage(): void {
  const wishes = [localStorage.getItem("language"), ...navigator.languages.map((tag) => tag.slice(0, 2))];
  show(wishes.find((wish): wish is Language => wish === "en" || wish === "de") ?? "en");
}

export function chooseLanguage(chosen: Language): void {
  localStorage.setItem("language", chosen);
  show(chosen);
}

function show(shown: Language): void {
  document.documentElement.lang = shown;
  language.set(shown);
}

export function useLanguage(): Language {
  return useSyncExternalStore(language.subscribe, language.get);
}

/** The language with the browser's region, if it has one for it. So a British user gets British dates. */
export function useLocale(): string {
  const shown = useLanguage();
  return navigator.languages.find((tag) => /^[a-z]{2}-[A-Z]{2}$/.test(tag) && tag.startsWith(shown)) ?? shown;
}

/** Makes the hook that gives a screen its texts. The compiler checks that German has all of them. */
export function texts<T>(both: { en: T; de: NoInfer<T> }): () => T {
  return function useTexts() {
    return both[useLanguage()];
  };
}
