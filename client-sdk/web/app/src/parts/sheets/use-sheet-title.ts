import type { Sheet } from "../../bridge/sheets.js";
import { useTexts } from "../../page/language.js";

export type NamedSheet = Pick<Sheet, "number" | "label" | "repeat">;

/** Gives a function that tells a sheet from the others, such as `2 “For Erik”`. The texts put the word "sheet" before that. */
export function useSheetTitle(): (sheet: NamedSheet) => string {
  const t = useTexts().sheetNames;
  return ({ number, label, repeat }) => [number, repeat && `(${repeat})`, label && t.quoted(label)].filter(Boolean).join(" ");
}
