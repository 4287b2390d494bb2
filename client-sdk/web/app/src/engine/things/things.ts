import type { AttributeId, VaultItem, VaultQuota } from "@custodian/client/vault";
import { ProblemError } from "../../bridge/problem.js";
import type { OpenVault } from "../account/session.js";
import { FreeNames } from "./names.js";

/** As the command `custody` stores a text. */
export const FACT = "text/plain; charset=utf-8";

export interface Thing {
  readonly newest: VaultItem;
  /** The newest of them first. */
  readonly older: readonly VaultItem[];
  /** The version of each share that has not ended. */
  readonly sharedVersions: readonly number[];
}

/** The person's facts and files. */
export class Things {
  constructor(private readonly session: OpenVault) {}

  /** The newest version of each, in the order of their names. */
  list(): VaultItem[] {
    return this.session.vault.list();
  }

  room(): VaultQuota | undefined {
    return this.session.vault.quota;
  }

  /** Null if the vault has no such thing. */
  async find(id: AttributeId): Promise<Thing | null> {
    const { vault } = this.session;
    const shares = vault.isOpenedWithSheet ? [] : await vault.shares.list();
    const newest = vault.list().find((item) => item.id === id);
    const older = vault.listOldVersions().filter((item) => item.id === id);
    const sharedVersions = shares
      .filter(({ attribute, withdrawn, until }) => attribute === id && !withdrawn && until > vault.now)
      .map(({ version }) => version);
    return newest ? { newest, older: older.sort((one, other) => other.version - one.version), sharedVersions } : null;
  }

  /** For small things: the content comes in memory. */
  async read(id: AttributeId, version: number): Promise<Blob> {
    return (await this.session.vault.getVersion(id, version)).data;
  }

  async addFact(name: string, text: string): Promise<VaultItem> {
    return this.session.change((vault) => vault.put(text, { name: this.#free(name), type: FACT }));
  }

  /** Like each change of a thing, it takes the version that the person saw. If there is a newer one by now, it does nothing. */
  async editFact({ id, version: seen }: VaultItem, name: string, text: string): Promise<VaultItem> {
    return this.session.change((vault) => vault.putVersion(id, text, { name: this.#free(name, id), type: FACT }, { seen }));
  }

  /** A name is signed with its version. So this stores the content once more, through memory. */
  async rename({ id, version: seen, card }: VaultItem, name: string): Promise<VaultItem> {
    return this.session.change(async (vault) => {
      await vault.refresh();
      const { data } = await vault.getVersion(id, seen);
      return vault.putVersion(id, data, { ...card, name: this.#free(name, id) }, { seen });
    });
  }

  async remove({ id, version: seen }: VaultItem): Promise<void> {
    if (this.list().some((item) => item.id === id && item.version !== seen)) {
      throw ProblemError.of("vault.outdated");
    }
    return this.session.change((vault) => vault.remove(id));
  }

  async removeOldVersions(id: AttributeId, versions: readonly number[]): Promise<void> {
    return this.session.change((vault) => vault.removeOldVersions(id, versions));
  }

  #free(name: string, own?: AttributeId): string {
    return new FreeNames(this.list().flatMap(({ id, card }) => (id === own ? [] : card.name))).take(name);
  }
}
