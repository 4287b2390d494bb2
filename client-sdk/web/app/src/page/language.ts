/** The language that the page shows, and its texts. */
import { useSyncExternalStore } from "react";
import { BUILT_IN } from "../texts/built-in.js";
import type { Texts } from "../texts/en.js";
import { type Language, LANGUAGES } from "../texts/languages.js";
import { Store } from "./store.js";

const shown = new Store<{ readonly language: Language; readonly texts?: Texts }>({ language: "en" });
let wanted: Language;
let onChoiceFailed: (thrown: unknown) => void;

/**
 * Loads the language that the person chose, or else the browser's first one that the app has.
 * @param onFailure Hears of a later choice whose catalogue cannot be loaded.
 */
export async function startLanguage(onFailure: (thrown: unknown) => void): Promise<void> {
  onChoiceFailed = onFailure;
  const wishes = [localStorage.getItem("language") ?? "", ...navigator.languages.map((tag) => tag.slice(0, 2))];
  await show(wishes.find((wish): wish is Language => Object.hasOwn(LANGUAGES, wish)) ?? "en");
}

/** The page keeps its present language until the new catalogue is there. */
export function chooseLanguage(chosen: Language): void {
  localStorage.setItem("language", chosen);
  show(chosen).catch(onChoiceFailed);
}

async function show(language: Language): Promise<void> {
  wanted = language;
  const { texts } = await LANGUAGES[language].load();
  if (wanted === language) {
    document.documentElement.lang = language;
    shown.set({ language, texts });
  }
}

export function useLanguage(): Language {
  return useSyncExternalStore(shown.subscribe, shown.get).language;
}

/** The language with the browser's region, if it has one for it. So a British user gets British dates. */
export function useLocale(): string {
  const language = useLanguage();
  return navigator.languages.find((tag) => /^[a-z]{2}-[A-Z]{2}$/.test(tag) && tag.startsWith(language)) ?? language;
}

/** A component takes its section, as in `useTexts().unlock`. */
export function useTexts(): Texts {
  const { texts } = useSyncExternalStore(shown.subscribe, shown.get);
  if (!texts) {
    throw new TypeError("no catalogue is loaded");
  }
  return texts;
}

/** For the components that must also work if no catalogue could be loaded. Then they are English. */
export function useBuiltInTexts(): typeof BUILT_IN {
  return useSyncExternalStore(shown.subscribe, shown.get).texts ?? BUILT_IN;
}
