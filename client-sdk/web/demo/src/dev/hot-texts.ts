import type { Plugin } from "vite";
import { LANGUAGES } from "../../../app/src/texts/languages.js";

/** Shows an edited catalogue at once. Vite would reload the page, because a catalogue is no component, and that locks the vault. */
export function hotTexts(): Plugin {
  const accept = (file: string, half: string): string => `
    import.meta.hot.accept("${file}?${half}", (edited) => {
      if (edited) {
        ${half.toUpperCase()}["${file}"] = async () => edited.${half};
        dispatchEvent(new Event("catalogue-edited"));
      }
    });`;
  const additions = {
    "/src/texts/catalogues.ts": Object.keys(LANGUAGES).flatMap((tag) => ["outside", "inside"].map((half) => accept(`./${tag}.tsx`, half))),
    "/src/page/language.ts": [`addEventListener("catalogue-edited", () => chooseLanguage(document.documentElement.lang));`],
  };
  return {
    name: "hot-texts",
    transform(code, id) {
      const [, lines] = Object.entries(additions).find(([file]) => id.endsWith(file)) ?? [];
      return lines && { code: [code, ...lines].join("\n"), map: null };
    },
  };
}
