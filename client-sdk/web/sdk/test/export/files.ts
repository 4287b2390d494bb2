import { type ExportOptions, type ImportFile, VaultExport } from "../../src/entries/export.js";
import { VaultFolders } from "../../src/entries/folders.js";
import type { VaultClient } from "../../src/entries/vault.js";

/** Texts by their paths. */
export type Files = Record<string, string>;

export async function exported(vault: VaultClient, options: ExportOptions = {}) {
  const all = new VaultExport(vault, options);
  const [files, directories]: [Files, string[]] = [{}, []];
  for await (const { path, content } of all.entries()) {
    if (content === undefined) {
      directories.push(path);
    } else {
      files[path] = await new Response(content).text();
    }
  }
  return { files, directories, list: JSON.parse(files["list.json"]!), missing: all.missing };
}

export function filesOf(files: Files): ImportFile[] {
  return Object.entries(files).map(([path, text]) => ({ path, size: Buffer.byteLength(text), read: async () => new Blob([text]) }));
}

/** An export with these entries. The content of each file is its `text`. */
export function exportOf(entries: readonly { text: string; [field: string]: unknown }[], rest: object = {}): Files {
  const items = entries.map(({ text, ...fields }, at) => ({
    path: `attributes/${at}`,
    name: text,
    type: "text/plain",
    id: `${at}A`.padStart(22, "A"),
    version: 1,
    size: Buffer.byteLength(text),
    changed: new Date(at).toISOString(),
    ...fields,
  }));
  return { "list.json": JSON.stringify({ items, ...rest }), ...Object.fromEntries(items.map(({ path }, at) => [path, entries[at]!.text])) };
}

/** All that an owner sees, without the ids. */
export async function viewOf(vault: VaultClient) {
  await vault.refresh();
  const folders = await VaultFolders.open(vault);
  const items = [...folders.list(), ...folders.listTrash()].map(async (item) => {
    const versions = [...vault.listOldVersions().filter(({ id }) => id === item.id), item].sort(
      (one, other) => one.version - other.version,
    );
    const texts = await Promise.all(versions.map(async ({ id, version }) => (await vault.getVersion(id, version)).data.text()));
    return `${"trashed" in item ? "trash: " : ""}${item.folder}/${item.name} = ${texts.join(", ")}`;
  });
  return { folders: folders.listFolders(), items: (await Promise.all(items)).sort() };
}

/** Stores facts and files in folders, with an old version, a new name, an empty folder, and a deleted folder in the trash. */
export async function furnish(vault: VaultClient): Promise<void> {
  const address = await vault.put("Old Street 1", { name: "Address", type: "text/plain; charset=utf-8" });
  await vault.putVersion(address.id, "New Street 2", address.card);
  const scan = await vault.put("a scan", { name: "scan.pdf", file: "scan.pdf", type: "application/pdf" });
  const bill = await vault.put("paid", { name: "Bill" });
  await (
    await VaultFolders.open(vault)
  ).edit([
    { kind: "move", items: [scan.id], to: "Behörden/Taxes: 2024" },
    { kind: "rename", item: scan.id, name: "Assessment" },
    { kind: "move", items: [bill.id], to: "Gone" },
    { kind: "trashFolder", path: "Gone" },
    { kind: "makeFolder", path: "Empty" },
  ]);
}

export const FURNISHED = {
  folders: ["Behörden", "Behörden/Taxes: 2024", "Empty"],
  items: ["/Address = Old Street 1, New Street 2", "Behörden/Taxes: 2024/Assessment = a scan", "trash: Gone/Bill = paid"],
};
