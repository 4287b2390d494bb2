import type { VaultItem } from "../vault/results.js";

/** Except with `ready`, every item lies at the top under the name on its card. */
export type FoldersState =
  | "ready"
  /** The index opens under no key, or is damaged. Tell the user. The next edit replaces it. */
  | "damaged"
  /** A later release has written the index. Tell the user. Edits fail. */
  | "newer"
  /** The vault is too old to keep an index. Offer no folders and no trash. Edits fail. */
  | "unsupported";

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
