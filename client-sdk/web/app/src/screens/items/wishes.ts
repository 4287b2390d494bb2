/** Turns what the person has chosen into edits, together with what their list showed. Pure. */
import { type FolderEdit, foldOf } from "@custodian/client/folders";
import type { Listing } from "../../engine/items/filing.js";
import type { Wish } from "../../engine/items/seen.js";
import { type Entry, type FolderEntry, isFolder, isItem, isWithin, join, outermost } from "./entries.js";

export function toMakeFolder(into: string, name: string): Wish {
  return { edits: [{ kind: "makeFolder", path: join(into, name) }], target: into };
}

export function toRenameFolder(listing: Listing, { path, folder }: FolderEntry, name: string): Wish {
  const to = join(folder, name);
  return { edits: [{ kind: "moveFolder", path, to }], freePaths: to === path || isTakenIn(listing, to, path) ? [] : [to] };
}

/** @param newName That of a new folder inside the target, into which the entries then go. */
export function toMove(listing: Listing, chosen: readonly Entry[], target: string, newName = ""): Wish {
  const [moving, to] = [outermost(chosen), newName ? join(target, newName) : target];
  const items = moving.filter(isItem);
  const steps = moving.filter(isFolder).map(({ path, name }) => ({ kind: "moveFolder" as const, path, to: join(to, name) }));
  const freePaths = steps.flatMap((step) => (isTakenIn(listing, step.to) ? [] : step.to));
  return { edits: [{ kind: "move", items: items.map(({ id }) => id), to }, ...steps], items, target, freePaths };
}

export function toTrash(listing: Listing, chosen: readonly Entry[]): Wish & Required<Pick<Wish, "items">> {
  const going = outermost(chosen);
  const [items, paths] = [going.filter(isItem), going.filter(isFolder).map(({ path }) => path)];
  const inside = listing.items.filter(({ folder }) => paths.some((path) => isWithin(folder, path)));
  const ofFolders = paths.map((path): FolderEdit => ({ kind: "trashFolder", path }));
  return { edits: [{ kind: "trash", items: items.map(({ id }) => id) }, ...ofFolders], items: [...items, ...inside] };
}

/** @param folders Those that were deleted together with the items. */
export function toRestore(items: readonly string[], folders: readonly string[] = []): Wish {
  return { edits: [...folders.map((path): FolderEdit => ({ kind: "makeFolder", path })), { kind: "restore", items }] };
}

export function isTakenIn({ folders }: Listing, wanted: string, own?: string): boolean {
  const key = foldOf(wanted);
  return folders.some(({ path }) => path !== own && foldOf(path) === key);
}
