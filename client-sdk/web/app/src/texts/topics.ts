/** The further sections of a catalogue's inner half. This file loads late, so a new topic adds nothing to the first screen. */
import type { Language } from "./languages.js";

const TOPICS = import.meta.glob<object>("./*/inside-??.ts");

/** Each export of the modules is one section. */
export async function loadTopics(language: Language): Promise<object[]> {
  return Promise.all(Object.entries(TOPICS).flatMap(([name, load]) => (name.endsWith(`-${language}.ts`) ? load() : [])));
}
