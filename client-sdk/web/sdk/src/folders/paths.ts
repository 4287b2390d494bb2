/** The paths of folders (folders.md, section 1). The empty path is the top. */
import { FieldError } from "../base/json.js";

const MOST_NAMES = 20;
const LONGEST_NAME = 255;
const LONGEST_PATH = 1000;
const FORBIDDEN = /[/\p{Cc}\p{Zl}\p{Zp}\p{Cs}]/gu;

export const PATH_RULE =
  `1 to ${MOST_NAMES} folder names with / between them, and at most ${LONGEST_PATH} characters; a name has 1 to ${LONGEST_NAME} ` +
  "characters, no control character and no space at an end, and is neither . nor ..";

export function isFolderName(name: string): boolean {
  return name.length <= LONGEST_NAME && name.search(FORBIDDEN) < 0 && !/^\.{0,2}$|^ | $/.test(name);
}

export function isFolderPath(path: string): boolean {
  const names = path.split("/", MOST_NAMES + 1);
  return path.length <= LONGEST_PATH && names.length <= MOST_NAMES && names.every(isFolderName);
}

/**
 * Makes a path from the names of folders on a disk. It replaces forbidden characters by `_`, shortens long names, and leaves out the
 * folders that lie too deep. The result is empty if no name is left.
 */
export function folderPathFrom(names: readonly string[]): string {
  let path = "";
  for (const given of names) {
    const name = given.trim().slice(0, LONGEST_NAME).replace(FORBIDDEN, "_").trim();
    const longer = isFolderName(name) ? join(path, name) : path;
    if (longer !== "" && !isFolderPath(longer)) {
      break;
    }
    path = longer;
  }
  return path;
}

/** @throws {FieldError} */
export function requirePath(path: string, field: string): string {
  if (typeof path !== "string" || !isFolderPath(path)) {
    throw new FieldError(field, PATH_RULE);
  }
  return path;
}

export function join(folder: string, name: string): string {
  return folder === "" ? name : `${folder}/${name}`;
}

/** Whether a path is that of the folder, or of one below it. */
export function isWithin(path: string, folder: string): boolean {
  return path === folder || path.startsWith(`${folder}/`);
}

/** The path and those above it, the highest first. None for the top. */
export function withParents(path: string): string[] {
  return path === "" ? [] : path.split("/").map((_, at, names) => names.slice(0, at + 1).join("/"));
}

/**
 * The form in which paths are compared: two paths with the same result name one folder. It ignores letter case and the normal form. One
 * letter stays one letter, so `ß` differs from `ss`.
 */
export function foldOf(path: string): string {
  return path
    .normalize("NFC")
    .replace(/[\0-\x7f]+|./gsu, (part) => (part.toUpperCase().length === part.length ? part.toUpperCase() : part));
}
