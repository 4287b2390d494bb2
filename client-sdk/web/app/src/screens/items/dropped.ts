/** Reads what the person has dropped on the page, or chosen as a folder. */
import type { NewFile } from "../../engine/items/transfers.js";

/** More than this is a mistake, such as a whole disk. */
export const MOST_FILES = 1000;

/** Before macOS 14, such a hidden file stands for a file that is only in iCloud. It has none of the content. */
const CLOUD_STUB = /^\.(.+)\.icloud$/;

/** Systems, office programs and network drives make files and folders with these names. None of them is the person's document. */
const LITTER = [
  /^((eh)?thumbs(_vista)?\.db(:encryptable)?|desktop\.ini|.*:zone\.identifier|\$recycle\.bin|system volume information)$/i,
  /^(\.ds_store|\._.*|\.localized|icon\r|__macosx|\.(appledouble|spotlight-v100|fseventsd|trashes|temporaryitems|documentrevisions-v100))$/i,
  /^(~\$.*|~wr[a-z]\d{4}\.tmp|\.~lock\..*#|\.trash-\d+|@eadir)$/i,
];

export interface Found {
  readonly files: NewFile[];
  /** The paths of the system's files and folders, which stay out. */
  readonly litter: Set<string>;
}

/** The path of the file for which this one stands, if it is a stub of iCloud. */
export function onlyInCloud({ file, folders }: NewFile): string | undefined {
  const name = CLOUD_STUB.exec(file.name)?.[1];
  return name && [...folders, name].join("/");
}

/** Call it within the event: afterwards the browser shows nothing of the drop. It stops at one file more than {@link MOST_FILES}. */
export async function filesIn({ items }: DataTransfer): Promise<Found> {
  const dropped = Array.from(items, (item) => ({ entry: item.webkitGetAsEntry(), file: item.getAsFile() }));
  const found: Found = { files: [], litter: new Set() };
  for (const { entry, file } of dropped) {
    if (entry?.isDirectory) {
      await collect(entry, found);
    } else if (file) {
      found.files.push({ file, folders: [] });
    }
  }
  return found;
}

/** The files of a folder that the person has chosen. That folder itself may have any name. */
export function filesOfFolder(files: Iterable<File>): Found {
  const found: Found = { files: [], litter: new Set() };
  for (const file of files) {
    const names = file.webkitRelativePath.split("/");
    const litterAt = names.findIndex((name, at) => at > 0 && isLitter(name));
    if (litterAt < 0) {
      found.files.push({ file, folders: names.slice(0, -1) });
    } else {
      found.litter.add(names.slice(0, litterAt + 1).join("/"));
    }
  }
  return found;
}

async function collect(folder: FileSystemEntry, found: Found): Promise<void> {
  for await (const entry of entriesOf(folder as FileSystemDirectoryEntry)) {
    if (found.files.length > MOST_FILES) {
      return;
    }
    if (isLitter(entry.name)) {
      found.litter.add(entry.fullPath.slice(1));
    } else if (entry.isDirectory) {
      await collect(entry, found);
    } else {
      const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
      found.files.push({ file, folders: entry.fullPath.split("/").slice(1, -1) });
    }
  }
}

async function* entriesOf(folder: FileSystemDirectoryEntry): AsyncIterable<FileSystemEntry> {
  const reader = folder.createReader();
  const read = (): Promise<FileSystemEntry[]> => new Promise((resolve, reject) => reader.readEntries(resolve, reject));
  for (let some = await read(); some.length > 0; some = await read()) {
    yield* some;
  }
}

function isLitter(name: string): boolean {
  return LITTER.some((pattern) => pattern.test(name));
}
