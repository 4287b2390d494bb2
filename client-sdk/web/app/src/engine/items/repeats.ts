/** Tells whether a folder has a file already. A mistake here would drop a file, so only equal bytes count. */
import { type FiledItem, FreeNames, type NameInFolder } from "@custodian/client/folders";
import { type TransferOptions, type VaultClient, VaultError, type VaultItem } from "@custodian/client/vault";

/** A file, with the folder and the name that it should get. */
export type IncomingFile = NameInFolder & { readonly file: File };

export interface Repeat extends Omit<IncomingFile, "folder"> {
  /** Another file of the same drop wants the same name. Then nobody can tell which of them is the next version of a stored item. */
  readonly hasTwin: boolean;
  /** The item that has this name, and another content. */
  namesake?: FiledItem;
}

/** The stored items, by their names and by the names of their files. So it also finds one that was renamed, or got a number. */
export class StoredFiles {
  readonly #items = new Map<string, FiledItem[]>();

  constructor(items: readonly FiledItem[]) {
    for (const item of items) {
      for (const place of new Set([FreeNames.keyOf(item), FreeNames.keyOf({ folder: item.folder, name: item.card.file ?? item.name })])) {
        this.#items.set(place, this.#items.get(place) ?? []);
        this.#items.get(place)?.push(item);
      }
    }
  }

  namesakeOf(wish: NameInFolder): FiledItem | undefined {
    return this.#items.get(FreeNames.keyOf(wish))?.find((item) => FreeNames.keyOf(item) === FreeNames.keyOf(wish));
  }

  /** The items that may have the file's content. */
  candidatesFor(wish: IncomingFile): FiledItem[] {
    return this.#items.get(FreeNames.keyOf(wish))?.filter(({ size }) => size === wish.file.size) ?? [];
  }
}

/** A card has no hash of the content, so this downloads the items. Memory holds one piece at a time. */
export async function isAmong(file: Blob, items: readonly VaultItem[], vault: VaultClient, options: TransferOptions): Promise<boolean> {
  for (const { id, version } of items) {
    const compared = { bytes: 0, isEqual: true };
    const into = new WritableStream<Uint8Array>({
      async write(stored) {
        const own = new Uint8Array(await file.slice(compared.bytes, compared.bytes + stored.length).arrayBuffer());
        compared.isEqual &&= stored.every((byte, at) => byte === own[at]);
        compared.bytes += stored.length;
      },
    });
    const isWhole = await vault.getVersion(id, version, { ...options, into }).then(() => true, falseIfDamaged);
    if (isWhole && compared.isEqual && compared.bytes === file.size) {
      return true;
    }
  }
  return false;
}

/** The person may bring the file because the stored one no longer opens. */
function falseIfDamaged(thrown: unknown): false {
  if (thrown instanceof VaultError && (thrown.failure === "untrustworthy" || thrown.failure === "notFound")) {
    return false;
  }
  throw thrown;
}
