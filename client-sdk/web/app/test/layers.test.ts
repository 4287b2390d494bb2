/** The app's folders have an order, as those of the C# projects have. An import of a type counts, and so does a dynamic import. */
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { circlesIn, importsIn, sourcesIn } from "../../sdk/test/harness/imports.js";
import { loadCatalogue } from "../src/texts/catalogues.js";

/** For each folder, all that is directly in it. Each uses only those before it. */
const ORDERS: Record<string, string> = {
  "": "settings extension bridge engine texts page ui parts screens main.tsx",
  "engine/":
    "account entrance items sharing activity sheets protection passkeys new-key sheet-holder features.ts engine.ts engine.worker.ts",
  "parts/": "items sharing secret key-file levels logins passkeys email sheets safety tasks",
  "screens/":
    "rescue entrance key-only items shared contacts request activity new-key protection sheet-holder frame " +
    "allow-sites.tsx not-loaded.tsx not-saved.tsx unfit-browser.tsx app-stopped.tsx lazy.ts app.tsx",
};

/** These put the screens together. */
const HOSTS = ["frame", "lazy.ts", "app.tsx"];

/** Whole screens that another screen leads to. Anything else that two screens need belongs in parts/. */
const DOORS = ["screens/rescue/lazy.ts", "screens/new-key/stolen.tsx", "screens/new-key/move.tsx"];

/** The inner half of the catalogue loads with these. */
const WITH_INSIDE_TEXTS = ["screens/frame/vault-screens.tsx", "screens/frame/with-sheet.tsx"];

const SOURCE = fileURLToPath(new URL("../src/", import.meta.url));
const FILES = sourcesIn(SOURCE);
const IMPORTS = importsIn(SOURCE);

test.each(Object.entries(ORDERS))("Order_OfSrc/%s_NamesAllThatIsThere", (folder, order) => {
  expect(order.split(" ").sort()).toEqual(readdirSync(SOURCE + folder).sort());
});

test.each(Object.entries(ORDERS))("Imports_InSrc/%s_NeverRunUpwards", (folder, order) => {
  const rank = (file: string) => order.split(" ").indexOf(childOf(folder, file));
  expect(importsWithin(folder).filter(({ from, to }) => rank(to) > rank(from))).toEqual([]);
});

test("Imports_BetweenFiles_FormNoCircle", () => {
  expect(circlesIn(IMPORTS)).toEqual([]);
});

test("Screens_OfDifferentFolders_TakeNoPartsFromOneAnother", () => {
  const screenOf = (file: string) => childOf("screens/", file);
  const across = importsWithin("screens/").filter(({ from, to }) => screenOf(from) !== screenOf(to) && !HOSTS.includes(screenOf(from)));
  expect(new Set(across.map(({ to }) => to))).toEqual(new Set(DOORS));
});

test("Page_FromTheEngine_ImportsOnlyTypesAndTheWorkersAddress", () => {
  const fromOutside = IMPORTS.filter(({ from, to }) => to.startsWith("engine/") && !from.startsWith("engine/"));
  expect(fromOutside.length).toBeGreaterThan(0);
  expect(fromOutside.filter(({ isType, to }) => !isType && !to.endsWith("?worker&url"))).toEqual([]);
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

function importsWithin(folder: string) {
  return IMPORTS.filter(({ from, to }) => from.startsWith(folder) && to.startsWith(folder));
}

/** `items` for `engine/` and `engine/items/names.ts`. */
function childOf(folder: string, file: string): string {
  return file.slice(folder.length).split("/")[0]!;
}
