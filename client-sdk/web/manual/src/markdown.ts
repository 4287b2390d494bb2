/** Turns one page of Markdown into HTML, with the anchors that GitHub gives to its headings. */
import Slugger from "github-slugger";
import markdownIt, { type Token } from "markdown-it";

/** A heading, and the text up to the next one. */
export interface Section {
  readonly heading: string;
  /** 1 for the page's title. */
  readonly level: number;
  readonly anchor: string;
  readonly text: string;
}

export interface Article {
  readonly title: string;
  readonly html: string;
  readonly sections: readonly Section[];
}

export interface Rendering {
  /** Gives the address for a relative link or an image. Without one, the link's words stay as text. */
  readonly addressFor: (target: string) => string | undefined;
  /** Gives the HTML of a fenced block. Without that, the block is plain text. */
  readonly block?: (code: string, language: string) => string | undefined;
  /** Doc comments come with HTML. In a written page, `<file>` is text. */
  readonly hasHtml?: boolean;
}

export const { escapeHtml } = markdownIt().utils;

export function renderArticle(markdown: string, { addressFor, block, hasHtml = false }: Rendering): Article {
  const parser = markdownIt({ html: hasHtml });
  // A keyboard can scroll only what takes the focus.
  parser.renderer.rules.table_open = () => '<div class="wide" tabindex="0"><table>\n';
  parser.renderer.rules.table_close = () => "</table></div>\n";
  parser.renderer.rules.fence = (tokens, at) => {
    const { content, info } = tokens[at] as Token;
    return block?.(content, info.trim()) ?? `<pre tabindex="0"><code>${escapeHtml(content)}</code></pre>\n`;
  };
  const tokens = parser.parse(markdown, {});
  for (const { children } of tokens) {
    readdress(children ?? [], addressFor);
  }
  const sections = anchorSections(tokens);
  return { title: sections[0]?.heading ?? "", html: parser.renderer.render(tokens, parser.options, {}), sections };
}

function readdress(inline: readonly Token[], addressFor: Rendering["addressFor"]): void {
  for (const [at, token] of inline.entries()) {
    const attribute = token.type === "image" ? "src" : "href";
    const target = String(token.attrGet(attribute) ?? "");
    if (target === "" || /^[a-z]+:/.test(target)) {
      continue;
    }
    const address = addressFor(decodeURI(target));
    if (address === undefined) {
      token.hidden = true;
      (inline.slice(at).find(({ type }) => type === "link_close") as Token).hidden = true;
    } else {
      token.attrSet(attribute, address);
    }
  }
}

function anchorSections(tokens: readonly Token[]): Section[] {
  const slugger = new Slugger();
  const starts = [...tokens.keys()].filter((at) => tokens[at]?.type === "heading_open");
  return starts.map((start, number) => {
    const [opening, words, ...body] = tokens.slice(start, starts[number + 1]) as [Token, Token, ...Token[]];
    const heading = textOf(words);
    const anchor = slugger.slug(heading);
    opening.attrSet("id", anchor);
    return { heading, anchor, level: Number(opening.tag.slice(1)), text: body.map(textOf).join(" ").replace(/\s+/g, " ").trim() };
  });
}

function textOf({ type, info, content, children }: Token): string {
  if (type === "softbreak") {
    return " ";
  }
  if (type === "html_inline" || info === "mermaid") {
    return "";
  }
  return type === "html_block" ? content.replace(/<[^>]*>/g, "") : (children?.map(textOf).join("") ?? content);
}
