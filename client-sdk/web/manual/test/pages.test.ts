import { expect, test } from "vitest";
import { readRepository } from "../src/disk.js";
import { renderHelp } from "../src/help.js";
import { renderFrom } from "../src/pages.js";

const reader = (files: Record<string, string>) => (path: string) =>
  path in files ? Buffer.from(files[path]!) : Object.keys(files).some((file) => file.startsWith(`${path}/`)) ? "folder" : undefined;

const render = (files: Record<string, string>) =>
  renderFrom("a/first.md", { read: reader(files), addressOf: (path) => path.replace(".md", ".html") }).pages;

test("Render_PagesThatLinkToEachOther_HaveRelativeLinksAndGitHubsAnchors", () => {
  const [first, second] = render({
    "a/first.md": "# First\n\n[There](../b/second.md#if-custody-stolen-doesnt-end), [away](https://example.org/x.md), [a folder](../b).",
    "b/second.md": "# Second\n\n## If `custody stolen` doesn't end\n\n[Back](../a/first.md)",
  });

  expect(first!.html).toContain(
    '<a href="../b/second.html#if-custody-stolen-doesnt-end">There</a>, <a href="https://example.org/x.md">away</a>, a folder.',
  );
  expect(second!.sections[1]).toEqual({
    heading: "If custody stolen doesn't end",
    anchor: "if-custody-stolen-doesnt-end",
    level: 2,
    text: "Back",
  });
});

test("Render_LinksToAMissingPageAndHeading_NamesBoth", () => {
  expect(() => render({ "a/first.md": "# First\n\n[One](gone.md), [two](#nowhere), [three](#first)" })).toThrow(
    /:\na\/first.md links to a\/gone.md\na\/first.md links to a\/first.md#nowhere$/,
  );
});

test("Render_MarkupInAPageAndInALinkedFile_StaysText", () => {
  const pages = render({ "a/first.md": "# <b>\n\n<script>1</script> [A file](x.yml)", "a/x.yml": "```\n<script>2</script>" });

  expect(pages.map(({ title }) => title)).toEqual(["<b>", "a/x.yml"]);
  expect(pages[0]!.html).toContain("&lt;script&gt;1");
  expect(pages[1]!.html).toContain("```\n&lt;script&gt;2");
});

test("Help_OfTheApp_HasEveryPageWithoutAScriptOrACommand", () => {
  const pages = [...renderHelp(readRepository)].filter(([address]) => address.endsWith(".html"));

  expect(pages.map(([address]) => address)).toEqual(expect.arrayContaining(["index.html", "get-back-in.html", "rare-cases.html"]));
  expect(pages.filter(([, html]) => /<script|<form|<pre|custody /.test(String(html))).map(([address]) => address)).toEqual([]);
});

test("Help_ThatLinksToAnotherPartOfTheManual_IsRefused", () => {
  const files = { "docs/help/README.md": "# Help\n\n[More](../concepts.md)", "docs/concepts.md": "# Concepts" };

  expect(() => renderHelp(reader(files))).toThrow("docs/help/README.md links to docs/concepts.md");
});
