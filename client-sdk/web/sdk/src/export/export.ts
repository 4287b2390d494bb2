import { pause } from "../base/time.js";
import { VaultFolders } from "../folders/folders.js";
import type { FiledItem, TrashedItem } from "../folders/results.js";
import type { VaultClient } from "../vault/client.js";
import { isFailure, VaultError } from "../vault/errors.js";
import { openPadded, orNothing } from "../vault/formats/jose.js";
import { withAnyOwn } from "../vault/formats/keyring.js";
import type { VaultContact, VaultItem } from "../vault/results.js";
import { openGiven } from "../vault/sharing/given.js";
import { openGrants } from "../vault/sharing/received.js";
import { itemsDirectoryOf, type PlacedVersion, placeVersions } from "./layout.js";
import { fileNameOf, keyOf } from "./names.js";
import { PlainPaths } from "./plain-paths.js";
import { jsonOf, textOfHistory, textOfGiven, textOfReceived } from "./texts.js";

/** The export waits for a vault that does not answer, for a minute in all. */
const PAUSES_MS = [1000, 2000, 3000, 4000, 10_000, 10_000, 15_000, 15_000];

/** How often the export tries to read one part. Without a limit, a part that is always `unavailable` would block the whole export. */
const MOST_TRIES = 3;

const PARTS = { folders: "your folders", received: "what others share with you", history: "your history" };

const NOTE: MissingNote = {
  name: "MISSING",
  lead: "These could not be read from the vault, and are missing here:",
  folders: PARTS.folders,
};

/** A file or a directory of an export. */
export interface ExportEntry {
  /** With `/` between its names. That of a directory ends with `/`. */
  readonly path: string;
  readonly changed?: Date;
  /** A directory has none. Read it to its end before you ask for the next entry. */
  readonly content?: ReadableStream<Uint8Array> | string;
}

/** Something that could not be read. The export has all else. */
export interface MissingPart {
  readonly what: VaultItem | "folders" | "received" | "history";
  readonly error: VaultError;
}

/** The words of the text file in which a plain download names what it lacks. */
export interface MissingNote {
  /** Without an ending. */
  readonly name: string;
  /** Its first line. */
  readonly lead: string;
  /** What it calls the folders, if those cannot be read. */
  readonly folders: string;
}

export interface ExportOptions {
  /** Gets a number from 0 to 1. */
  readonly progress?: (share: number) => void;
  readonly signal?: AbortSignal;
  /** The pauses between the tries to reach a vault that does not answer. Default a minute in all. */
  readonly pausesMs?: readonly number[];
}

/**
 * Everything in a vault as files, not encrypted (export.md). Memory does not grow with the contents. Use one object for one export.
 *
 * ```ts
 * const all = new VaultExport(vault);
 * for await (const { path, content } of all.entries()) await save(path, content);
 * if (all.missing.length > 0) warn(all.missing);
 * ```
 */
export class VaultExport {
  readonly #vault: VaultClient;
  readonly #options: ExportOptions;
  readonly #missing: MissingPart[] = [];
  readonly #withoutReceipt: { what: string; why: string }[] = [];
  readonly #grantFiles = new Set<string>();

