import { type FiledItem, type FolderReport, FreeNames } from "@custodian/client/folders";
import type { AttributeId, VaultCard, VaultItem, VaultQuota, VaultShare } from "@custodian/client/vault";
import { ProblemError } from "../../bridge/problem.js";
import type { OpenVault } from "../account/session.js";
import { filingOf, type Listing } from "./filing.js";
import { tidy } from "./names.js";
import { isAmong } from "./repeats.js";
import type { Wish } from "./seen.js";
import type { Transfers } from "./transfers.js";

/** As the command `custody` stores a text. */
export const FACT = "text/plain; charset=utf-8";

const SLICE = 2000;

export interface Item {
  readonly newest: FiledItem;
  readonly isInTrash: boolean;
  /** The newest of them first. */
  readonly older: readonly VaultItem[];
  /** The version of each share that has not ended. */
  readonly sharedVersions: readonly number[];
  readonly isPaused: boolean;
}

/** The person's facts and files. A change that gives an item a name returns the names that got a number, because they were taken. */
export class Items {
  /** The id of the fact that each form adds. */
  readonly #newIds = new Map<string, AttributeId>();

  constructor(
    private readonly session: OpenVault,
    private readonly transfers?: Transfers,
  ) {}

  /** The newest version of each. */
  async list(): Promise<Listing & { room: VaultQuota | undefined }> {
    return { ...(await filingOf(this.session).list()), room: this.session.vault.quota };
  }

  /** The same for the page, which would stand still while it copies and sorts a long list. So the items come sorted, as slices of JSON. */
  async listInSlices(language: string): Promise<Omit<Listing, "items"> & { room: VaultQuota | undefined; slices: string[] }> {
    const { items, ...rest } = await this.list();
    const { compare } = new Intl.Collator(language, { numeric: true });
    const all = items.map((item) => ({ ...item, changed: item.changed.getTime() })).sort((one, other) => compare(one.name, other.name));
    const starts = Array.from({ length: Math.ceil(all.length / SLICE) }, (_, at) => at * SLICE);
    return { ...rest, slices: starts.map((start) => JSON.stringify(all.slice(start, start + SLICE))) };
  }

