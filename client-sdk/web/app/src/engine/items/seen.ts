/** Tells whether an edit still does what the person meant, who may have chosen it from an old list. Pure. */
import type { FiledItem, FolderEdit, FolderReport, ItemChange } from "@custodian/client/folders";

export type SeenItem = Pick<FiledItem, "id" | "version" | "name" | "folder">;

/** The person's edits, with what their screen showed. */
export interface Wish {
  readonly edits: readonly FolderEdit[];
  /** The items that the person chose, and those in a folder that is to be deleted. */
  readonly items?: readonly SeenItem[];
  /** The folder into which something is to go. */
  readonly target?: string;
  /** The paths that a moved folder is to get, and that no folder had. */
  readonly freePaths?: readonly string[];
}

/** @param folders Those that exist before the edit. */
export function isAsMeant(report: FolderReport, { items = [], target = "", freePaths = [] }: Wish, folders: readonly string[]): boolean {
  const seen = new Map(items.map((item) => [item.id, item]));
  const skipsNothing = report.skippedItems.length === 0 && report.skippedFolders.length === 0;
  const hasTarget = target === "" || folders.includes(target);
  const mergesNothingNew = freePaths.every((path) => report.madeFolders.includes(path));
  return skipsNothing && hasTarget && mergesNothingNew && report.changes.every((change) => replacesOnlySeen(change, seen.get(change.id)));
}

export function doesNothing({ changes, madeFolders, removedFolders }: FolderReport): boolean {
  return changes.length + madeFolders.length + removedFolders.length === 0;
}

/** Whether the folders show all that an earlier edit was to do. Then that edit has arrived, although its answer was lost. */
export function hasHappened(report: FolderReport, live: readonly FiledItem[], folders: readonly string[]): boolean {
  const [items, paths] = [new Map(live.map((item) => [item.id, item])), new Set(folders)];
  const isShown = ({ id, after }: ItemChange): boolean =>
    after.isTrashed ? !items.has(id) : items.get(id)?.name === after.name && items.get(id)?.folder === after.folder;
  return (
    report.changes.every(isShown) &&
    report.madeFolders.every((path) => paths.has(path)) &&
    !report.removedFolders.some((path) => paths.has(path))
  );
}

function replacesOnlySeen({ version, before, after }: ItemChange, seen: SeenItem | undefined): boolean {
  if (after.isTrashed && !before.isTrashed) {
    // The trash ends an item's grants for good, so the person must have seen exactly this item.
    return seen?.version === version && seen.name === before.name && seen.folder === before.folder;
  }
  if (!seen) {
    // It leaves the trash, or goes along with its folder.
    return true;
  }
  const keepsOthersName = after.name === before.name || before.name === seen.name;
  const keepsOthersMove = after.folder === before.folder || before.folder === seen.folder;
  return !before.isTrashed && keepsOthersName && keepsOthersMove;
}
