/** Finds the list among an export's files, and the file of each entry (export.md, section 3). */
import { FieldError } from "../base/json.js";
import { printable } from "../base/text.js";
import type { Card } from "../vault/formats/item.js";
import { bytesIn } from "../vault/formats/content.js";
import { ImportError } from "./errors.js";
import { type List, type ListEntry, readList } from "./list.js";
import { isSafePath, keyOf, versionIn } from "./names.js";

/** The most files and directories of an export. */
export const MOST_EXPORT_FILES = 100_000;

const LONGEST_LIST = 32 * 1024 * 1024;

// These patterns are for the keys of paths.
const LITTER = /^__macosx\/|(^|\/)(\.ds_store|thumbs\.db|desktop\.ini|\._[^/]*)$/;
const LIST = /(^|\/)(list|contents)\.json$/;
const NOT_IMPORTED = /^((consents|received|receipts)\/|(history\.txt|list\.json|contents\.json)$)/;

/** A file of an export, in a zip or in a folder. */
export interface ImportFile {
  readonly path: string;
  /** In bytes, unpacked. */
  readonly size: number;
  /** Reads the file to its end, keeps nothing, and throws if it is damaged. The import calls it before it stores anything. */
  check?(signal?: AbortSignal): Promise<void>;
  read(signal?: AbortSignal): Promise<Blob>;
}

/** Something that an import leaves out. */
export interface SkippedFile {
  /** A text from the export. */
  readonly name: string;
  /**
   * The list names a file that is `absent`, or has `changed` its size. The list does not name an `unlisted` file. The export itself says
   * that something is `missing`. The vault takes no file that is `tooLarge`.
   */
  readonly reason: "absent" | "changed" | "unlisted" | "missing" | "tooLarge";
}

export interface ListedVersion {
  readonly card: Card;
  readonly file: ImportFile;
}

export interface ListedItem extends Pick<ListEntry, "renamed" | "folder" | "trashed"> {
  /** The oldest first. Never empty. */
  readonly versions: readonly ListedVersion[];
}

export interface Contents {
  readonly items: readonly ListedItem[];
  readonly folders: readonly string[];
  readonly skipped: readonly SkippedFile[];
}

/**
 * @param fits Whether the vault takes a file of this size.
 * @throws {ImportError}
 */
export async function readContents(given: readonly ImportFile[], fits: (size: number) => boolean): Promise<Contents> {
  const files = byKey(given);
  const [key, listFile] = findList(files);
  const top = key.slice(0, key.lastIndexOf("/") + 1);
  const list = await openList(listFile, key.endsWith("list.json") ? "items" : "things");
  const skipped = list.missing.map((name): SkippedFile => ({ name, reason: "missing" }));
  const byVersion = keysByVersion(files);

  const items = groupsOf(list.items).flatMap((entries): ListedItem[] => {
    const versions = entries.flatMap(({ path, id, version, name, type, file: fileName, size, changed }) => {
      // Windows packs names in the machine's own code page, and a zip does not say which that is.
      const found = files.has(top + keyOf(path)) ? top + keyOf(path) : (byVersion.get(`${id} v${version}`) ?? "");
      const file = files.get(found);
      files.delete(found);
      const isChanged = name !== "" && size !== undefined && size !== file?.size;
      if (!file || isChanged || !fits(file.size)) {
        skipped.push({ name: path, reason: !file ? "absent" : isChanged ? "changed" : "tooLarge" });
        return [];
      }
      return [{ file, card: { name: name || "?", type, file: fileName, size: file.size, changed } }];
    });
    const { renamed, folder, trashed } = entries.at(-1) ?? {};
    return versions.length > 0 ? [{ versions, renamed, folder, trashed }] : [];
  });

  const unlisted = [...files].filter(([other]) => !(other.startsWith(top) && NOT_IMPORTED.test(other.slice(top.length))));
  return {
    items,
    folders: list.folders,
    skipped: [...skipped, ...unlisted.map(([, { path }]): SkippedFile => ({ name: path, reason: "unlisted" }))],
  };
}

function byKey(given: readonly ImportFile[]): Map<string, ImportFile> {
  if (given.length > MOST_EXPORT_FILES) {
    throw new ImportError("tooMany", `an export should have at most ${MOST_EXPORT_FILES} files`);
  }
  const files = new Map<string, ImportFile>();
  for (const file of given) {
    const key = keyOf(file.path);
    if (!isSafePath(file.path)) {
      throw new ImportError("unsafePath", `the path ${printable(file.path)} leads out of the export`);
    }
    if (files.has(key)) {
      throw new ImportError("duplicate", `the export has the file ${printable(file.path)} twice`);
    }
    if (!LITTER.test(key)) {
      files.set(key, file);
    }
  }
  return files;
}

/** The key of each file by its `ID vN`. Undefined if several files have the same. */
function keysByVersion(files: ReadonlyMap<string, ImportFile>): Map<string, string | undefined> {
  const keys = new Map<string, string | undefined>();
  for (const [key, { path }] of files) {
    const version = versionIn(path);
    if (version) {
      keys.set(version, keys.has(version) ? undefined : key);
    }
  }
  return keys;
}

function findList(files: ReadonlyMap<string, ImportFile>): [key: string, file: ImportFile] {
  const lists = [...files].filter(([key]) => LIST.test(key)).map(([key, file]) => ({ key, file, depth: key.split("/").length }));
  const fewest = lists.reduce((least, { depth }) => Math.min(least, depth), Infinity);
  const highest = lists.filter(({ depth }) => depth === fewest);
  const list = highest.find(({ key }) => key.endsWith("list.json")) ?? highest[0];
  if (!list) {
    throw new ImportError("notAnExport", "there is no list.json, so this is no export, or one that did not end");
  }
  if (new Set(highest.map(({ key }) => key.replace(LIST, ""))).size > 1) {
    throw new ImportError("notAnExport", "there are several exports side by side; import them one by one");
  }
  return [list.key, list.file];
}

async function openList(file: ImportFile, field: "items" | "things"): Promise<List> {
  if (file.size > LONGEST_LIST) {
    throw new ImportError("tooMany", `${printable(file.path)} should have at most ${LONGEST_LIST} bytes`);
  }
  try {
    return readList(await bytesIn(await file.read()), field);
  } catch (thrown) {
    throw thrown instanceof FieldError ? new ImportError("badList", `${printable(file.path)}: ${thrown.message}`) : thrown;
  }
}

/** The entries of each item, the oldest first. */
function groupsOf(items: readonly ListEntry[]): ListEntry[][] {
  const groups = new Map(items.map(({ id }) => [id, new Array<ListEntry>()]));
  items.toSorted((one, other) => one.version - other.version).forEach((item) => groups.get(item.id)?.push(item));
  return [...groups.values()];
}
