/** Names for the files of an export or a download. No name leaves its folder, hides its ending, or replaces another file, on any system. Pure. */
import type { VaultItem } from "@custodian/client/vault";

/** A character has at most 4 bytes, and file systems take 255. The rest is for the numbers and the ending. */
const LONGEST = 48;
const UNSAFE = /[\p{C}\p{Zl}\p{Zp}/\\:*?"<>|]/gu;
const DEVICE_OF_WINDOWS = /^(con|prn|aux|nul|conin\$|conout\$|(com|lpt)[\d¹²³]) *(\.|$)/i;
const ENDING = /\.[a-z0-9]{1,10}$/i;

/** A thing is saved under the name that the person sees. A file from a dropped folder has its path in that name, and loses it. */
export function downloadName(card: VaultItem["card"]): string {
  return card.file !== undefined && `/${card.name}`.endsWith(`/${card.file}`) ? card.file : new FileNames().take(card);
}

/** The names of one folder. */
export class FileNames {
  /** For each name that is taken, the last number that was tried with it. */
  readonly #taken = new Map<string, number>();

  /** @param suffix It follows the item's name, such as ` v2`. */
  take({ name, type, file }: VaultItem["card"], suffix = ""): string {
    const ending = ENDING.exec(file ?? "")?.[0] ?? (type.startsWith("text/plain") ? ".txt" : "");
    const stem = safe(ending && name.toLowerCase().endsWith(ending.toLowerCase()) ? name.slice(0, -ending.length) : name) + suffix;
    const wish = folded(stem + ending);
    let chosen = stem + ending;
    let number = this.#taken.get(wish) ?? 1;
    while (this.#taken.has(folded(chosen))) {
      chosen = `${stem} (${++number})${ending}`;
    }
    this.#taken.set(folded(chosen), 1).set(wish, number);
    return chosen;
  }
}

function safe(name: string): string {
  const cut = Array.from(name.normalize("NFC").replace(UNSAFE, "_")).slice(0, LONGEST).join("");
  const trimmed = cut.replace(/^[\s.]+|[\s.]+$/g, "");
  return trimmed === "" || DEVICE_OF_WINDOWS.test(trimmed) ? `_${trimmed}` : trimmed;
}

/** Some file systems ignore the case. */
function folded(name: string): string {
  return name.toLowerCase().toUpperCase().normalize("NFD");
}
