import { type FiledItem, type FolderReport, type FoldersState, type TrashedItem, VaultFolders } from "@custodian/client/folders";
import type { AttributeId, VaultClient, VaultHistoryEvent } from "@custodian/client/vault";
import { ProblemError, problemOf } from "../../bridge/problem.js";
import type { OpenVault } from "../account/session.js";
import { type Arrival, correctionsOf, expectationsOf } from "./arrivals.js";
import { doesNothing, hasHappened, isAsMeant, type Wish } from "./seen.js";

export interface Folder {
  /** It stands for the folder in the address, which the browser keeps in its history. It is random, and ends with the worker. */
  readonly id: string;
  readonly path: string;
}

export interface Listing {
  readonly state: FoldersState;
  /** False if a later release has written the index, so that this app must not change folders, names and trash. */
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
  /** The last edit, if its answer was lost. */
  #doubted: { readonly edits: string; readonly report: FolderReport } | undefined;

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
    const { state } = folders;
    return {
      state,
      canFile: canFile(state),
      folders: folders.listFolders().map((path) => ({ id: this.#idOf(path), path })),
      items: folders.list(),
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

  /** Reads the index again, and returns the item as other devices have left it. Undefined if it is deleted for good. */
  async find(id: AttributeId): Promise<FiledItem | TrashedItem | undefined> {
    const folders = await this.folders();
    await folders.refresh();
    return [...folders.list(), ...folders.listTrash()].find((item) => item.id === id);
  }

  /**
   * Applies the person's edits. If they would no longer do what the person meant, it does nothing and fails. An item that comes into a
   * folder where its name is taken gets a number.
   */
  async edit(wish: Wish): Promise<FolderReport> {
    const edits = JSON.stringify(wish.edits);
    const earlier = this.#doubted?.edits === edits ? this.#doubted.report : undefined;
    let meant = earlier;
    return this.session.change(async () => {
      const folders = await this.folders();
      function check(report: FolderReport): void {
        meant = earlier && doesNothing(report) && hasHappened(earlier, folders.list(), folders.listFolders()) ? earlier : report;
        if (meant !== earlier && !isAsMeant(report, wish, folders.listFolders())) {
          throw ProblemError.of("vault.outdated");
        }
      }
      const report = await folders.edit([...wish.edits, { kind: "makeUnique" }], check).catch((thrown: unknown) => {
        this.#doubted = meant && problemOf(thrown).mayHaveChanged ? { edits, report: meant } : this.#doubted;
        throw thrown;
      });
      this.#doubted = undefined;
      wish.edits.forEach((edit) => edit.kind === "moveFolder" && this.#moveIds(edit.path, edit.to));
      return meant ?? report;
    });
  }

  /**
   * Files new items before they are stored, so that neither a reload nor a renaming separates them from their folders.
   * @param target The folder that the person has added them to. It must still exist.
   */
  async expect(arrivals: readonly Arrival[], target: string): Promise<void> {
    await this.session.change(async () => {
      const folders = await this.folders();
      await folders.edit(expectationsOf(arrivals), ({ madeFolders }) => {
        if (target !== "" && madeFolders.length > 0 && !folders.listFolders().includes(target)) {
          throw ProblemError.of("folderGone");
        }
      });
    });
  }

  /**
   * Checks the places of items that are stored now, by the index as it was last read.
   * @param abandoned Items that were expected, and will not come.
   * @returns The new names of those that got a number.
   */
  async settle(arrivals: readonly Arrival[], abandoned: readonly AttributeId[] = []): Promise<readonly string[]> {
    const folders = await this.folders();
    const items = abandoned.filter((id) => folders.expectedIn(id) !== undefined);
    const edits = correctionsOf(arrivals, folders.list());
    if (edits.length + items.length === 0 || !canFile(folders.state)) {
      return [];
    }
    return (await this.session.change(() => folders.edit([...edits, { kind: "expect", items, to: "" }]))).numbered;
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

function canFile(state: FoldersState): boolean {
  return state !== "newer";
}
