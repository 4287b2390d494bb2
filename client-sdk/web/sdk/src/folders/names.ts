/** Keeps the names in a folder apart (folders.md, section 3). */
import { foldOf } from "./paths.js";

const LONGEST_STEM = 980;

export interface NameInFolder {
  /** The path of the folder. Empty at the top. */
  readonly folder: string;
  readonly name: string;
}

/** Gives out names that nothing else in a folder has, such as `scan (2).pdf`. People and `custody` tell items apart by their names. */
export class FreeNames {
  readonly #taken: Set<string>;
  /** The last number that each name has got, so that many equal names do not try all numbers again. */
  readonly #numbers = new Map<string, number>();

  constructor(taken: readonly NameInFolder[]) {
    this.#taken = new Set(taken.map((place) => FreeNames.keyOf(place)));
  }

  /** It is the same for two names in one folder that look alike. A page shows several spaces as one, and some characters not at all. */
  static keyOf({ folder, name }: NameInFolder): string {
    const visible = name.replace(/\p{Cf}|[\uFE00-\uFE0F]/gu, "").replace(/\s+/g, " ");
    return foldOf(`${folder}\n${visible.trim()}`);
  }

  has(wish: NameInFolder): boolean {
    return this.#taken.has(FreeNames.keyOf(wish));
  }

  /** Returns the name itself if it is free, and else the name with the next free number. The result then counts as taken. */
  take(wish: string, folder = ""): string {
    const ending = /(?<=.)\.\w{1,5}$/.exec(wish)?.[0] ?? "";
    const stem = wish.slice(0, Math.min(wish.length - ending.length, LONGEST_STEM)).replace(/\p{Cs}$/u, "");
    const key = FreeNames.keyOf({ folder, name: wish });
    let [name, number] = [wish, this.#numbers.get(key) ?? 1];
    while (this.has({ folder, name })) {
      name = `${stem} (${++number})${ending}`;
    }
    this.#numbers.set(key, number);
    this.#taken.add(FreeNames.keyOf({ folder, name }));
    return name;
  }
}
