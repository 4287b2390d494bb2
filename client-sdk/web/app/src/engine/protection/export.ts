import type { VaultClient, VaultItem } from "@custodian/client/vault";
import { makeZip } from "client-zip";
import { FileNames } from "../../bridge/file-names.js";
import { type Problem, problemOf } from "../../bridge/problem.js";
import type { OpenVault } from "../account/session.js";

/** The names of the zip's two folders, in the person's language. */
export interface ExportFolders {
  readonly things: string;
  readonly earlier: string;
}

/** A version that could not be read. The zip has all others. */
export interface Missing {
  readonly item: VaultItem;
  readonly problem: Problem;
}

type Report = (share: number) => void;

interface Entry {
  readonly path: string;
  readonly item: VaultItem;
}

/** The export waits for a vault that does not answer, for a minute in all. The app does not lock itself meanwhile. */
const PAUSES_MS = [1000, 2000, 3000, 4000, 10_000, 10_000, 15_000, 15_000];

/** A version can fail for ever with a problem that usually passes, while the vault answers all else. */
const MOST_TRIES = 3;

/** Everything in the vault as one zip, not encrypted. */
export class Export {
  #running: AbortController | undefined;

  constructor(
    private readonly session: OpenVault,
    private readonly pausesMs: readonly number[] = PAUSES_MS,
  ) {}

  /** The memory does not grow with the vault. After a failure, the file has no part of the zip. */
  async toFile(file: FileSystemFileHandle, folders: ExportFolders, report: Report): Promise<Missing[]> {
    return this.#write(() => file.createWritable(), folders, report);
  }

  /** For a browser that lets no page write a file. */
  async toBlob(folders: ExportFolders, report: Report): Promise<{ zip: Blob; missing: Missing[] }> {
    const parts: Blob[] = [];
    const into = new WritableStream<Uint8Array>({ write: (part) => void parts.push(new Blob([part as Uint8Array<ArrayBuffer>])) });
    const missing = await this.#write(() => Promise.resolve(into), folders, report);
    return { zip: new Blob(parts), missing };
  }

  cancel(): void {
    this.#running?.abort();
  }

  async #write(open: () => Promise<WritableStream<Uint8Array>>, folders: ExportFolders, report: Report): Promise<Missing[]> {
    const { vault, account } = this.session;
    const { signal } = (this.#running = new AbortController());
    return account.busy(async () => {
      await vault.refresh();
      const packing = new Packing(vault, signal, this.pausesMs);
      const file = await open();
      await makeZip(packing.files(entriesOf(vault, folders), report)).pipeTo(file, { signal });
      return packing.missing;
    });
  }
}

/** Reads the files of one zip. */
class Packing {
  readonly missing: Missing[] = [];

  constructor(
    private readonly vault: VaultClient,
    private readonly signal: AbortSignal,
    private readonly pausesMs: readonly number[],
  ) {}

  /** The zip asks for a file only when it has the one before. */
  async *files(
    entries: readonly Entry[],
    report: Report,
  ): AsyncGenerator<{ name: string; lastModified?: Date; input: ReadableStream<Uint8Array> | string }> {
    const total = entries.reduce((sum, { item }) => sum + item.size + 1, 0);
    const packed: Entry[] = [];
    let done = 0;
    for (const { path, item } of entries) {
      const input = await this.#read(item, (bytes) => report((done + Math.min(bytes, item.size)) / total));
      if (input) {
        yield { name: path, lastModified: item.changed, input };
        packed.push({ path, item });
      }
      report((done += item.size + 1) / total);
    }
    yield { name: "contents.json", input: await contentsOf(this.vault, packed, this.missing) };
  }

  /** Undefined if the version is missing. Throws if nothing else can be read either. */
  async #read(item: VaultItem, onBytes: (bytes: number) => void): Promise<ReadableStream<Uint8Array> | undefined> {
    for (let tries = 1; ; tries++) {
      try {
        return await this.#begin(item, onBytes);
      } catch (thrown) {
        await this.#awaitVault();
        const problem = problemOf(thrown);
        if (!isPassing(problem) || tries === MOST_TRIES) {
          this.missing.push({ item, problem });
          return undefined;
        }
      }
    }
  }

  /** A zip cannot take a file back. So this ends only when the whole ciphertext has passed its check, and its first piece is decrypted. */
  async #begin({ id, version }: VaultItem, onBytes: (bytes: number) => void): Promise<ReadableStream<Uint8Array>> {
    const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>({}, {}, { highWaterMark: 1 });
    return new Promise((resolve, reject) => {
      this.vault
        .getVersion(id, version, {
          into: writable,
          signal: this.signal,
          progress: ({ stage, bytes }) => (stage === "decrypting" ? resolve(readable) : onBytes(bytes)),
        })
        .catch(reject);
    });
  }

  async #awaitVault(): Promise<void> {
    for (let pauses = 0; ; pauses++) {
      this.signal.throwIfAborted();
      try {
        await this.vault.refresh();
        return;
      } catch (thrown) {
        if (!isPassing(problemOf(thrown)) || pauses === this.pausesMs.length) {
          throw thrown;
        }
      }
      await new Promise((resolve) => {
        setTimeout(resolve, this.pausesMs[pauses]);
        this.signal.addEventListener("abort", resolve);
      });
    }
  }
}

function isPassing({ kind }: Problem): boolean {
  return kind === "offline" || kind === "vault.unavailable";
}

function entriesOf(vault: VaultClient, { things, earlier }: ExportFolders): Entry[] {
  const [newest, older] = [new FileNames(), new FileNames()];
  return [
    ...vault.list().map((item) => ({ item, path: `${things}/${newest.take(item.card)}` })),
    ...vault.listOldVersions().map((item) => ({ item, path: `${earlier}/${older.take(item.card, ` v${item.version}`)}` })),
  ];
}

/** The whole names, which a file's name may not hold, and what is no file. */
async function contentsOf(vault: VaultClient, packed: readonly Entry[], failed: readonly Missing[]): Promise<string> {
  const described = ({ id, version, card, changed }: VaultItem): object => ({ id, version, ...card, changed });
  const things = packed.map(({ path, item }) => ({ path, ...described(item) }));
  const missing = failed.map(({ item, problem }) => ({ ...described(item), reason: problem.detail }));
  if (vault.isOpenedWithSheet) {
    return JSON.stringify({ missing, things }, undefined, 2);
  }
  const shares = (await vault.shares.list()).map(({ attribute, version, reader, from, until, withdrawn, consent, question }) => ({
    thing: attribute,
    version,
    with: question?.domain ?? reader.name,
    from,
    until,
    withdrawn,
    consent,
  }));
  return JSON.stringify({ missing, things, contacts: (await vault.contacts.list()).map(({ name }) => name), shares }, undefined, 2);
}
