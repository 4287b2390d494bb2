/** The names under which items are stored. Pure. */
import type { FiledItem } from "@custodian/client/folders";

/** The vault takes 1000 characters. The rest is for a number. */
const LONGEST = 900;

/** Makes any name of a file one that the vault takes. */
export function tidy(name: string): string {
  const line = name.slice(0, LONGEST).replace(/[\p{Cc}\p{Cs}\p{Zl}\p{Zp}]+/gu, " ");
  return line.trim() || "?";
}

export type Placed = Pick<FiledItem, "folder" | "name">;

/** Gives out names that nothing else in a folder has, such as `scan (2).pdf`. People and `custody` tell items apart by their names. */
export class FreeNames {
  readonly #taken: Set<string>;

  constructor(taken: readonly Placed[]) {
    this.#taken = new Set(taken.map(placeOf));
  }

  has(wish: Placed): boolean {
    return this.#taken.has(placeOf(wish));
  }

  take(wish: string, folder = ""): string {
    let name = tidy(wish);
    const ending = /(?<=.)\.\w{1,5}$/.exec(name)?.[0] ?? "";
    const stem = name.slice(0, name.length - ending.length);
    for (let number = 2; this.has({ folder, name }); number++) {
      name = `${stem} (${number})${ending}`;
    }
    this.#taken.add(placeOf({ folder, name }));
    return name;
  }
}

/** New names for the items that have arrived in a folder where their name is taken. Every other item keeps its name. */
export function renamingsOf(items: readonly FiledItem[], arrived: ReadonlySet<string>): { kind: "rename"; item: string; name: string }[] {
  const free = new FreeNames(items);
  const used = new Set(items.filter(({ id }) => !arrived.has(id)).map(placeOf));
  const movers = items.filter(({ id, name }) => arrived.has(id) && name !== "");
  return movers.flatMap((item) => {
    const isTaken = used.has(placeOf(item));
    used.add(placeOf(item));
    return isTaken ? { kind: "rename", item: item.id, name: free.take(item.name, item.folder) } : [];
  });
}

/** It is the same for two names in one folder that look alike. A page shows several blanks as one, and some characters not at all. */
export function placeOf({ folder, name }: Placed): string {
  return `${keyOf(folder)}\n${keyOf(name.replace(/\p{DI}/gu, "").replace(/\s+/g, " ")).trim()}`;
}

export function keyOf(name: string): string {
  return name.normalize().toLowerCase();
}
