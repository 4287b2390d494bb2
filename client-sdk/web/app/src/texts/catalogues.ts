import type { Inside, Outside } from "./en.js";
import type { Language } from "./languages.js";

// The query makes each half of a catalogue a module of its own. So the bundler gives each half a file.
const OUTSIDE = import.meta.glob<Outside>("./??.tsx", { import: "outside", query: "?outside" });
const INSIDE = import.meta.glob<Inside>("./??.tsx", { import: "inside", query: "?inside" });

// Each export of these is a further section of the inner half. If a catalogue imported them, they would load with its outer half.
const FURTHER = import.meta.glob<object>("./*/inside-??.ts");

/** Fetches the texts of one language. */
export async function loadCatalogue(language: Language, withInside: boolean): Promise<Outside & Partial<Inside>> {
  const file = `./${language}.tsx`;
  const further = Object.entries(FURTHER).flatMap(([name, load]) => (name.endsWith(`-${language}.ts`) ? load : []));
  const inner = withInside ? [INSIDE[file], ...further] : [];
  const [outside, ...inside] = await Promise.all([OUTSIDE[file]?.(), ...inner.map(async (load) => load?.())]);
  if (!outside) {
    throw new TypeError(`the catalogue ${file} is missing`);
  }
  return inside.reduce<Outside>((all, sections) => ({ ...all, ...sections }), outside);
}
