/** Where the versions lie in an export, and what its list says of them (export.md, sections 1 and 2). */
import type { FiledItem } from "../folders/results.js";
import type { VaultItem } from "../vault/results.js";
import { directoryOf, fileNameOf } from "./names.js";

export interface PlacedVersion {
  readonly item: VaultItem;
  /** As `list.json` has it. */
  readonly entry: { readonly path: string } & Readonly<Record<string, string | number | undefined>>;
}

/** The versions of one item follow each other, the oldest first. */
export function placeVersions(newest: readonly (FiledItem & { trashed?: Date })[], old: readonly VaultItem[]): PlacedVersion[] {
  const versions = new Map(newest.map((item) => [item.id, new Array<VaultItem>(item)]));
  old.forEach((item) => versions.get(item.id)?.push(item));
  return newest.flatMap((filed) => {
    const directory = filed.trashed ? "trash" : itemsDirectoryOf(filed.folder);
    return (versions.get(filed.id) ?? [])
      .sort((one, other) => one.version - other.version)
      .map((item) => {
        const { id, version, card, size, changed } = item;
        const name = item === filed ? filed.name : card.name;
        const path = `${directory}/${fileNameOf(name, `${id} v${version}`, card.file)}`;
        const renamed = name === card.name ? undefined : name;
        const place = { renamed, folder: filed.folder || undefined, trashed: filed.trashed && timeOf(filed.trashed) };
        return { item, entry: { path, ...card, id, version, size, changed: timeOf(changed), ...place } };
      });
  });
}

export function itemsDirectoryOf(folder: string): string {
  return `attributes/${directoryOf(folder)}`.replace(/\/$/, "");
}

/** As .NET writes a time: without zeros at the end. */
function timeOf(date: Date): string {
  return date.toISOString().replace(/\.?0*Z$/, "Z");
}
