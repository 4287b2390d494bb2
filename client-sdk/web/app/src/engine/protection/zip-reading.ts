/** The files of a zip that anybody may have made (export.md, section 4). */
import { ImportError, type ImportFile, type ImportOptions, MOST_EXPORT_FILES, VaultImport } from "@custodian/client/export";
import type { VaultClient } from "@custodian/client/vault";
import { BlobReader, ERR_UNSAFE_FILENAME, type FileEntry, ZipReader } from "@zip.js/zip.js/lib/zip-core-custom.js";

const MIB = 1024 * 1024;
const LONGEST_DIRECTORY = 32 * MIB;

/** Documents hardly shrink. A small zip may still hold a few large files of zeros. */
const mostUnpacked = (packed: number): number => 64 * MIB + 100 * packed;

const [STORED, DEFLATED] = [0, 8];
const LOCAL_HEADER = 30;

/** The library reads the zip's directory in one piece, and all else in small ones. */
class CarefulReader extends BlobReader {
  override async readUint8Array(offset: number, length: number): Promise<Uint8Array> {
    if (Math.min(length, this.size - offset) > LONGEST_DIRECTORY) {
      throw new ImportError("tooMany", `the zip's directory should have at most ${LONGEST_DIRECTORY} bytes`);
    }
    return super.readUint8Array(offset, length);
  }
}

/**
 * @param source A zip, or its unpacked files by their paths.
 * @throws {ImportError}
 */
export async function readExport(
  vault: VaultClient,
  source: Blob | ReadonlyMap<string, Blob>,
  options: ImportOptions = {},
): Promise<VaultImport> {
  const files =
    source instanceof Blob
      ? await filesOfZip(source, options.signal)
      : Array.from(source, ([path, file]) => ({ path, size: file.size, read: () => Promise.resolve(file) }));
  return VaultImport.read(vault, files, options);
}

/**
 * Reads only the zip's directory.
 * @throws {ImportError}
 */
export async function filesOfZip(zip: Blob, signal?: AbortSignal): Promise<ImportFile[]> {
  const entries = await entriesOf(zip, signal).catch(async (thrown: unknown) => {
    // The directory is at the end, so a zip that was cut short has only its first bytes to show what it is.
    const refusal = (await zip.slice(0, 4).text()) === "PK\x03\x04" ? "damaged" : "notAnExport";
    throw explain(thrown, thrown instanceof Error && thrown.message === ERR_UNSAFE_FILENAME ? "unsafePath" : refusal, "the zip");
  });
  if (entries.reduce((sum, { uncompressedSize }) => sum + uncompressedSize, 0) > mostUnpacked(zip.size)) {
    throw new ImportError("bomb", `a zip of this size should unpack to at most ${mostUnpacked(zip.size)} bytes`);
  }
  entries.sort((one, other) => one.offset - other.offset).forEach((entry, at) => requireSound(entry, entries[at + 1]?.offset ?? zip.size));
  return entries.map((entry) => fileOf(entry, zip));
}

async function entriesOf(zip: Blob, signal?: AbortSignal): Promise<FileEntry[]> {
  const reader = new ZipReader(new CarefulReader(zip), { useWebWorkers: false, checkCrc32: true, checkOverlappingEntry: true });
  const entries: FileEntry[] = [];
  let [stated, seen] = [0, 0];
  for await (const entry of reader.getEntriesGenerator({ onprogress: (_, total) => void (stated = total) })) {
    signal?.throwIfAborted();
    if (Math.max(stated, ++seen) > MOST_EXPORT_FILES) {
      throw new ImportError("tooMany", `the zip should have at most ${MOST_EXPORT_FILES} files and directories`);
    }
    // Windows PowerShell ends the name of a directory with a backslash.
    if (!entry.directory && !entry.filename.endsWith("\\")) {
      entries.push(entry);
    }
  }
  return entries;
}

/** @param next Where the next file begins. */
function requireSound(entry: FileEntry, next: number): void {
  const { compressionMethod: method, compressedSize: packed } = entry;
  if (entry.symlink) {
    throw new ImportError("unsafePath", `${nameOf(entry)} is a symbolic link`);
  }
  if (entry.encrypted || (method !== STORED && method !== DEFLATED)) {
    throw new ImportError("damaged", `${nameOf(entry)} should be stored or deflated, without a password`);
  }
  if (entry.offset + LOCAL_HEADER + packed > next || (method === STORED && packed !== entry.uncompressedSize)) {
    throw new ImportError("damaged", `${nameOf(entry)} overlaps another file, or has another size than the zip says`);
  }
}

function fileOf(entry: FileEntry, zip: Blob): ImportFile {
  let isChecked = false;
  async function unpack(write: (part: Uint8Array<ArrayBuffer>) => void, signal?: AbortSignal): Promise<void> {
    await entry.getData(new WritableStream({ write }), { signal }).catch((thrown: unknown) => {
      throw explain(thrown, "damaged", nameOf(entry));
    });
    isChecked = true;
  }
  return {
    path: entry.filename,
    size: entry.uncompressedSize,
    check: (signal) => unpack(() => undefined, signal),
    async read(signal) {
      const start = entry.localDirectory?.dataOffset;
      // The app's own zips have only stored files. A part of the zip on the disk takes no memory.
      if (isChecked && entry.compressionMethod === STORED && start !== undefined) {
        return zip.slice(start, start + entry.uncompressedSize);
      }
      const parts: Blob[] = [];
      await unpack((part) => parts.push(new Blob([part])), signal);
      return new Blob(parts);
    },
  };
}

/** A `DOMException` says that the person has cancelled, or that the browser cannot read the file. */
function explain(thrown: unknown, refusal: ImportError["refusal"], name: string): unknown {
  return thrown instanceof ImportError || thrown instanceof DOMException || !(thrown instanceof Error)
    ? thrown
    : new ImportError(refusal, `${name}: ${thrown.message}`);
}

function nameOf({ filename }: FileEntry): string {
  return filename.slice(0, 200).replace(/[\p{C}\p{Zl}\p{Zp}]/gu, "?");
}
