/** A user who makes recovery sheets, and the people who hold them. */
import { expect } from "vitest";
import { CustodianSet } from "../../src/entries/custody.js";
import { makeRoot } from "../../src/entries/new-key.js";
import {
  beginSheet,
  listSheets,
  type NewSheetOptions,
  type OpenedSheet,
  type OwnerOptions,
  type OwnSheet,
  SheetCode,
  SheetHolder,
  type SheetHolderOptions,
} from "../../src/entries/sheets.js";
import { VaultClient } from "../../src/entries/vault.js";
import { Line } from "./line.js";
import { PATIENT, realm, User } from "./user.js";

export const ALL = realm.set.nodes.map(({ node_id }) => node_id);

/** The shortest wait of the tests' nodes. Every other sheet of a test waits for days, so no test races its wait. */
export const SHORT = { waitMs: 1000 };

export type PrintedSheet = OwnSheet & { code: string };

/** A later set file: the last two of the five nodes have left. A gone one gets an address under `.invalid`. */
export function setWithLeavers(how: "retired" | "gone" | "unknown"): object {
  const [staying, leaving] = [realm.set.nodes.slice(0, 3), how === "unknown" ? [] : realm.set.nodes.slice(3)];
  const left = leaving.map((node) => ({ ...node, retired: true, ...(how === "gone" && { address: `https://${node.node_id}.invalid` }) }));
  return { ...realm.set, nodes: [...staying, ...left] };
}

export class SheetOwner {
  readonly user = new User();
  readonly line = new Line();
  readonly custodians = this.user.device({ fetch: this.line.fetch });
  readonly key = makeRoot("custodians");
  vault: VaultClient | undefined;

  static async withVault(): Promise<SheetOwner & { vault: VaultClient }> {
    const owner = new SheetOwner();
    return Object.assign(owner, { vault: await VaultClient.open(owner.key, owner.user.vaultOptions({ fetch: owner.line.fetch })) });
  }

  async print(options: Partial<NewSheetOptions> = {}): Promise<PrintedSheet> {
    return printSheet(this, options);
  }

  async sheets(): Promise<readonly OwnSheet[]> {
    return (await listSheets(this.user.device(), { key: this.key })).sheets;
  }

  /** The names of the sheets whose passes the vault has. */
  async passes(): Promise<string[]> {
    return (await this.vault!.passes.list()).map(({ set }) => set);
  }
}

export async function printSheet(owner: OwnerOptions, options: Partial<NewSheetOptions> = {}): Promise<PrintedSheet> {
  const draft = await beginSheet({ ...owner, kind: "trusted", ...options });
  const code = draft.code.format();
  return { ...(await draft.finish(code.slice(-4)).finally(() => draft.dispose())), code };
}

/** Somebody on a new device. */
export function holderOf({ code }: { code: string }, options: SheetHolderOptions = {}, set: object = realm.set): SheetHolder {
  return new SheetHolder(CustodianSet.parse(set, { trust: "browser" }), SheetCode.parse(code), { ...PATIENT, ...options });
}

/** Only the nodes know when they open, so it asks until they say so. */
export async function claimAndOpen(holder: SheetHolder): Promise<OpenedSheet> {
  await holder.claim();
  await expect.poll(async () => (await holder.check()).state, { timeout: PATIENT.patienceMs, interval: 250 }).toBe("open");
  return holder.open();
}

export async function openVaultBy(sheet: OpenedSheet): Promise<VaultClient> {
  return VaultClient.openWithSheet(sheet, { vault: new User().vaultOptions().vault, ...PATIENT });
}