  constructor(vault: VaultClient, options: ExportOptions = {}) {
    [this.#vault, this.#options] = [vault, options];
  }

  /** Whole after the last entry. Show it to the user, who may otherwise delete the vault. */
  get missing(): readonly MissingPart[] {
    return this.#missing;
  }

  /** Fails only if nothing can be read any more. The list comes last, so an export without it did not end. */
  async *entries(): AsyncGenerator<ExportEntry> {
    const vault = this.#vault;
    const { filed, trash, folders } = await this.#list();
    const versions = placeVersions([...filed, ...trash], vault.listOldVersions());
    for (const directory of new Set([
      ...["", ...folders].map(itemsDirectoryOf),
      "consents",
      ...(vault.isOpenedWithSheet ? [] : ["received"]),
    ])) {
      yield { path: `${directory}/` };
    }
    const items = yield* this.#versions(versions);
    yield* this.#given(new Map(versions.map(({ item }) => [`${item.id} ${item.version}`, item.card.name])));
    if (!vault.isOpenedWithSheet) {
      yield* this.#received();
      const history = await this.#read("history", () => vault.history(this.#options));
      yield* history ? [{ path: "history.txt", content: textOfHistory(history) }] : [];
    }
    const contacts = vault.isOpenedWithSheet ? [] : (await vault.contacts.list()).map(({ name }) => name);
    const missing = this.#missing.map(({ what, error }) => ({
      what: typeof what === "string" ? PARTS[what] : `${what.card.name}, version ${what.version}`,
      why: error.message,
    }));
    yield { path: "list.json", content: jsonOf({ items, missing, without_receipt: this.#withoutReceipt, folders, contacts }) };
  }

  /**
   * The plain download, for people: the newest version of each item, in its folder and under its name. It has no earlier versions and no
   * trash, and cannot be imported. Tell the user so. If something is missing, a last file names it.
   */
  async *plainEntries(note = NOTE): AsyncGenerator<ExportEntry> {
    const { filed, folders } = await this.#list();
    const paths = new PlainPaths();
    for (const path of new Set(folders.map((folder) => paths.ofFolder(folder)))) {
      yield { path };
    }
    const placed = filed
      .sort((one, other) => one.changed.getTime() - other.changed.getTime() || (one.id < other.id ? -1 : 1))
      .map((item) => ({ item, entry: { path: paths.ofItem(item.folder, item.name, item.card) } }));
    yield* this.#versions(placed);
    if (this.#missing.length > 0) {
      const pathOf = new Map<MissingPart["what"], string>(placed.map(({ item, entry }) => [item, entry.path]));
      const lines = this.#missing.map(({ what, error }) => `${pathOf.get(what) ?? note.folders}: ${error.message}\n`);
      yield { path: paths.ofItem("", note.name, { type: "text/plain" }), content: `${note.lead}\n${lines.join("")}` };
    }
  }

  /** The newest versions. If the index cannot be read, all lie at the top, also those from the trash. */
  async #list(): Promise<{ filed: FiledItem[]; trash: TrashedItem[]; folders: string[] }> {
    const vault = this.#vault;
    await vault.refresh();
    const index = await this.#read("folders", () => openFolders(vault));
    return index
      ? { filed: index.list(), trash: index.listTrash(), folders: index.listFolders() }
      : { filed: vault.list().map((item) => ({ ...item, name: item.card.name, folder: "" })), trash: [], folders: [] };
  }

  /** Returns the list's entries of those that could be read. */
  async *#versions(versions: readonly PlacedVersion[]): AsyncGenerator<ExportEntry, object[]> {
    const { progress } = this.#options;
    const total = versions.reduce((sum, { item }) => sum + item.size + 1, 0);
    const written: object[] = [];
    let done = 0;
    for (const { item, entry } of versions) {
      const content = await this.#read(item, () => this.#begin(item, (bytes) => progress?.((done + Math.min(bytes, item.size)) / total)));
      if (content) {
        yield { path: entry.path, changed: item.changed, content };
        written.push(entry);
      }
      done += item.size + 1;
      progress?.(done / total);
    }
    return written;
  }

  /** A zip cannot take a file back. So this ends only when the whole ciphertext has passed its check, and its first piece is decrypted. */
  async #begin({ id, version }: VaultItem, onBytes: (bytes: number) => void): Promise<ReadableStream<Uint8Array>> {
    const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>({}, {}, { highWaterMark: 1 });
    return new Promise((resolve, reject) => {
      this.#vault
        .getVersion(id, version, {
          into: writable,
          signal: this.#options.signal,
          progress: ({ stage, bytes }) => (stage === "decrypting" ? resolve(readable) : onBytes(bytes)),
        })
        .catch(reject);
    });
  }

  async *#given(names: ReadonlyMap<string, string>): AsyncGenerator<ExportEntry> {
    const { reading } = this.#vault;
    const [{ given }, keyring] = [reading.state, await reading.openKeyring()];
    const sealed = new Map(given.map(({ signed, consent }) => [signed, consent]));
    for (const { share } of await openGiven(given, keyring)) {
      const signed = await orNothing(withAnyOwn(keyring, (own) => openPadded("consent", sealed.get(share.signedGrant) ?? "", own)));
      yield* this.#grant("given", share.reader, share, textOfGiven(share, names.get(`${share.attribute} ${share.version}`), signed));
    }
  }

  /** A reader's proofs. If an owner deletes their account, the vault forgets these. */
  async *#received(): AsyncGenerator<ExportEntry> {
    const { session } = this.#vault;
    const consents = new Map<string, Uint8Array>();
    for (const item of (await this.#read("received", async () => openGrants(session, await session.openKeyring(), consents)))?.items ??
      []) {
      yield* this.#grant("received", item.owner, item, textOfReceived(item, consents.get(item.signedGrant)));
    }
  }

  async *#grant(
    side: "given" | "received",
    other: VaultContact,
    grant: { id: string; signedGrant: string },
    text: string,
  ): AsyncGenerator<ExportEntry> {
    const fileOf = (id: string, ending = ".txt"): string => fileNameOf(other.name, id, ending);
    let { id } = grant;
    for (let number = 2; this.#grantFiles.has(keyOf(side + fileOf(id))); number++) {
      id = `${grant.id} (${number})`;
    }
    this.#grantFiles.add(keyOf(side + fileOf(id)));
    yield { path: `${side === "given" ? "consents" : side}/${fileOf(id)}`, content: text };
    if (!this.#vault.isOpenedWithSheet) {
      const receipt = await this.#try(() => this.#vault.getReceiptOfSigned(grant.signedGrant));
      if (receipt instanceof VaultError) {
        this.#withoutReceipt.push({ what: fileOf(id), why: receipt.message });
      } else {
        yield { path: `receipts/${side}/${fileOf(id, ".json")}`, content: receipt.json };
      }
    }
  }

  /** Undefined if it is missing. */
  async #read<T>(what: MissingPart["what"], read: () => Promise<T>): Promise<T | undefined> {
    const result = await this.#try(read);
    if (result instanceof VaultError) {
      this.#missing.push({ what, error: result });
      return undefined;
    }
    return result;
  }

  /** Throws if nothing else can be read either. */
  async #try<T>(read: () => Promise<T>): Promise<T | VaultError> {
    for (let tries = 1; ; tries++) {
      this.#options.signal?.throwIfAborted();
      try {
        return await read();
      } catch (thrown) {
        if (!(thrown instanceof VaultError)) {
          throw thrown;
        }
        await this.#awaitVault();
        if (thrown.failure !== "unavailable" || tries === MOST_TRIES) {
          return thrown;
        }
      }
    }
  }

  async #awaitVault(): Promise<void> {
    const { signal, pausesMs = PAUSES_MS } = this.#options;
    for (let pauses = 0; ; pauses++) {
      signal?.throwIfAborted();
      try {
        await this.#vault.refresh();
        return;
      } catch (thrown) {
        if (!isFailure(thrown, "unavailable") || pauses === pausesMs.length) {
          throw thrown;
        }
      }
      await pause(pausesMs[pauses] ?? 0, signal);
    }
  }
}

async function openFolders(vault: VaultClient): Promise<VaultFolders> {
  const folders = await VaultFolders.open(vault);
  if (folders.state === "damaged" || folders.state === "newer") {
    throw new VaultError("refused", folders.state === "newer" ? "a later release has written the folders" : "the folders cannot be read");
  }
  return folders;
}
