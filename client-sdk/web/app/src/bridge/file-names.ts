/** The name of a download. It does not leave its folder or hide its ending, on any system. Pure. */
import type { VaultItem } from "@custodian/client/vault";

/** A character has at most 4 bytes, and file systems take 255. The rest is for the ending. */
const LONGEST = 48;
const UNSAFE = /[\p{C}\p{Zl}\p{Zp}/\\:*?"<>|]/gu;
const DEVICE_OF_WINDOWS = /^(con|prn|aux|nul|conin\$|conout\$|(com|lpt)[\d¹²³]) *(\.|$)/i;
const ENDING = /\.[a-z0-9]{1,10}$/i;

/** A thing is saved under the name that the person sees. A file from a dropped folder has its path in that name, and loses it. */
export function downloadName(card: VaultItem["card"]): string {
  return card.file !== undefined && `/${card.name}`.endsWith(`/${card.file}`) ? card.file : nameOf(card);
}

function nameOf({ name, type, file }: VaultItem["card"]): string {
  const ending = ENDING.exec(file ?? "")?.[0] ?? (type.startsWith("text/plain") ? ".txt" : "");
  return safe(ending && name.toLowerCase().endsWith(ending.toLowerCase()) ? name.slice(0, -ending.length) : name) + ending;
}

function safe(name: string): string {
  const cut = Array.from(name.normalize("NFC").replace(UNSAFE, "_")).slice(0, LONGEST).join("");
  const trimmed = cut.replace(/^[\s.]+|[\s.]+$/g, "");
  return trimmed === "" || DEVICE_OF_WINDOWS.test(trimmed) ? `_${trimmed}` : trimmed;
}
