import type { AttributeId, VaultItem } from "../vault/results.js";

/** Except with `ready`, every item lies at the top under the name on its card. */
export type FoldersState =
  | "ready"
  /** The index opens under no key, or is damaged. Tell the user. The next edit replaces it. */
  | "damaged"
  /** A later release has written the index. Tell the user. Edits fail. */
  | "newer";

/** The newest version of an item, as its owner has filed it. */
export interface FiledItem extends VaultItem {
  /** The name to show. After a renaming it differs from `card.name`, which readers see. Put it on the card of the next version. */
  readonly name: string;
  /** The path of its folder, such as `Taxes/2026`. Empty at the top. */
  readonly folder: string;
}

/** An item in the trash. Its `folder` is where it lay, and may be gone. */
export interface TrashedItem extends FiledItem {
  readonly trashed: Date;
}

/** Where the owner sees an item. */
export interface ItemPlace extends Pick<FiledItem, "name" | "folder"> {
  readonly isTrashed: boolean;
}

export interface ItemChange extends Pick<FiledItem, "id" | "version"> {
  readonly before: ItemPlace;
  readonly after: ItemPlace;
}

/** What one call of `edit` does to the newest index. Make messages and an undo from this, because the user's list may have been old. */
export interface FolderReport {
  readonly changes: readonly ItemChange[];
  /** The new names of the items that `makeUnique` has given a number. */
  readonly numbered: readonly string[];
  /** A folder that moves is removed at its former path, and made at its new one. */
  readonly madeFolders: readonly string[];
  readonly removedFolders: readonly string[];
  /** The items that an edit could not apply to: they are gone, or were in the trash for a move or `trash`, or outside it for `restore`. */
  readonly skippedItems: readonly AttributeId[];
  /** The folders that were to be moved or deleted, and do not exist. */
  readonly skippedFolders: readonly string[];
}
