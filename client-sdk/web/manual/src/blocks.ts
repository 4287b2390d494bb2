/** Draws the diagrams, and colours the code. Both happen at the build, so a page needs no script. */
import { createHash } from "node:crypto";
import { renderMermaidSVG } from "beautiful-mermaid";
import highlighter from "highlight.js";
import { escapeHtml } from "./markdown.ts";
import { type Files, linkFrom } from "./pages.ts";

const COLOURS = { bg: "#ffffff", fg: "#1a1e26", muted: "#3d4450", line: "#737c8c", accent: "#2f5fd0", border: "#868e9c" };

/** @param diagrams Gets the file of a diagram. */
export function renderBlock(code: string, language: string, address: string, diagrams: Files): string | undefined {
  if (language === "mermaid") {
    const file = `diagrams/${createHash("sha256").update(code).digest("hex").slice(0, 16)}.svg`;
    // The library would fetch a font.
    diagrams.set(file, renderMermaidSVG(code, { ...COLOURS, font: "Arial", padding: 16 }).replace(/@import url\(.*\);/g, ""));
    const link = linkFrom(address, file);
    return `<a class="diagram" href="${link}"><img src="${link}" alt="${escapeHtml(`A diagram: ${code}`)}"></a>\n`;
  }
  if (highlighter.getLanguage(language)) {
    return `<pre tabindex="0"><code>${highlighter.highlight(code, { language }).value}</code></pre>\n`;
  }
  return undefined;
}