  /** Null if the vault has no such item. */
  async find(id: AttributeId): Promise<Item | null> {
    const [shares, { items, trash }] = [await this.#runningShares(), await this.list()];
    const trashed = trash.find((item) => item.id === id);
    const newest = trashed ?? items.find((item) => item.id === id);
    const older = this.session.vault.listOldVersions().filter((item) => item.id === id);
    const sharedVersions = shares.filter(({ attribute }) => attribute === id).map(({ version }) => version);
    older.sort((one, other) => other.version - one.version);
    return newest ? { newest, isInTrash: trashed !== undefined, older, sharedVersions, isPaused: this.session.vault.isPaused } : null;
  }

  /** How many of these items somebody can read. It asks the vault, because another device may have shared one. */
  async countShared(ids: readonly AttributeId[]): Promise<number> {
    await this.session.vault.refresh();
    const shared = new Set((await this.#runningShares()).map(({ attribute }) => attribute));
    return ids.filter((id) => shared.has(id)).length;
  }

  /** For small items: the content comes in memory. */
  async read(id: AttributeId, version: number): Promise<Blob> {
    return (await this.session.vault.getVersion(id, version)).data;
  }

  /**
   * @param form All tries of one form store one item, also if the person corrects it in between.
   * @param mayMakeFolder The person has heard that the folder is gone.
   */
  async addFact(wish: string, text: string, folder: string, form: string, mayMakeFolder = false): Promise<readonly string[]> {
    const filing = filingOf(this.session);
    const id = this.#newIds.get(form) ?? this.session.vault.newId();
    this.#newIds.set(form, id);
    if (folder !== "") {
      await filing.expect([{ id, folder }], mayMakeFolder ? "" : folder);
    }
    const name = await this.#free(wish, { id, folder });
    // The index comes meanwhile. It shows whether another device has taken the name.
    const reading = filing.find(id).catch(() => undefined);
    await this.session.change((vault) => vault.put(text, { name, type: FACT }, { id }));
    await reading;
    // The fact is stored, so the form must not be sent again.
    return numbersOf(wish, name, await filing.settle([{ id, folder }]).catch(() => []));
  }

  /** Like each new version, it takes the item that the person saw. If there is a newer version by now, it does nothing. */
  async editFact(seen: FiledItem, wish: string, text: string): Promise<readonly string[]> {
    const present = await this.#present(seen);
    const isRenamed = wish !== seen.name;
    if (isRenamed && present.version === seen.version && present.name !== seen.name) {
      throw ProblemError.of("vault.outdated");
    }
    const name = isRenamed ? await this.#free(wish, present) : present.name;
    await this.session.change(() => this.#putVersion(seen, new Blob([text]), { name, type: FACT }, seen.version));
    // If the card has got the name that it had before a renaming, the index would still replace that name.
    const numbered = await filingOf(this.session).settle([{ id: seen.id, name: isRenamed ? name : undefined }]);
    return isRenamed ? numbersOf(wish, name, numbered) : numbered;
  }

  /** If the index cannot be changed, this stores the content once more. */
  async rename(seen: FiledItem, wish: string): Promise<readonly string[]> {
    if (!(await this.list()).canFile) {
      const name = await this.#free(wish, seen);
      await this.#storeAgain(seen, seen, name);
      return numbersOf(wish, name, []);
    }
    const { numbered } = await this.edit({ edits: [{ kind: "rename", item: seen.id, name: tidy(wish) }], items: [seen] });
    this.transfers?.noteName(seen.id, numbered[0] ?? tidy(wish));
    return numbered;
  }

  /** Stores the content of a version as the newest one. */
  async bringBack(seen: FiledItem, former: VaultItem): Promise<void> {
    await this.#storeAgain(seen, former, (await this.#present(seen)).name || "?");
  }

  /** Does nothing and fails, if another device has changed what the edits are about. */
  async edit(wish: Wish): Promise<FolderReport> {
    return filingOf(this.session).edit(wish);
  }

  /**
   * Deletes items of the trash for good. It fails if it can delete none.
   * @returns How many stay, because another device has restored or changed them.
   */
  async emptyTrash(seen: readonly Pick<VaultItem, "id" | "version">[]): Promise<number> {
    return this.session.change(async (vault) => {
      await (await filingOf(this.session).folders()).emptyTrash(seen);
      const held = new Set(vault.list().map(({ id }) => id));
      const staying = seen.filter(({ id }) => held.has(id)).length;
      if (staying === seen.length) {
        throw ProblemError.of("vault.outdated");
      }
      return staying;
    });
  }

  /** For a vault without a trash. */
  async remove({ id, version: seen }: VaultItem): Promise<void> {
    if (this.session.vault.list().some((item) => item.id === id && item.version !== seen)) {
      throw ProblemError.of("vault.outdated");
    }
    await this.session.change(async (vault) => vault.list().some((item) => item.id === id) && vault.remove(id));
  }

  /** An earlier try may have deleted them already. */
  async removeOldVersions(id: AttributeId, versions: readonly number[]): Promise<void> {
    const held = this.session.vault.listOldVersions().filter((item) => item.id === id);
    const left = versions.filter((version) => held.some((item) => item.version === version));
    await this.session.change(async (vault) => left.length > 0 && vault.removeOldVersions(id, left));
  }

  /** A new version must neither bring back the name that the person saw, nor take the item out of the trash without their knowledge. */
  async #present(seen: FiledItem): Promise<FiledItem> {
    const present = await filingOf(this.session).find(seen.id);
    if (!present || ("trashed" in present && !("trashed" in seen))) {
      throw ProblemError.of("vault.outdated");
    }
    return present;
  }

  /** The content goes through memory. */
  async #storeAgain(seen: FiledItem, { version, card }: VaultItem, name: string): Promise<void> {
    await this.session.change(async (vault) => {
      await vault.refresh();
      const { data } = await vault.getVersion(seen.id, version);
      await this.#putVersion(seen, data, { ...card, name }, version);
    });
  }

  /**
   * Stores nothing if the newest version is already the wanted one, as it is after a try whose answer was lost.
   * @param source The version from which the data comes.
   */
  async #putVersion({ id, version: seen }: VaultItem, data: Blob, card: VaultCard, source: number): Promise<void> {
    const { vault } = this.session;
    const later = vault.list().filter((item) => item.id === id && item.version > source);
    const alike = later.filter((item) => item.size === data.size && item.card.name === card.name && item.card.type === card.type);
    if (!(await isAmong(data, alike, vault, {}))) {
      await vault.putVersion(id, data, card, { seen });
    }
  }

  async #runningShares(): Promise<VaultShare[]> {
    const { vault } = this.session;
    return vault.isOpenedWithSheet ? [] : (await vault.shares.list()).filter(({ withdrawn, until }) => !withdrawn && until > vault.now);
  }

  async #free(wish: string, own: { id?: AttributeId; folder: string }): Promise<string> {
    const { items } = await this.list();
    return new FreeNames(items.filter(({ id }) => id !== own.id)).take(tidy(wish), own.folder);
  }
}

/** An item can get a number before it is stored, and another one afterwards. Only the last counts. */
function numbersOf(wish: string, stored: string, later: readonly string[]): readonly string[] {
  return later.length > 0 || stored === tidy(wish) ? later : [stored];
}
