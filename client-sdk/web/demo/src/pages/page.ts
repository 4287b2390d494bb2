/** The frame of the demo's own pages. They have no script, and load nothing. */
import { createHash } from "node:crypto";
import type { ServerResponse } from "node:http";
import style from "./page.css?raw";
import type { Words } from "./words.js";

/** Text that is markup already. */
export class Markup {
  constructor(readonly text: string) {}
}

type Part = string | number | Markup | readonly Markup[];

/** Escapes each value, unless it is markup. */
export function html(texts: TemplateStringsArray, ...parts: Part[]): Markup {
  return new Markup(String.raw({ raw: texts }, ...parts.map(render)));
}

function render(part: Part): string {
  if (typeof part !== "object") {
    return String(part).replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);
  }
  return part instanceof Markup ? part.text : part.map(render).join("");
}

const STYLE = new Markup(`<style>${style}</style>`);
const STYLE_HASH = createHash("sha256").update(style).digest("base64");

export const PAGE_HEADERS = {
  "Content-Type": "text/html; charset=utf-8",
  "Content-Security-Policy": `default-src 'none'; style-src 'sha256-${STYLE_HASH}'; img-src data:; base-uri 'none'; frame-ancestors 'none'`,
  "Cache-Control": "no-store",
  "X-Content-Type-Options": "nosniff",
};

export function page(words: Words, title: string, width: "narrow" | "wide", body: Markup): Markup {
  return html`<!doctype html>
    <html lang="${words.language}">
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>${title} · ${words.demo}</title>
        <link rel="icon" href="data:," />
        ${STYLE}
      </head>
      <body class="${width}">
        <header><strong>${words.demo}</strong><span class="mark">${words.trial}</span></header>
        <main>
          <h1>${title}</h1>
          ${body}
        </main>
        <footer>${words.forgets}</footer>
      </body>
    </html>`;
}

export function sendPage(response: ServerResponse, status: number, { text }: Markup): void {
  response.writeHead(status, PAGE_HEADERS).end(text);
}
