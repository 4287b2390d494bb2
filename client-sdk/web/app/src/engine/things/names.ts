/** The names under which things are stored. Pure. */

/** The vault takes 1000 characters. The rest is for a number. */
const LONGEST = 900;

/** Makes any name of a file one that the vault takes. */
export function tidy(name: string): string {
  const line = name.slice(0, LONGEST).replace(/[\p{Cc}\p{Cs}\p{Zl}\p{Zp}]+/gu, " ");
  return line.trim() || "?";
}

/** Gives out names that nothing else in a folder has, such as `scan (2).pdf`. People and the command `custody` tell things apart by their names. */
export class FreeNames {
  readonly #taken: Set<string>;

  constructor(taken: readonly string[]) {
    this.#taken = new Set(taken.map(keyOf));
  }

  take(wish: string): string {
    let name = tidy(wish);
    const ending = /(?<=.)\.\w{1,5}$/.exec(name)?.[0] ?? "";
    const stem = name.slice(0, name.length - ending.length);
    for (let number = 2; this.#taken.has(keyOf(name)); number++) {
      name = `${stem} (${number})${ending}`;
    }
    this.#taken.add(keyOf(name));
    return name;
  }
}

export function keyOf(name: string): string {
  return name.normalize().toLowerCase();
}
