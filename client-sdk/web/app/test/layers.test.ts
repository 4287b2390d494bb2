/** The app's folders have an order, as those of the C# projects have. An import of a type counts, and so does a dynamic import. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { expect, test } from "vitest";
import { loadCatalogue } from "../src/texts/catalogues.js";

/** For each folder, all that is directly in it. Each uses only those before it. */
const ORDERS: Record<string, string> = {
  "": "settings extension bridge engine texts page ui parts screens main.tsx",
  "engine/":
    "account entrance things sharing activity sheets protection passkeys new-key sheet-holder features.ts engine.ts engine.worker.ts",
  "parts/": "things sharing secret key-file levels logins passkeys email sheets safety tasks",
  "screens/":
    "rescue entrance key-only things shared contacts request activity new-key protection sheet-holder frame " +
    "allow-sites.tsx not-saved.tsx unfit-browser.tsx broken.tsx later.ts app.tsx",
};

/** These put the screens together. */
const HOSTS = ["frame", "later.ts", "app.tsx"];

/** Whole screens that another screen leads to. Anything else that two screens need belongs in parts/. */
const DOORS = ["screens/rescue/later.ts", "screens/new-key/stolen.tsx", "screens/new-key/move.tsx"];

/** The inner half of the catalogue loads with these. */
const WITH_INSIDE_TEXTS = ["screens/frame/inside.tsx", "screens/frame/with-sheet.tsx"];

const SOURCE = fileURLToPath(new URL("../src/", import.meta.url));
const FILES = readdirSync(SOURCE, { recursive: true, encoding: "utf8" }).filter((file) => /\.tsx?$/.test(file));
const IMPORTS = FILES.flatMap(importsOf);

test.each(Object.entries(ORDERS))("Order_OfSrc/%s_NamesAllThatIsThere", (folder, order) => {
  expect(order.split(" ").sort()).toEqual(readdirSync(SOURCE + folder).sort());
});

test.each(Object.entries(ORDERS))("Imports_InSrc/%s_NeverRunUpwards", (folder, order) => {
  const rank = (file: string) => order.split(" ").indexOf(childOf(folder, file));
  expect(importsWithin(folder).filter(({ from, to }) => rank(to) > rank(from))).toEqual([]);
});

test("Imports_BetweenFiles_FormNoCircle", () => {
  const cleared = new Set<string>();
  function follow(file: string, way: string[]): void {
    expect(way, `a circle: ${[...way.slice(way.indexOf(file)), file].join(" > ")}`).not.toContain(file);
    if (!cleared.has(file)) {
      IMPORTS.filter(({ from }) => from === file).forEach(({ to }) => follow(to, [...way, file]));
      cleared.add(file);
    }
  }
  FILES.forEach((file) => follow(file, []));
});

test("Screens_OfDifferentFolders_TakeNoPartsFromOneAnother", () => {
  const screenOf = (file: string) => childOf("screens/", file);
  const across = importsWithin("screens/").filter(({ from, to }) => screenOf(from) !== screenOf(to) && !HOSTS.includes(screenOf(from)));
  expect(new Set(across.map(({ to }) => to))).toEqual(new Set(DOORS));
});

test("Page_FromTheEngine_ImportsOnlyTypes", () => {
  const fromOutside = IMPORTS.filter(({ from, to }) => to.startsWith("engine/") && !from.startsWith("engine/"));
  expect(fromOutside.length).toBeGreaterThan(0);
  expect(fromOutside.filter(({ isType }) => !isType)).toEqual([]);
});

test("Screens_BeforeTheVaultIsOpen_NeedNoTextThatLoadsWithIt", async () => {
  const outerHalf = await loadCatalogue("en", false);
  const outside = new Set(["main.tsx"]);
  for (const file of outside) {
    IMPORTS.filter(({ from, to }) => from === file && FILES.includes(to) && !WITH_INSIDE_TEXTS.includes(to)).forEach(({ to }) =>
      outside.add(to),
    );
  }
  const sections = [...outside].flatMap((file) =>
    [...readFileSync(SOURCE + file, "utf8").matchAll(/useTexts\(\)(?!:)\.?(\w*)/g)].map(([, name]) => ({ file, name: name! })),
  );
  expect(sections.map(({ name }) => name)).toContain("unlock");
  // A call that names no section could take any.
  expect(sections.filter(({ name }) => !(name in outerHalf))).toEqual([]);
});

test("Catalogues_OfBothLanguages_HaveTheSameSections", async () => {
  const [english, german] = await Promise.all([loadCatalogue("en", true), loadCatalogue("de", true)]);
  expect(Object.keys(english)).toContain("sheetCode");
  expect(Object.keys(german).sort()).toEqual(Object.keys(english).sort());
});

function importsOf(from: string): { from: string; to: string; isType: boolean }[] {
  const text = readFileSync(SOURCE + from, "utf8");
  return ts
    .preProcessFile(text)
    .importedFiles.filter(({ fileName }) => fileName.startsWith("."))
    .map(({ fileName, pos }) => {
      const path = posix.join(posix.dirname(from), fileName);
      const to = [".ts", ".tsx"].map((ending) => path.replace(/\.js$/, ending)).find((file) => existsSync(SOURCE + file)) ?? path;
      return { from, to, isType: /\bimport type [^;]*$/.test(text.slice(0, pos)) };
    });
}

function importsWithin(folder: string) {
  return IMPORTS.filter(({ from, to }) => from.startsWith(folder) && to.startsWith(folder));
}

/** `things` for `engine/` and `engine/things/names.ts`. */
function childOf(folder: string, file: string): string {
  return file.slice(folder.length).split("/")[0]!;
}
