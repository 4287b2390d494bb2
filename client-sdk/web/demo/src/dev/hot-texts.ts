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
      const accepting = id.endsWith("/src/texts/catalogues.ts")
        ? acceptHalves()
        : id.endsWith("/src/texts/topics.ts")
          ? acceptTopics(dirname(id))
          : undefined;
      return accepting && { code: [code, ...accepting].join("\n"), map: null };
    },
  };
}

function acceptHalves(): string[] {
  return Object.keys(LANGUAGES).flatMap((tag) =>
    ["outside", "inside"].map((half) => accept(`./${tag}.tsx?${half}`, `${half.toUpperCase()}["./${tag}.tsx"]`, `edited.${half}`)),
  );
}

function acceptTopics(folder: string): string[] {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((file) => /\/inside-\w\w\.ts$/.test(file));
  return files.map((file) => accept(`./${file}`, `TOPICS["./${file}"]`, "edited"));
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
