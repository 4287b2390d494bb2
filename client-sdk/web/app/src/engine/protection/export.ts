import type { VaultClient, VaultItem } from "@custodian/client/vault";
import { makeZip } from "client-zip";
import type { Session } from "../session.js";
import { FileNames } from "./file-names.js";

/** The names of the zip's two folders, in the person's language. */
export interface ExportFolders {
  readonly things: string;
  readonly earlier: string;
}

type Report = (share: number) => void;

interface Entry {
  readonly path: string;
  readonly item: VaultItem;
}

/** Everything in the vault as one zip, not encrypted. */
export class Export {
  #running: AbortController | undefined;

  constructor(private readonly session: Session) {}

  /** The memory does not grow with the vault. After a failure, the file has no part of the zip. */
  async toFile(file: FileSystemFileHandle, folders: ExportFolders, report: Report): Promise<void> {
    return this.#write(() => file.createWritable(), folders, report);
  }

  /** For a browser that lets no page write a file. */
  async toBlob(folders: ExportFolders, report: Report): Promise<Blob> {
    const parts: Blob[] = [];
    const into = new WritableStream<Uint8Array>({ write: (part) => void parts.push(new Blob([part as Uint8Array<ArrayBuffer>])) });
    await this.#write(() => Promise.resolve(into), folders, report);
    return new Blob(parts);
  }

  cancel(): void {
    this.#running?.abort();
  }

  async #write(open: () => Promise<WritableStream<Uint8Array>>, folders: ExportFolders, report: Report): Promise<void> {
    const { vault, account } = this.session;
    const { signal } = (this.#running = new AbortController());
    return account.busy(async () => {
      await vault.refresh();
      await makeZip(filesOf(vault, entriesOf(vault, folders), signal, report)).pipeTo(await open(), { signal });
    });
  }
}

function entriesOf(vault: VaultClient, { things, earlier }: ExportFolders): Entry[] {
  const [newest, older] = [new FileNames(), new FileNames()];
  return [
    ...vault.list().map((item) => ({ item, path: `${things}/${newest.take(item.card)}` })),
    ...vault.listOldVersions().map((item) => ({ item, path: `${earlier}/${older.take(item.card, ` v${item.version}`)}` })),
  ];
}

/** The zip asks for a file only when it has the one before. */
async function* filesOf(
  vault: VaultClient,
  entries: readonly Entry[],
  signal: AbortSignal,
  report: Report,
): AsyncGenerator<{ name: string; lastModified?: Date; input: ReadableStream<Uint8Array> }> {
  yield { name: "contents.json", input: new Blob([await contentsOf(vault, entries)]).stream() };
  const total = entries.reduce((sum, { item }) => sum + item.size + 1, 0);
  let done = 0;
  for (const { path, item } of entries) {
    const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>();
    vault
      .getVersion(item.id, item.version, {
        into: writable,
        signal,
        progress: ({ stage, bytes }) => stage === "downloading" && report((done + Math.min(bytes, item.size)) / total),
      })
      // The SDK leaves the stream alone if it fails before the first byte.
      .catch((thrown: unknown) => writable.abort(thrown).catch(() => undefined));
    yield { name: path, lastModified: item.changed, input: readable };
    report((done += item.size + 1) / total);
  }
}

/** The whole names, which a file's name may not hold, and what is no file. */
async function contentsOf(vault: VaultClient, entries: readonly Entry[]): Promise<string> {
  const things = entries.map(({ path, item: { id, version, card, changed } }) => ({ path, id, version, ...card, changed }));
  const shares = (await vault.shares.list()).map(({ attribute, version, reader, from, until, withdrawn, consent, question }) => ({
    thing: attribute,
    version,
    with: question?.domain ?? reader.name,
    from,
    until,
    withdrawn,
    consent,
  }));
  return JSON.stringify({ things, contacts: (await vault.contacts.list()).map(({ name }) => name), shares }, undefined, 2);
}
