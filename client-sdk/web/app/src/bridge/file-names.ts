/** The name of a download. It does not leave its folder or hide its ending, on any system. Pure. */
import type { VaultItem } from "@custodian/client/vault";

/** File systems take so many bytes of UTF-8. */
const MOST_BYTES = 255;
const UNSAFE = /[\p{C}\p{Zl}\p{Zp}/\\:*?"<>|]/gu;
const DEVICE_OF_WINDOWS = /^(con|prn|aux|nul|conin\$|conout\$|(com|lpt)[\d¹²³]) *(\.|$)/i;
const ENDING = /\.[a-z0-9]{1,10}$/i;

/** An item is saved under the name that the person sees. A file from a dropped folder has its path in that name, and loses it. */
export function downloadName(card: VaultItem["card"]): string {
  return shortened(card.file !== undefined && `/${card.name}`.endsWith(`/${card.file}`) ? card.file : nameOf(card));
}

/** People look for a key file years later, perhaps among those of other services and of their family. So its name says whose it is. */
export function keyFileName(kind: string, owner: string, ending: string): string {
  return shortened(safe(`${kind} ${owner}`).replace(/\s+/g, "-") + ending);
}

/** A name that is too long loses its last characters before the ending. */
function shortened(name: string): string {
  const fitting = (text: string, bytes: number): string => text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(bytes)).read);
  if (fitting(name, MOST_BYTES) === name) {
    return name;
  }
  const ending = ENDING.exec(name)?.[0] ?? "";
  return safe(fitting(safe(name.slice(0, name.length - ending.length)), MOST_BYTES - ending.length)) + ending;
}

function nameOf({ name, type, file }: VaultItem["card"]): string {
  const ending = ENDING.exec(file ?? "")?.[0] ?? (type.startsWith("text/plain") ? ".txt" : "");
  return safe(ending && name.toLowerCase().endsWith(ending.toLowerCase()) ? name.slice(0, -ending.length) : name) + ending;
}

function safe(name: string): string {
  const trimmed = name
    .normalize("NFC")
    .replace(UNSAFE, "_")
    .replace(/^[\s.]+|[\s.]+$/g, "");
  return trimmed === "" || DEVICE_OF_WINDOWS.test(trimmed) ? `_${trimmed}` : trimmed;
}
