/** Reads what the person has dropped on the page, or chosen as a folder. */
import type { NewFile } from "../../engine/items/transfers.js";

/** More than this is a mistake, such as a whole disk. */
export const MOST_FILES = 1000;

/** Before macOS 14, such a hidden file stands for a file that is only in iCloud. It has none of the content. */
const CLOUD_STUB = /^\.(.+)\.icloud$/;

/** Windows, macOS, Office and network drives put these into folders, and hide them. A browser cannot see that they are hidden. */
const SYSTEM_FILE = /^((eh)?thumbs(_vista)?\.db(:encryptable)?|desktop\.ini|icon\r|~\$.*|~wr[a-z]\d{4}\.tmp|.*:zone\.identifier)$/i;
const SYSTEM_FOLDER = /^(\$recycle\.bin|system volume information|__macosx|@eadir)$/i;

/** The path of the file for which this one stands, if it is a stub of iCloud. */
export function onlyInCloud({ file, folders }: NewFile): string | undefined {
  const name = CLOUD_STUB.exec(file.name)?.[1];
  return name && [...folders, name].join("/");
}

/** Call it within the event: afterwards the browser shows nothing of the drop. It stops at one file more than {@link MOST_FILES}. */
export async function filesIn({ items }: DataTransfer): Promise<NewFile[]> {
  const dropped = Array.from(items, (item) => ({ entry: item.webkitGetAsEntry(), file: item.getAsFile() }));
  const found: NewFile[] = [];
  for (const { entry, file } of dropped) {
    if (entry?.isDirectory) {
      await collect(entry, found);
    } else if (file) {
      found.push({ file, folders: [] });
    }
  }
  return found;
}

/** The files of a folder that the person has chosen, without hidden files and folders. */
export function filesOfFolder(files: Iterable<File>): NewFile[] {
  return Array.from(files, (file) => ({ file, names: file.webkitRelativePath.split("/") }))
    .filter(({ names }) => !names.slice(1).some(isHidden))
    .map(({ file, names }) => ({ file, folders: names.slice(0, -1) }));
}

/** Hidden files and folders stay out. */
async function collect(folder: FileSystemEntry, found: NewFile[]): Promise<void> {
  for await (const entry of entriesOf(folder as FileSystemDirectoryEntry)) {
    if (found.length > MOST_FILES) {
      return;
    }
    if (entry.isDirectory) {
      await collect(entry, found);
    } else {
      const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
      found.push({ file, folders: entry.fullPath.split("/").slice(1, -1) });
    }
  }
}

async function* entriesOf(folder: FileSystemDirectoryEntry): AsyncIterable<FileSystemEntry> {
  const reader = folder.createReader();
  const read = (): Promise<FileSystemEntry[]> => new Promise((resolve, reject) => reader.readEntries(resolve, reject));
  for (let some = await read(); some.length > 0; some = await read()) {
    yield* some.filter(({ name }) => !isHidden(name));
  }
}

/** A stub of iCloud does not count: the person must hear that its file is missing. */
function isHidden(name: string): boolean {
  return name.startsWith(".") ? !CLOUD_STUB.test(name) : SYSTEM_FILE.test(name) || SYSTEM_FOLDER.test(name);
}
