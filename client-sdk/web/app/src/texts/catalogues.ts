import type { Inside, Outside } from "./en.js";
import type { Language } from "./languages.js";

// The query makes each half of a catalogue a module of its own. So the bundler gives each half a file.
const OUTSIDE = import.meta.glob<Outside>("./??.tsx", { import: "outside", query: "?outside" });
const INSIDE = import.meta.glob<Inside>("./??.tsx", { import: "inside", query: "?inside" });

/** Fetches the texts of one language. */
export async function loadCatalogue(language: Language, withInside: boolean): Promise<Outside & Partial<Inside>> {
  const file = `./${language}.tsx`;
  const [outside, inside, topics = []] = await Promise.all([
    OUTSIDE[file]?.(),
    withInside ? INSIDE[file]?.() : undefined,
    withInside ? import("./topics.js").then(({ loadTopics }) => loadTopics(language)) : undefined,
  ]);
  if (!outside) {
    throw new TypeError(`the catalogue ${file} is missing`);
  }
  return topics.reduce<Outside>((all, sections) => ({ ...all, ...sections }), { ...outside, ...inside });
}
