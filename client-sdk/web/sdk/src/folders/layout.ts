/** What an index means for the items that an account has (folders.md, section 2). */
import type { Index } from "./format.js";
import { withParents } from "./paths.js";

/** The newest version of an item. */
export interface NewestVersion {
  readonly id: string;
  readonly version: number;
  /** The name on its card. */
  readonly card: string;
}

export interface ItemLocation extends NewestVersion {
  /** The name that the owner sees. */
  readonly name: string;
  /** In the trash: where it lay. */
  readonly folder: string;
  /** When it went into the trash, in Unix ms. */
  readonly trashed?: number;
}

export interface Expectation {
  readonly folder: string;
  /** When an edit may drop it, in Unix ms. */
  readonly until: number;
}

export interface FolderLayout {
  /** With the folders above each. */
  readonly folders: ReadonlySet<string>;
  /** One for each item, by its id. */
  readonly places: ReadonlyMap<string, ItemLocation>;
  /** The items that are on their way into a folder, by their ids. */
  readonly expected: ReadonlyMap<string, Expectation>;
}

export function layoutOf(index: Index, newest: readonly NewestVersion[]): FolderLayout {
  const listed = [...firstOfEach(index.folders, ({ path }) => path).values()];
  const filed = firstOfEach(
    listed.flatMap(({ path, items }) => items.map((id) => ({ id, path }))),
    ({ id }) => id,
  );
  const names = firstOfEach(index.names, ({ id }) => id);
  const trash = firstOfEach(index.trash, ({ id }) => id);
  const places = newest.map(({ id, version, card }): ItemLocation => {
    const renamed = names.get(id);
    const trashEntry = trash.get(id);
    const name = renamed?.card === card ? renamed.name : card;
    const folder = (trashEntry ? trashEntry.folder : filed.get(id)?.path) ?? "";
    // An item leaves the trash when it gets a newer version than the version that was put there.
    const isStillInTrash = trashEntry && version <= trashEntry.version;
    return { id, version, card, name, folder, trashed: isStillInTrash ? trashEntry.time : undefined };
  });
  const paths = new Set([...listed.map(({ path }) => path), ...places.filter(isKept).map(({ folder }) => folder)]);
  const held = new Map(places.map((place) => [place.id, place]));
  const expected = [...names.values()].flatMap(({ id, name, card }) => {
    const folder = filed.get(id)?.path;
    return folder && !held.has(id) && card === "" && /^\d{1,15}$/.test(name) ? [[id, { folder, until: Number(name) }] as const] : [];
  });
  return { folders: new Set([...paths].flatMap(withParents)), places: held, expected: new Map(expected) };
}

/** The index of a layout. It has no entry that means nothing, and its lists are sorted, so equal layouts give equal texts. */
export function indexOf({ folders, places, expected }: FolderLayout, counter: number): Index {
  // Released clients refuse a new field. So the time of an expectation is written as a name, which is valid for no card that can be read.
  const coming = [...expected].map(([id, { folder, until }]): ItemLocation => ({ id, version: 0, card: "", name: String(until), folder }));
  const all = [...places.values(), ...coming].sort((one, other) => (one.id < other.id ? -1 : 1));
  const items = new Map([...folders].sort().map((path) => [path, new Array<string>()]));
  all.filter(isKept).forEach(({ id, folder }) => items.get(folder)?.push(id));
  return {
    v: 1,
    counter,
    folders: [...items].map(([path, ids]) => ({ path, items: ids })),
    names: all.filter(({ name, card }) => name !== card).map(({ id, name, card }) => ({ id, name, card })),
    trash: all.flatMap(({ id, version, trashed: time, folder }) =>
      time === undefined ? [] : [{ id, version, time, ...(folder ? { folder } : {}) }],
    ),
  };
}

export function isKept({ trashed }: ItemLocation): boolean {
  return trashed === undefined;
}

function firstOfEach<T>(entries: readonly T[], keyOf: (entry: T) => string): Map<string, T> {
  const first = new Map<string, T>();
  entries.forEach((entry) => first.has(keyOf(entry)) || first.set(keyOf(entry), entry));
  return first;
}
