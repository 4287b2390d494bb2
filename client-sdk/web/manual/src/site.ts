/** The whole manual as a site. It works from a folder on the disk, and from any web server. */
import type { ApiReference } from "./api/reference.ts";
import { renderBlock } from "./blocks.ts";
import { readOwn } from "./disk.ts";
import { layOut, type Part } from "./layout.ts";
import { type Files, type Page, renderFrom, type Sources } from "./pages.ts";
import { type Entry, indexScript } from "./search/index.ts";

/** Its headings and links are the contents of the site. */
const CONTENTS = "docs/README.md";

/** The site adds the links to the API references at the end of this page. */
const SDK = "docs/reference/sdk.md";

const SEARCH = {
  title: "Search",
  html: `<h1>Search</h1>
<p id="summary" role="status"><noscript>The search needs JavaScript.</noscript></p>
<ol id="results"></ol>
<script src="search-index.js"></script>
<script src="search.js"></script>`,
  sections: [],
};

export function renderSite(read: Sources["read"], references: readonly ApiReference[], version: string): Files {
  const generated = new Map<string, string>(
    references.flatMap(({ pages }) => [...pages].map(([name, text]) => [`docs/reference/${name}`, text] as const)),
  );
  generated.set(SDK, [String(read(SDK)), ...references.map(({ contents }) => contents)].join("\n"));
  const diagrams: Files = new Map();
  const { pages, images } = renderFrom(CONTENTS, {
    read: (path) => (generated.has(path) ? Buffer.from(generated.get(path) as string) : read(path)),
    addressOf,
    hasHtml: (path) => generated.has(path),
    block: (code, language, address) => renderBlock(code, language, address, diagrams),
  });
  const site = { name: `Custodian ${version}`, parts: partsOf(pages), hasSearch: true };
  const entries = pages.filter(({ path }) => path.endsWith(".md") && path !== CONTENTS).flatMap((page) => entriesOf(page, site.parts));
  return new Map([
    ...pages.map((page) => [page.address, layOut(site, page.address, partOf(page.address, site.parts), page)] as const),
    ...images,
    ...diagrams,
    ["search.html", layOut(site, "search.html", "", SEARCH)],
    ["search-index.js", indexScript(entries)],
    ["search.js", readOwn("dist/search.js")],
    ["licenses.txt", readOwn("dist/licenses.txt")],
    ["manual.css", readOwn("src/manual.css")],
    ["icon.svg", readOwn("../app/public/icon.svg")],
  ]);
}

function addressOf(path: string): string {
  // A web server may hide a name that begins with a dot.
  const inSite = path.startsWith("docs/") ? path.slice("docs/".length) : `project/${path.replace(/(?<=^|\/)\./g, "")}`;
  return path.endsWith(".png") ? inSite : `${inSite.replace(/README\.md$/, "index").replace(/\.md$/, "")}.html`;
}

/** Each heading of the first page is a part. It has the pages with which the lines of its list begin. */
function partsOf(pages: readonly Page[]): Part[] {
  const { html, sections } = pages[0] as Page;
  const lists = html.split("<h2").slice(1);
  return sections
    .filter(({ level }) => level === 2)
    .map(({ heading }, at) => ({
      name: heading,
      pages: [...(lists[at] ?? "").matchAll(/<li><a href="([^"]+)"/g)].flatMap(([, link]) =>
        pages.filter(({ address }) => address === link),
      ),
    }));
}

/** A page that the contents do not list belongs to the part of the page that leads to it. */
function partOf(address: string, parts: readonly Part[]): string {
  const listed = address.replace(/^threats\/.*/, "threats/index.html").replace(/^reference\/.*\/.*/, addressOf(SDK));
  return parts.find(({ pages }) => pages.some((page) => page.address === listed))?.name ?? "";
}

function entriesOf({ address, title, sections }: Page, parts: readonly Part[]): Entry[] {
  const part = partOf(address, parts);
  return sections
    .filter(({ text }) => text !== "")
    .map(({ heading, level, anchor, text }) => ({ address: level === 1 ? address : `${address}#${anchor}`, part, title, heading, text }));
}
