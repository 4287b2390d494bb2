import { readdirSync } from "node:fs";
import { dirname } from "node:path";
import type { Plugin } from "vite";
import { LANGUAGES } from "../../../app/src/texts/languages.js";

/** Shows an edited catalogue at once. Vite would reload the page, because a catalogue is no component, and that locks the vault. */
export function hotTexts(): Plugin {
  return {
    name: "hot-texts",
    transform(code, id) {
      if (id.endsWith("/src/page/language.ts")) {
        return { code: `${code}\naddEventListener("catalogue-edited", () => chooseLanguage(document.documentElement.lang));`, map: null };
      }
      return id.endsWith("/src/texts/catalogues.ts") ? { code: [code, ...acceptAll(dirname(id))].join("\n"), map: null } : undefined;
    },
  };
}

function acceptAll(folder: string): string[] {
  const halves = Object.keys(LANGUAGES).flatMap((tag) =>
    ["outside", "inside"].map((half) => accept(`./${tag}.tsx?${half}`, `${half.toUpperCase()}["./${tag}.tsx"]`, `edited.${half}`)),
  );
  const further = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((file) => /\/inside-\w\w\.ts$/.test(file));
  return [...halves, ...further.map((file) => accept(`./${file}`, `FURTHER["./${file}"]`, "edited"))];
}

function accept(module: string, loader: string, texts: string): string {
  return `
    import.meta.hot.accept("${module}", (edited) => {
      if (edited) {
        ${loader} = async () => ${texts};
        dispatchEvent(new Event("catalogue-edited"));
      }
    });`;
}
