/** The paths in a plain download (export.md, section 6). No two are the same on Windows, macOS or Linux. */
import type { VaultItem } from "../vault/results.js";
import { fittedName, LONGEST_DIRECTORIES, LONGEST_DIRECTORY, LONGEST_FILE } from "./names.js";

const ENDING = /\.(?!\d+$)[a-zA-Z\d]{1,15}$/;

const ENDINGS_OF_TYPES = new Map([
  ["text/plain", ".txt"],
  ["application/pdf", ".pdf"],
  ["image/jpeg", ".jpg"],
  ["image/png", ".png"],
]);

/** macOS drops the first when it unpacks a zip. The .NET SDK writes into the second. */
const RESERVED = ["__MACOSX", "unfinished.part"];

/** Gives out the paths of one download. Of two equal names, the later one gets a number. */
export class PlainPaths {
  /** Each path that is taken, with the last number that was tried for it. */
  readonly #taken = new Map(RESERVED.map((name) => [fold(name), 1]));
  readonly #directories = new Map([["", ""]]);

  /** It ends with `/`, and is empty for the top. A folder that lies too deep gets the directory of the folder above. */
  ofFolder(folder: string): string {
    let directory = this.#directories.get(folder);
    if (directory === undefined) {
      const slash = folder.lastIndexOf("/");
      const [above, name] = [this.ofFolder(folder.slice(0, Math.max(0, slash))), folder.slice(slash + 1).normalize()];
      const isTooDeep = above.length + fittedName(name, "", LONGEST_DIRECTORY).length > LONGEST_DIRECTORIES;
      directory = isTooDeep ? above : `${this.#take(above, name, "", LONGEST_DIRECTORY)}/`;
      this.#directories.set(folder, directory);
    }
    return directory;
  }

  /** @param name The name that the owner sees. */
  ofItem(folder: string, name: string, { type, file = "" }: Pick<VaultItem["card"], "type" | "file">): string {
    const ofName = ENDING.exec(name)?.[0] ?? "";
    const ending = ENDING.exec(file)?.[0] ?? ENDINGS_OF_TYPES.get(type.replace(/;.*/s, "").trim().toLowerCase()) ?? ofName;
    const hasEnding = ofName.toLowerCase() === ending.toLowerCase();
    const stem = hasEnding ? name.slice(0, name.length - ofName.length) : name;
    return this.#take(this.ofFolder(folder), stem.normalize(), hasEnding ? ofName : ending, LONGEST_FILE);
  }

  #take(directory: string, stem: string, ending: string, units: number): string {
    let path = directory + fittedName(stem, ending, units);
    const wish = fold(path);
    let number = this.#taken.get(wish) ?? 1;
    while (this.#taken.has(fold(path))) {
      path = directory + fittedName(stem, ` (${++number})${ending}`, units);
    }
    this.#taken.set(fold(path), 1).set(wish, number);
    return path;
  }
}

/** The same for paths that some file system takes for one: macOS also ignores the joiners, and takes `ß` for `ss`. */
function fold(path: string): string {
  const letters = path.replace(/\u200c|\u200d/g, "");
  return letters.normalize("NFKD").toLowerCase().toUpperCase();
}
