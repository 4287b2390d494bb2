/** How the screens name and picture a thing. */
import type { VaultItem } from "@custodian/client/vault";
import { File, FileText, Image, type LucideIcon, StickyNote } from "lucide-react";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { isFact } from "./search.js";
import { usualFact } from "./usual-facts.js";

interface Words {
  readonly title: string;
  readonly nameOf: (item: VaultItem) => string;
  /** Such as `1.2 MB · Saved on 26 December 2026`. */
  readonly detailOf: (item: VaultItem) => string;
}

export function useWords(): Words {
  const t = useTexts().things;
  const formats = useFormats();
  return {
    title: t.title,
    nameOf: ({ card }) => card.name || t.unnamed,
    detailOf: (item) => `${isFact(item) ? "" : `${formats.size(item.size)} · `}${t.saved} ${formats.date(item.changed)}`,
  };
}

export function iconOf(item: VaultItem): LucideIcon {
  const { name, type } = item.card;
  if (isFact(item)) {
    return usualFact(name)?.icon ?? StickyNote;
  }
  return type.startsWith("image/") ? Image : /^text\/|pdf|document/.test(type) ? FileText : File;
}
