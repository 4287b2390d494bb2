import type { FolderEdit } from "../folders/edits.js";
import { VaultFolders } from "../folders/folders.js";
import { foldOf } from "../folders/paths.js";
import { rootIsChanging } from "../vault/account/session.js";
import type { VaultClient } from "../vault/client.js";
import { ciphertextSize } from "../vault/formats/content.js";
import { drawId } from "../vault/formats/forms.js";
import { type Contents, type ImportFile, type ListedItem, readContents, type SkippedFile } from "./contents.js";
import { ImportError } from "./errors.js";
import { planner, samenessOf } from "./plan.js";
import { batchesOf, type NewVersion, storeBatch } from "./storing.js";

/** A vault keeps no more in one account. */
const MOST_VERSIONS = 15_000;

/** A version's manifest, card and key count for the quota too. In bytes. */
const BESIDE_CONTENT = 4096;

export interface ImportOptions {
  /** Gets a number from 0 to 1. */
  readonly progress?: (share: number) => void;
  readonly signal?: AbortSignal;
}

/** What an export holds, and what of it is new to the account. */
export interface ImportSummary {
  /** The items of which something is stored. */
  readonly added: number;
  /** Those among them that go into the trash. */
  readonly trashed: number;
  /** The items that the account has already. */
  readonly present: number;
  /** Those among them that lie at the top, and get their folder or their name. A crash may have left them there. */
  readonly filed: number;
  /** The versions that are stored, and their size. */
  readonly versions: number;
  readonly bytes: number;
  /** The export's folders that the account lacks. */
  readonly folders: number;
  /** After `store`: the new names of the items that got a number, because their names were taken in their folders. */
  readonly numbered: readonly string[];
  /** Whether the export has folders, names or a trash, and the vault cannot keep them. Everything then lies at the top. */
  readonly losesFolders: boolean;
  readonly skipped: readonly SkippedFile[];
}

/** One item of the list, and what becomes of it. */
interface Task {
  readonly listed: ListedItem;
  readonly id: string;
  readonly isNew: boolean;
  readonly versions: readonly NewVersion[];
}

/**
 * Imports an export of the app or of `custody` (export.md). It replaces nothing, and stores nothing twice. So after any failure, import
 * the same export again.
 *
 * ```ts
 * const found = await VaultImport.read(vault, files);
 * if (await userAgrees(found.summary)) await found.store();
 * ```
 */
export class VaultImport {
  readonly #vault: VaultClient;
  readonly #folders: VaultFolders;
  readonly #contents: Contents;
  readonly #checked = new Set<ImportFile>();
  readonly #numbered: string[] = [];
  #tasks: readonly Task[] = [];
  #newFolders: readonly string[] = [];
  #toFile: readonly Task[] = [];

