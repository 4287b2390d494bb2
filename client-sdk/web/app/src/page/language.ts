/** The language that the page shows, and its texts. */
import { useSyncExternalStore } from "react";
import { BUILT_IN } from "../texts/built-in.js";
import { loadCatalogue, type Outside, type Texts } from "../texts/catalogues.js";
import { type Language, LANGUAGES } from "../texts/languages.js";
import { Store } from "./store.js";

const shown = new Store<{ readonly language: Language; readonly texts?: Outside }>({ language: "en" });
let wanted: Language;
let needsInside = false;
let loading: Promise<unknown> = Promise.resolve();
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

/** Adds the texts of the open vault. From now on, a change of the language loads them too. */
export function loadInsideTexts(): Promise<void> {
  needsInside = true;
  return show(wanted);
}

/** One load waits for the other, so the last choice stays. */
function show(language: Language): Promise<void> {
  wanted = language;
  const done = loading.then(async () => {
    const texts = await loadCatalogue(language, needsInside);
    document.documentElement.lang = language;
    shown.set({ language, texts });
  });
  loading = done.catch(() => undefined);
  return done;
}

export function useLanguage(): Language {
  return useSyncExternalStore(shown.subscribe, shown.get).language;
}

/** The language with the browser's region, if it has one for it. So a British user gets British dates. */
export function useLocale(): string {
  const language = useLanguage();
  return navigator.languages.find((tag) => /^[a-z]{2}-[A-Z]{2}$/.test(tag) && tag.startsWith(language)) ?? language;
}

/** A component takes its section, as in `useTexts().unlock`. A test checks that only the open vault takes one of the inner half. */
export function useTexts(): Texts {
  const { texts } = useSyncExternalStore(shown.subscribe, shown.get);
  if (!texts) {
    throw new TypeError("no catalogue is loaded");
  }
  return texts as Texts;
}

/** For the components that must also work if no catalogue could be loaded. Then they are English. */
export function useBuiltInTexts(): typeof BUILT_IN {
  return useSyncExternalStore(shown.subscribe, shown.get).texts ?? BUILT_IN;
}
