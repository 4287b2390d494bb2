/** The HTML around an article: the header, the page's headings, and the contents. */
import { type Article, escapeHtml } from "./markdown.ts";
import { linkFrom } from "./pages.ts";

/** The pages for one kind of reader. */
export interface Part {
  readonly name: string;
  readonly pages: readonly { readonly title: string; readonly address: string }[];
}

export interface Site {
  readonly name: string;
  readonly parts: readonly Part[];
  readonly hasSearch: boolean;
  /** The address of the app that carries these pages. */
  readonly app?: string;
}

/** With fewer headings, a reader sees them all anyway. */
const FEWEST_FOR_A_LIST = 4;

/** A page loads nothing from another host. */
const POLICY = "default-src 'none'; style-src 'self'; img-src 'self'; script-src 'self'; base-uri 'none'";

/** @param part The name of the part that the page belongs to. */
export function layOut(site: Site, address: string, part: string, article: Article): string {
  const to = (target: string): string => escapeHtml(linkFrom(address, target));
  const search = `<form role="search" action="${to("search.html")}">
<input type="search" name="q" aria-label="Search the manual" placeholder="Search" autocomplete="off">
<input type="hidden" name="from" value="${escapeHtml(part)}">
</form>`;
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<title>${escapeHtml([...new Set([article.title, site.name])].join(" · "))}</title>
<link rel="icon" href="${to("icon.svg")}">
<link rel="stylesheet" href="${to("manual.css")}">
</head>
<body>
<header>
<a class="name" href="${to("index.html")}">${escapeHtml(site.name)}</a>
<a class="to-contents" href="#all-pages">All pages</a>
${site.app ? `<a href="${escapeHtml(site.app)}">Back to the app</a>` : ""}${site.hasSearch ? search : ""}
</header>
<main>
${withHeadings(article)}
</main>
<nav id="all-pages" aria-label="All pages">
${site.parts.map((listed) => contentsOf(listed, listed.name === part, address)).join("\n")}
</nav>
</body>
</html>
`;
}

/** Puts a list of the page's headings below its introduction. */
function withHeadings({ html, sections }: Article): string {
  const headings = sections.filter(({ level }) => level === 2);
  if (headings.length < FEWEST_FOR_A_LIST) {
    return html;
  }
  const links = headings.map(({ anchor, heading }) => `<li><a href="#${anchor}">${escapeHtml(heading)}</a></li>`);
  const first = html.indexOf("<h2");
  return `${html.slice(0, first)}<nav class="headings" aria-label="On this page"><ul>${links.join("")}</ul></nav>\n${html.slice(first)}`;
}

function contentsOf({ name, pages }: Part, isOpen: boolean, shown: string): string {
  const links = pages.map(({ title, address }) => {
    const current = address === shown ? ' aria-current="page"' : "";
    return `<li><a href="${escapeHtml(linkFrom(shown, address))}"${current}>${escapeHtml(title)}</a></li>`;
  });
  return `<details${isOpen ? " open" : ""}><summary>${escapeHtml(name)}</summary><ul>${links.join("")}</ul></details>`;
}
