/** How the screens name and picture an item. */
import type { FiledItem, TrashedItem } from "@custodian/client/folders";
import type { VaultItem } from "@custodian/client/vault";
import { File, FileText, Image, type LucideIcon, StickyNote } from "lucide-react";
import { createContext, use } from "react";
import type { Folder } from "../../engine/items/filing.js";
import { useFormats } from "../../page/formats.js";
import { useTexts } from "../../page/language.js";
import { SHEET_ROUTE } from "../../page/sheet-route.js";
import { isFact } from "./search.js";
import { usualFact } from "./usual-facts.js";

/** True in a vault that a recovery sheet has opened. The screens then offer no change. */
export const IsReadOnly = createContext(false);

interface ItemLabels {
  readonly title: string;
  /** The address of the list. That of an item adds its id. */
  readonly route: string;
  /** Without a folder, it is the address of the list. */
  readonly routeOf: (folder: Folder | undefined) => string;
  readonly nameOf: (item: Pick<FiledItem, "name">) => string;
  /** Such as `1.2 MB · Saved on 26 December 2026`. */
  readonly detailOf: (item: VaultItem) => string;
  /** For a row, in which a phone has no room for more. */
  readonly shortDetailOf: (item: VaultItem) => string;
  readonly trashDetailOf: (item: TrashedItem) => string;
  /** Says that a step is done, and which names got a number. */
  readonly doneWith: (done: string, numbered: readonly string[]) => string;
}

export function useItemLabels(): ItemLabels {
  const t = useTexts().items;
  const formats = useFormats();
  const { sheetVault: ofSheet, folders: ofFolders, trash: ofTrash } = useTexts();
  const [title, route] = use(IsReadOnly) ? [ofSheet.items, SHEET_ROUTE] : [t.title, "#/things"];
  const sizeOf = (item: VaultItem): string => (isFact(item) ? "" : `${formats.size(item.size)} · `);
  return {
    title,
    route,
    routeOf: (folder) => (folder ? `${route}/in/${folder.id}` : route),
    nameOf: ({ name }) => name || t.unnamed,
    detailOf: (item) => `${sizeOf(item)}${t.saved} ${formats.date(item.changed)}`,
    shortDetailOf: (item) => sizeOf(item) + formats.dateAndTime(item.changed),
    trashDetailOf: ({ trashed, folder }) => `${folder && `\u2068${folder}\u2069 · `}${ofTrash.trashedOn} ${formats.date(trashed)}`,
    doneWith: (done, numbered) => (numbered.length > 0 ? `${done}. ${ofFolders.numbered(numbered)}` : done),
  };
}

export function iconOf(item: FiledItem): LucideIcon {
  const { type } = item.card;
  if (isFact(item)) {
    return usualFact(item.name)?.icon ?? StickyNote;
  }
  return type.startsWith("image/") ? Image : /^text\/|pdf|document/.test(type) ? FileText : File;
}
