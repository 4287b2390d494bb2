import { type FiledItem, type FolderEdit, type FoldersState, type TrashedItem, VaultFolders } from "@custodian/client/folders";
import type { AttributeId, VaultClient, VaultHistoryEvent } from "@custodian/client/vault";
import type { OpenVault } from "../account/session.js";
import { keyOf, renamingsOf } from "./names.js";

export interface Folder {
  /** It stands for the folder in the address, which the browser keeps in its history. It is random, and ends with the worker. */
  readonly id: string;
  readonly path: string;
}

export interface Listing {
  readonly state: FoldersState;
  /** False if the vault takes no folders, names and trash. */
  readonly canFile: boolean;
  readonly folders: readonly Folder[];
  readonly items: readonly FiledItem[];
  readonly trash: readonly TrashedItem[];
}

const filings = new WeakMap<OpenVault, Filing>();

/** All features of a vault share one. */
export function filingOf(session: OpenVault): Filing {
  const filing = filings.get(session) ?? new Filing(session);
  filings.set(session, filing);
  return filing;
}

/** The folders, names and trash of the open vault. */
export class Filing {
  #opened: { readonly vault: VaultClient; readonly folders: Promise<VaultFolders> } | undefined;
  readonly #ids = new Map<string, string>();
  /** The folders of new items that the index does not have yet. If the worker ends first, those items lie at the top. */
  readonly #unsaved = new Map<AttributeId, string>();

  constructor(private readonly session: OpenVault) {
    session.afterRefresh = async () => (await this.folders()).refresh();
  }

  /** It reads the index again after a failure, and after a new key. */
  async folders(): Promise<VaultFolders> {
    const { vault } = this.session;
    const opened = (this.#opened = this.#opened?.vault === vault ? this.#opened : { vault, folders: VaultFolders.open(vault) });
    return opened.folders.catch((thrown: unknown) => {
      this.#opened = this.#opened === opened ? undefined : this.#opened;
      throw thrown;
    });
  }

  async list(): Promise<Listing> {
    const folders = await this.folders();
    const paths = new Set(folders.listFolders());
    const spellings = new Map([...paths].map((path) => [keyOf(path), path]));
    const spell = (path: string): string => {
      const at = path.lastIndexOf("/");
      const spelled = spellings.get(keyOf(path)) ?? (at < 0 ? path : spell(path.slice(0, at)) + path.slice(at));
      paths.add(spelled);
      return spelled;
    };
    const items = folders.list().map((item) => {
      const unsaved = this.#unsaved.get(item.id);
      return unsaved === undefined ? item : { ...item, folder: spell(unsaved) };
    });
    const { state } = folders;
    return {
      state,
      canFile: state === "ready" || state === "damaged",
      folders: [...paths].map((path) => ({ id: this.#idOf(path), path })),
      items,
      trash: folders.listTrash(),
    };
  }

  /** Calls a renamed item by its present name. If the index cannot be read, the names on the cards stay. */
  async withOwnNames(events: readonly VaultHistoryEvent[]): Promise<VaultHistoryEvent[]> {
    const { items = [], trash = [] } = await this.list().catch((): Partial<Listing> => ({}));
    const names = new Map([...items, ...trash].flatMap(({ id, name, card }) => (name === card.name ? [] : [[id, name] as const])));
    return events.map(({ item, ...event }) => ({
      ...event,
      item: item && { ...item, card: { ...item.card, name: names.get(item.id) ?? item.card.name } },
    }));
  }

  /** The list shows the item in its folder at once. The next {@link edit} stores that, so many uploads need few writes. */
  fileLater(id: AttributeId, folder: string): void {
    this.#unsaved.set(id, folder);
  }

  /** An item that comes into a folder where its name is taken gets a number. This returns those new names. */
  async edit(edits: readonly FolderEdit[]): Promise<string[]> {
    const unsaved = [...this.#unsaved];
    const all = [...unsaved.map(([id, to]): FolderEdit => ({ kind: "move", items: [id], to })), ...edits];
    if (all.length === 0) {
      return [];
    }
    return this.session.change(async () => {
      const folders = await this.folders();
      const arrived = new Set(all.flatMap((edit) => placedBy(edit, folders)));
      await folders.edit(all);
      unsaved.forEach(([id]) => this.#unsaved.delete(id));
      edits.forEach((edit) => edit.kind === "moveFolder" && this.#moveIds(edit.path, edit.to));
      // Only the edit has read what other devices did, so the numbers need a second write.
      const renamings = renamingsOf((await this.list()).items, arrived);
      if (renamings.length > 0) {
        await folders.edit(renamings);
      }
      return renamings.map(({ name }) => name);
    });
  }

  /** So the person stays in a folder that they rename. */
  #moveIds(path: string, to: string): void {
    const moved = [...this.#ids].filter(([key]) => `${key}/`.startsWith(`${path}/`));
    moved.forEach(([key]) => this.#ids.delete(key));
    moved.forEach(([key, id]) => this.#ids.set(to + key.slice(path.length), id));
  }

  #idOf(path: string): string {
    const id = this.#ids.get(path) ?? crypto.randomUUID();
    this.#ids.set(path, id);
    return id;
  }
}

/** The items to which an edit gives a folder or a name. */
function placedBy(edit: FolderEdit, folders: VaultFolders): readonly AttributeId[] {
  if (edit.kind === "moveFolder") {
    // An earlier try may have moved the folder already, without giving the numbers.
    const path = folders.listFolders().includes(edit.path) ? edit.path : edit.to;
    return folders.list().flatMap(({ id, folder }) => (`${folder}/`.startsWith(`${path}/`) ? id : []));
  }
  return edit.kind === "rename" ? [edit.item] : edit.kind === "move" || edit.kind === "restore" ? edit.items : [];
}
