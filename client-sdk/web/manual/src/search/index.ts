/** What the search knows, and how it ranks. The build makes the index, and the search page asks it. */
import MiniSearch, { type AsPlainObject, type Options } from "minisearch";
import { stemmer } from "stemmer";

/** One section of a page. */
export interface Entry {
  readonly address: string;
  /** The name of the page's part in the contents. */
  readonly part: string;
  readonly title: string;
  readonly heading: string;
  readonly text: string;
}

export interface Index {
  readonly entries: readonly Entry[];
  readonly terms: AsPlainObject;
}

export interface Found extends Entry {
  /** The stems that matched. */
  readonly stems: readonly string[];
}

/** People type questions. These words would decide nothing. */
const COMMON = new Set(
  "a an and are be can do does for from how i if in is it me my of on or somebody someone the to what when where with".split(" "),
);

/** Forms that the stemmer does not join. */
const SAME = new Map(
  Object.entries({
    forgot: "forget",
    forgotten: "forget",
    lost: "lose",
    stole: "stolen",
    theft: "stolen",
    died: "die",
    death: "die",
    dead: "die",
    email: "mail",
    emails: "mail",
  }),
);

/** Most readers want a guide first. They find the other pages by their exact words. */
const DETAILED = /^(spec|threats|project)\/|^reference\/(?!settings|metrics)|^(architecture|database|releasing|tests|web-code)\./;

const OPTIONS: Options = { fields: ["title", "heading", "text"], tokenize: wordsOf, processTerm: stemsOf };

/** A script that sets the global `manualIndex`. A page on the disk may load a script, but may not fetch JSON. */
export function indexScript(entries: readonly Entry[]): string {
  const search = new MiniSearch(OPTIONS);
  // The first section's heading is the title, which must not count twice.
  search.addAll(entries.map((entry, id) => ({ ...entry, id, title: entry.title === entry.heading ? "" : entry.title })));
  const index: Index = { entries, terms: search.toJSON() };
  return `var manualIndex = JSON.parse(${JSON.stringify(JSON.stringify(index))});\n`;
}

/** Gives a function that finds the best sections for a query. It prefers the part from which the reader came. */
export function openIndex({ entries, terms }: Index): (query: string, from: string) => Found[] {
  const search = MiniSearch.loadJS(terms, OPTIONS);
  const entryOf = (id: unknown): Entry => entries[id as number] as Entry;
  return (query, from) =>
    search
      .search(query, {
        boost: { heading: 3, title: 1.5 },
        // The reader may still be typing the last word.
        prefix: (_stem, at, stems) => at === stems.length - 1,
        fuzzy: (stem) => stem.length > 5 && 1,
        weights: { prefix: 0.3, fuzzy: 0.2 },
        boostDocument: (id) => (entryOf(id).part === from ? 2 : 1) * (DETAILED.test(entryOf(id).address) ? 0.4 : 1),
      })
      .map(({ id, terms: stems }) => ({ ...entryOf(id), stems }));
}

/** A name such as `UnlockWithKeyAsync` or `hsm:sessions` counts as a whole, and as each of its words. */
export function stemsOf(word: string): string[] {
  const parts = word.split(/[_:]|(?<=\p{Ll})(?=\p{Lu})/u);
  const words = [...new Set([word, ...parts].map((part) => part.toLowerCase()))];
  return words.filter((part) => part !== "" && !COMMON.has(part)).map((part) => stemmer(SAME.get(part) ?? part));
}

function wordsOf(text: string): string[] {
  return text.match(/[\p{L}\p{N}_]+(:[\p{L}_]+)*/gu) ?? [];
}
