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
      if (id.endsWith("/src/texts/catalogues.ts")) {
        const accepting = Object.keys(LANGUAGES).flatMap((tag) => [acceptHalf(tag, "outside"), acceptHalf(tag, "inside")]);
        return { code: [code, ...accepting].join("\n"), map: null };
      }
      return undefined;
    },
  };
}

function acceptHalf(tag: string, half: string): string {
  return `
    import.meta.hot.accept("./${tag}-${half}.ts", (edited) => {
      if (edited) {
        CATALOGUES.${tag}.${half} = async () => edited;
        dispatchEvent(new Event("catalogue-edited"));
      }
    });`;
}