  private constructor(vault: VaultClient, folders: VaultFolders, contents: Contents) {
    [this.#vault, this.#folders, this.#contents] = [vault, folders, contents];
  }

  /**
   * Checks the export, each file that is new to the account, and the account's room. It stores nothing.
   * @param files All files of the export, without its directories.
   * @throws {ImportError}
   */
  static async read(vault: VaultClient, files: readonly ImportFile[], options: ImportOptions = {}): Promise<VaultImport> {
    const longest = vault.session.told.state.quota?.versionBytes ?? Infinity;
    const contents = await readContents(files, (size) => ciphertextSize(size) <= longest);
    const found = new VaultImport(vault, await VaultFolders.open(vault), contents);
    await found.#prepare(options);
    return found;
  }

  /** After {@link store}, it says what that call has done. */
  get summary(): ImportSummary {
    const { items, folders, skipped } = this.#contents;
    const added = this.#tasks.filter(({ versions }) => versions.length > 0);
    const versions = added.flatMap((task) => task.versions);
    const isFiled = folders.length > 0 || items.some(({ folder, renamed, trashed }) => (folder ?? renamed ?? trashed) !== undefined);
    return {
      added: added.length,
      trashed: this.#keepsFolders ? added.filter(({ isNew, listed }) => isNew && listed.trashed !== undefined).length : 0,
      present: this.#tasks.length - added.length,
      filed: this.#toFile.length,
      versions: versions.length,
      bytes: versions.reduce((sum, { card }) => sum + card.size, 0),
      folders: this.#newFolders.length,
      numbered: [...this.#numbered],
      losesFolders: isFiled && !this.#keepsFolders,
      skipped,
    };
  }

  /**
   * Looks at the account again, and stores what it lacks. Up to 100 versions take one Change and one edit of the folders.
   * @throws {ImportError} The account has no room any more.
   */
  async store({ progress, signal }: ImportOptions = {}): Promise<ImportSummary> {
    const known = await this.#prepare({ signal });
    const versions = this.#tasks.flatMap((task) => task.versions);
    const total = versions.reduce((sum, { card }) => sum + ciphertextSize(card.size), 0);
    const byLastVersion = new Map(this.#tasks.map((task) => [task.versions.at(-1), task]));
    let done = 0;
    await this.#file(
      this.#tasks.filter((task) => task.versions.length === 0),
      this.#newFolders,
    );
    for (const batch of batchesOf(versions)) {
      await storeBatch(this.#vault.session, batch, known, (bytes) => progress?.((done += bytes) / total), signal);
      // A crash here leaves the batch at the top. The next import files it.
      await this.#file(batch.flatMap((version) => byLastVersion.get(version) ?? []));
    }
    return this.summary;
  }

  get #keepsFolders(): boolean {
    return this.#folders.state !== "newer";
  }

  /** Returns the contents that the account had when the plan was made. */
  async #prepare({ progress, signal }: ImportOptions): Promise<Set<string>> {
    const { session } = this.#vault;
    await session.refresh();
    await this.#folders.refresh();
    if (session.isReadOnly) {
      throw rootIsChanging();
    }
    const known = new Set(session.state.versions.map(({ content }) => content));
    this.#tasks = this.#plan();
    const held = new Set(this.#folders.listFolders().map(foldOf));
    this.#newFolders = this.#contents.folders.filter((path) => this.#keepsFolders && !held.has(foldOf(path)));
    this.#toFile = this.#unfiled(this.#tasks).filter((task) => task.versions.length === 0 && editsOf(task).length > 0);
    const versions = this.#tasks.flatMap((task) => task.versions);
    this.#requireRoom(versions);
    const unchecked = versions.map(({ file }) => file).filter((file) => !this.#checked.has(file));
    const total = unchecked.reduce((sum, { size }) => sum + size + 1, 0);
    let done = 0;
    for (const file of unchecked) {
      signal?.throwIfAborted();
      await file.check?.(signal);
      this.#checked.add(file);
      done += file.size + 1;
      progress?.(done / total);
    }
    return known;
  }

  #plan(): Task[] {
    const trash = new Set(this.#folders.listTrash().map(({ id }) => id));
    const held = new Map(
      this.#vault.list().map(({ id, version }) => [id, { id, version, isTrashed: trash.has(id), cards: new Array<string>() }]),
    );
    for (const { attribute, about } of this.#vault.session.state.versions.toSorted((one, other) => one.version - other.version)) {
      held.get(attribute)?.cards.push(about ? samenessOf(about) : "unreadable");
    }
    const decide = planner([...held.values()]);
    return this.#contents.items.map((listed) => {
      const { into, known } = decide(listed.versions.map(({ card }) => samenessOf(card)));
      const { id, version } = into ?? { id: drawId(), version: 0 };
      const versions = listed.versions.slice(known).map((next, at) => ({ ...next, attribute: id, version: version + 1 + at }));
      return { listed, id, isNew: !into, versions };
    });
  }

  #requireRoom(versions: readonly NewVersion[]): void {
    const { quota, session } = this.#vault;
    const needed = versions.reduce((sum, { card }) => sum + ciphertextSize(card.size) + BESIDE_CONTENT, 0);
    const free = quota ? Math.max(0, quota.limit - quota.used) : Infinity;
    if (needed > free) {
      throw new ImportError("noRoom", `the import needs ${needed} bytes, and the vault has ${free} free`, needed - free);
    }
    if (session.state.versions.length + versions.length > MOST_VERSIONS) {
      throw new ImportError("noRoom", `a vault keeps at most ${MOST_VERSIONS} versions`);
    }
  }

  async #file(tasks: readonly Task[], folders: readonly string[] = []): Promise<void> {
    const unfiled = this.#unfiled(tasks);
    const edits = [...folders.map((path): FolderEdit => ({ kind: "makeFolder", path })), ...unfiled.flatMap(editsOf)];
    // A new version can give an item another name, wherever it lies.
    const items = [...unfiled, ...tasks.filter(({ versions }) => versions.length > 0)].map(({ id }) => id);
    if (this.#keepsFolders && edits.length + items.length > 0) {
      this.#numbered.push(...(await this.#folders.edit([...edits, { kind: "makeUnique", items }])).numbered);
    }
  }

  /** The tasks whose items may be filed. An item that the owner has filed, renamed or trashed stays as it is. */
  #unfiled(tasks: readonly Task[]): Task[] {
    const atTop = new Set(this.#folders.list().flatMap(({ id, folder, name, card }) => (folder === "" && name === card.name ? id : [])));
    return tasks.filter((task) => this.#keepsFolders && atTop.has(task.id));
  }
}

function editsOf({ id, isNew, listed: { folder, renamed, trashed } }: Task): FolderEdit[] {
  const naming: FolderEdit[] = renamed === undefined ? [] : [{ kind: "rename", item: id, name: renamed }];
  if (isNew && trashed !== undefined) {
    return [...naming, { kind: "trash", items: [id], from: folder }];
  }
  return folder === undefined ? naming : [...naming, { kind: "move", items: [id], to: folder }];
}
