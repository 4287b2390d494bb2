/** Follows the links from a first page, and renders all that they lead to. */
import { posix } from "node:path";
import { type Article, renderArticle } from "./markdown.ts";

/** The files of a site, by their addresses in it. */
export type Files = Map<string, string | Buffer>;

export interface Sources {
  /**
   * Gives a file by its path in the repository, or `folder`. A site has no page for a folder.
   * Gives nothing if the path does not exist, or if the site must not lead there.
   */
  readonly read: (path: string) => Buffer | "folder" | undefined;
  readonly addressOf: (path: string) => string;
  readonly hasHtml?: (path: string) => boolean;
  readonly block?: (code: string, language: string, address: string) => string | undefined;
}

export interface Page extends Article {
  /** In the repository. */
  readonly path: string;
  /** In the site. */
  readonly address: string;
  /** Each link's path, with its anchor if it has one. */
  readonly links: readonly (readonly [path: string, anchor: string | undefined])[];
}

/** @throws If a link leads to no file, or to no heading. The message names all such links. */
export function renderFrom(first: string, sources: Sources): { pages: Page[]; images: Files } {
  const pages = new Map<string, Page>();
  const images: Files = new Map();
  // The loop also takes the paths that it adds.
  const paths = new Set([first]);
  for (const path of paths) {
    const content = sources.read(path);
    if (content === undefined || content === "folder") {
      continue;
    }
    if (path.endsWith(".png")) {
      images.set(sources.addressOf(path), content);
      continue;
    }
    const page = renderPage(path, content.toString(), sources);
    pages.set(path, page);
    page.links.forEach(([target]) => paths.add(target));
  }
  const broken = [...pages.values()].flatMap(({ path, links }) =>
    links
      .filter(([target, anchor]) => sources.read(target) === undefined || (anchor && !hasAnchor(pages.get(target), anchor)))
      .map(([target, anchor]) => `${path} links to ${target}${anchor ? `#${anchor}` : ""}`),
  );
  if (broken.length > 0) {
    throw new Error(`these links lead to no page or heading of the site:\n${broken.join("\n")}`);
  }
  return { pages: [...pages.values()], images };
}

/** The link from one address of a site to another. It is relative, so the site works in any folder. */
export function linkFrom(address: string, to: string): string {
  return posix.relative(posix.dirname(`/${address}`), `/${to}`);
}

function renderPage(path: string, content: string, { read, addressOf, hasHtml, block }: Sources): Page {
  const address = addressOf(path);
  const links: [string, string | undefined][] = [];
  const article = renderArticle(path.endsWith(".md") ? content : listing(path, content), {
    hasHtml: hasHtml?.(path) ?? false,
    block: (code, language) => block?.(code, language, address),
    addressFor(link) {
      const [file, anchor] = link.split("#");
      const target = file ? posix.join(posix.dirname(path), file) : path;
      links.push([target, anchor]);
      return read(target) === "folder" ? undefined : linkFrom(address, addressOf(target)) + (anchor ? `#${anchor}` : "");
    },
  });
  return { ...article, path, address, links };
}

/** The page for a file that is no Markdown, such as a manifest. */
function listing(path: string, content: string): string {
  const fence = "~".repeat(16);
  return `# \`${path}\`\n\n${fence}${posix.extname(path).slice(1)}\n${content}\n${fence}\n`;
}

function hasAnchor(page: Page | undefined, anchor: string): boolean {
  return page?.html.includes(` id="${anchor}"`) ?? false;
}
