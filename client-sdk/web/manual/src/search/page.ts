/** The script of the search page. It shows results while the reader types. */
import { type Found, type Index, openIndex, stemsOf } from "./index.ts";

declare const manualIndex: Index;

const MOST_RESULTS = 30;
const WORDS_IN_AN_EXCERPT = 36;

function element(tag: string, ...children: (Node | string)[]): HTMLElement {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

/** The passage with the most different matches, which are marked. */
function excerptOf({ text, stems }: Found): HTMLElement {
  const words = text.split(" ");
  const matches = words.map((word) => (word.match(/\w+/g) ?? []).flatMap(stemsOf).find((stem) => stems.includes(stem)));
  const counts = matches.map((match, at) => (match ? new Set(matches.slice(at, at + WORDS_IN_AN_EXCERPT).filter(Boolean)).size : 0));
  const start = Math.max(0, counts.indexOf(Math.max(...counts)) - 6);
  const end = start + WORDS_IN_AN_EXCERPT;
  const shown = words.slice(start, end).flatMap((word, at) => [matches[start + at] ? element("mark", word) : word, " "]);
  return element("p", start > 0 ? "… " : "", ...shown, end < words.length ? "…" : "");
}

function resultOf(found: Found): HTMLElement {
  const link = element("a", found.heading);
  link.setAttribute("href", found.address);
  const place = [found.part, found.title].filter((name) => name !== "" && name !== found.heading).join(" › ");
  return element("li", element("small", place), link, excerptOf(found));
}

function summaryOf(query: string, count: number): string {
  if (query.trim() === "") {
    return "Type a question, a message, or the name of a command, setting or class.";
  }
  return count === 0 ? "No page has these words. Try others, or open a page from the list." : `Results for “${query}”, the best first:`;
}

const find = openIndex(manualIndex);
const asked = new URLSearchParams(location.search);
const [field, from] = document.querySelectorAll("input") as unknown as [HTMLInputElement, HTMLInputElement];

function show(): void {
  const found = find(field.value, from.value);
  document.getElementById("summary")?.replaceChildren(summaryOf(field.value, found.length));
  document.getElementById("results")?.replaceChildren(...found.slice(0, MOST_RESULTS).map(resultOf));
}

field.value = asked.get("q") ?? "";
from.value = asked.get("from") ?? "";
field.addEventListener("input", () => {
  show();
  // "Back" from a result then shows the same results.
  history.replaceState(null, "", `?${new URLSearchParams({ q: field.value, from: from.value }).toString()}`);
});
show();
