/** The edits that bring newly stored items to their places. Pure. */
import { type FiledItem, type FolderEdit, FreeNames } from "@custodian/client/folders";
import type { AttributeId } from "@custodian/client/vault";

/** An item that is being stored, or is getting a new version. */
export interface Arrival {
  readonly id: AttributeId;
  /** For a new item: the path of its folder, as far as this tab knows. */
  folder?: string;
  /** For a new version: a name that the person has given the item, and that the index may not show for the new card. */
  name?: string;
}

export function expectationsOf(arrivals: readonly Arrival[]): FolderEdit[] {
  const byFolder = new Map<string, AttributeId[]>();
  arrivals.forEach(({ id, folder = "" }) => byFolder.set(folder, [...(byFolder.get(folder) ?? []), id]));
  return [...byFolder].map(([to, items]) => ({ kind: "expect", items, to }));
}

/**
 * Usually there is none. An item lies at the top if its folder was deleted on the way, or if a released client has dropped the
 * expectation. And another device may have taken its name.
 */
export function correctionsOf(arrivals: readonly Arrival[], live: readonly FiledItem[]): FolderEdit[] {
  const items = new Map(live.map((item) => [item.id, item]));
  const counts = new Map<string, number>();
  live.map((item) => FreeNames.keyOf(item)).forEach((key) => counts.set(key, (counts.get(key) ?? 0) + 1));
  const edits: FolderEdit[] = [];
  const twins: AttributeId[] = [];
  for (const { id, folder, name } of arrivals) {
    const item = items.get(id);
    if (item?.folder === "" && folder) {
      edits.push({ kind: "move", items: [id], to: folder });
    } else if (item && name !== undefined && name !== item.name) {
      edits.push({ kind: "rename", item: id, name });
    } else if (item && counts.get(FreeNames.keyOf(item)) !== 1) {
      twins.push(id);
    }
  }
  return edits.length + twins.length > 0 ? [...edits, { kind: "makeUnique", items: twins }] : [];
}
