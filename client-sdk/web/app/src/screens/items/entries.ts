/** The rows of a list: folders and items, in their order. Pure. */
import type { FiledItem } from "@custodian/client/folders";
import type { Folder } from "../../engine/items/filing.js";
import { isFact, spellingsOf } from "./search.js";

export const ORDERS = ["name", "newest", "oldest", "largest"] as const;

export type Order = (typeof ORDERS)[number];

/** Its size and time are those of all that lies below it. */
export interface FolderEntry extends Folder, Pick<FiledItem, "name" | "folder" | "size" | "changed"> {
  readonly count: number;
}

export type Entry = FolderEntry | FiledItem;

export function isFolder(entry: Entry): entry is FolderEntry {
  return "path" in entry;
}

export function isItem(entry: Entry): entry is FiledItem {
  return !isFolder(entry);
}

export function join(folder: string, name: string): string {
  return folder === "" ? name : `${folder}/${name}`;
}

export function parentOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf("/")));
}

export function isWithin(path: string, folder: string): boolean {
  return `${path}/`.startsWith(`${folder}/`);
}

export function folderEntries(folders: readonly Folder[], items: readonly FiledItem[]): FolderEntry[] {
  const entries = new Map(
    folders.map(({ id, path }) => [
      path,
      { id, path, name: path.slice(path.lastIndexOf("/") + 1), folder: parentOf(path), count: 0, size: 0, changed: new Date(0) },
    ]),
  );
  for (const { folder, size, changed } of items) {
    for (let above = entries.get(folder); above; above = entries.get(above.folder)) {
      above.count++;
      above.size += size;
      above.changed = changed > above.changed ? changed : above.changed;
    }
  }
  return [...entries.values()];
}

/** Folders come first. By name, facts come before files, and `scan 2` before `scan 10`. */
export function sorted<T extends Entry>(entries: readonly T[], order: Order, locale: string): T[] {
  const { compare } = new Intl.Collator(locale, { numeric: true });
  const rankOf = {
    name: (entry: Entry) => Number(isItem(entry) && !isFact(entry)),
    newest: ({ changed }: Entry) => -changed.getTime(),
    oldest: ({ changed }: Entry) => changed.getTime(),
    largest: ({ size }: Entry) => -size,
  }[order];
  return entries
    .map((entry) => ({ entry, group: Number(isItem(entry)), rank: rankOf(entry) }))
    .sort((one, other) => one.group - other.group || one.rank - other.rank || compare(one.entry.name, other.entry.name))
    .map(({ entry }) => entry);
}

/** Makes a search that finds the entries whose name, file or folder has every typed word. One word at least is not in the folder alone. */
export function searchIn<T extends Entry>(entries: readonly T[]): (typed: string) => T[] {
  let keys: readonly { own: string; folder: string }[] | undefined;
  const has = (key: string, word: readonly string[]): boolean => word.some((spelling) => key.includes(spelling));
  return (typed) => {
    // A slash separates words too, because the results show paths.
    const words = typed.match(/[^\s/]+/g)?.map(spellingsOf) ?? [];
    keys ??= entries.map((entry) => ({
      own: spellingsOf(`${entry.name} ${(isItem(entry) && entry.card.file) || ""}`).join(" "),
      folder: entry.folder && spellingsOf(entry.folder).join(" "),
    }));
    return entries.filter((_, at) => {
      const { own = "", folder = "" } = keys?.[at] ?? {};
      return words.some((word) => has(own, word)) && words.every((word) => has(own, word) || has(folder, word));
    });
  };
}

/** Leaves out what lies in a chosen folder, because it goes with that folder. */
export function outermost(chosen: readonly Entry[]): Entry[] {
  const folders = chosen.filter(isFolder);
  return chosen.filter(({ folder }) => !folders.some(({ path }) => isWithin(folder, path)));
}
