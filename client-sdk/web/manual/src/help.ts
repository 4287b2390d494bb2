/** The help that the web app carries. It shares the app's origin, so it has no script. It has no other page of the manual either. */
import { posix } from "node:path";
import { readOwn } from "./disk.ts";
import { layOut } from "./layout.ts";
import { type Files, renderFrom, type Sources } from "./pages.ts";

export function renderHelp(read: Sources["read"]): Files {
  const { pages, images } = renderFrom("docs/help/README.md", {
    read: (path) => (/^docs\/(help|images)\//.test(path) ? read(path) : undefined),
    addressOf: (path) => posix.basename(path).replace("README", "index").replace(/\.md$/, ".html"),
  });
  const site = { name: "Help", parts: [{ name: "All pages", pages }], hasSearch: false, app: "../index.html" };
  return new Map([
    ...pages.map((page) => [page.address, layOut(site, page.address, "All pages", page)] as const),
    ...images,
    ["manual.css", readOwn("src/manual.css")],
    ["icon.svg", readOwn("../app/public/icon.svg")],
  ]);
}
