/** Reads what the person has dropped on the page, or chosen as a folder. */
import type { NewFile } from "../../engine/things/transfers.js";

/** More than this is a mistake, such as a whole disk. */
export const MOST_FILES = 1000;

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
    .filter(({ names }) => !names.slice(1).some((name) => name.startsWith(".")))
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
    yield* some.filter(({ name }) => !name.startsWith("."));
  }
}
