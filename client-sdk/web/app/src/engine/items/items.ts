import type { FiledItem, FolderEdit } from "@custodian/client/folders";
import type { AttributeId, VaultCard, VaultItem, VaultQuota, VaultShare } from "@custodian/client/vault";
import { ProblemError } from "../../bridge/problem.js";
import type { OpenVault } from "../account/session.js";
import { filingOf, type Listing } from "./filing.js";
import { FreeNames } from "./names.js";
import { isAmong } from "./repeats.js";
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

/** The person's facts and files. */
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

  /** @param form All tries of one form store one item, also if the person corrects it in between. */
  async addFact(wish: string, text: string, folder: string, form: string): Promise<void> {
    const id = this.#newIds.get(form) ?? this.session.vault.newId();
    this.#newIds.set(form, id);
    const name = await this.#free(wish, { id, folder });
    await this.session.change(async (vault) => {
      await vault.put(text, { name, type: FACT }, { id });
      if (folder !== "") {
        filingOf(this.session).fileLater(id, folder);
      }
    });
    // The fact is stored, so the form must not be sent again. The next edit files it.
    await this.edit([]).catch(() => undefined);
  }

  /** Like each new version, it takes the one that the person saw. If there is a newer one by now, it does nothing. */
  async editFact(item: FiledItem, wish: string, text: string): Promise<void> {
    const name = wish === item.name ? wish : await this.#free(wish, item);
    await this.session.change(() => this.#putVersion(item, new Blob([text]), { name, type: FACT }, item.version));
    // If the card has got the name that it had before a renaming, the index would still replace that name.
    if (name !== item.name && name === item.card.name) {
      await this.edit([{ kind: "rename", item: item.id, name }]);
    }
  }

  /** Without an index, this stores the content once more. */
  async rename(item: FiledItem, wish: string): Promise<void> {
    const name = await this.#free(wish, item);
    if (!(await this.list()).canFile) {
      return this.bringBack({ ...item, name }, item);
    }
    await this.edit([{ kind: "rename", item: item.id, name }]);
    this.transfers?.noteName(item.id, name);
  }

  /** Stores the content of a version as the newest one, through memory. */
  async bringBack(item: FiledItem, { version, card }: VaultItem): Promise<void> {
    await this.session.change(async (vault) => {
      await vault.refresh();
      const { data } = await vault.getVersion(item.id, version);
      await this.#putVersion(item, data, { ...card, name: item.name || "?" }, version);
    });
  }

  /** @returns The new names of the items that got a number. */
  async edit(edits: readonly FolderEdit[]): Promise<string[]> {
    return filingOf(this.session).edit(edits);
  }

  /** Deletes items of the trash for good. It fails if another device has taken one out; the others are deleted then. */
  async emptyTrash(seen: readonly Pick<VaultItem, "id" | "version">[]): Promise<void> {
    await this.session.change(async (vault) => {
      await (await filingOf(this.session).folders()).emptyTrash(seen);
      const left = new Set(vault.list().map(({ id }) => id));
      if (seen.some(({ id }) => left.has(id))) {
        throw ProblemError.of("vault.outdated");
      }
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
    return new FreeNames(items.filter(({ id }) => id !== own.id)).take(wish, own.folder);
  }
}
