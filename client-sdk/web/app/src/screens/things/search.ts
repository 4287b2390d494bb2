/** Orders and finds things by their names. Pure. */
import type { VaultItem } from "@custodian/client/vault";
import { essenceOf } from "../../parts/things/content.js";

export function isFact({ card }: VaultItem): boolean {
  return card.file === undefined && essenceOf(card.type) === "text/plain";
}

/** A text without its letter case and accents. */
export function folded(text: string): string {
  return text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase().replaceAll("ß", "ss");
}

/** Makes a search that finds the things whose name or file has every typed word. Facts come first. */
export function searchIn(items: readonly VaultItem[]): (typed: string) => readonly VaultItem[] {
  const ordered = [...items.filter(isFact), ...items.filter((item) => !isFact(item))];
  let keys: readonly string[] | undefined;
  return (typed) => {
    const words = folded(typed).match(/\S+/g);
    if (!words) {
      return ordered;
    }
    keys ??= ordered.map(({ card }) => folded(`${card.name} ${card.file ?? ""}`));
    return ordered.filter((_, at) => words.every((word) => keys?.[at]?.includes(word)));
  };
}
