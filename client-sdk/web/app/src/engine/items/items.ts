import type { FiledItem, FolderEdit } from "@custodian/client/folders";
import type { AttributeId, VaultItem, VaultQuota, VaultShare } from "@custodian/client/vault";
import { ProblemError } from "../../bridge/problem.js";
import type { OpenVault } from "../account/session.js";
import { filingOf, type Listing } from "./filing.js";
import { FreeNames } from "./names.js";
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
}

/** The person's facts and files. */
export class Items {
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
    return newest ? { newest, isInTrash: trashed !== undefined, older, sharedVersions } : null;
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

  async addFact(wish: string, text: string, folder: string): Promise<void> {
    const name = await this.#free(wish, { folder });
    await this.session.change(async (vault) => {
      const { id } = await vault.put(text, { name, type: FACT });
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
    await this.session.change((vault) => vault.putVersion(item.id, text, { name, type: FACT }, { seen: item.version }));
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
  async bringBack({ id, version: seen, name }: FiledItem, { version, card }: VaultItem): Promise<void> {
    await this.session.change(async (vault) => {
      await vault.refresh();
      const { data } = await vault.getVersion(id, version);
      await vault.putVersion(id, data, { ...card, name: name || "?" }, { seen });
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
    return this.session.change((vault) => vault.remove(id));
  }

  async removeOldVersions(id: AttributeId, versions: readonly number[]): Promise<void> {
    return this.session.change((vault) => vault.removeOldVersions(id, versions));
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
