/** The edits of an index (folders.md, section 3). */
import { FieldError, read } from "../base/json.js";
import { CardText } from "../vault/formats/item.js";
import { Id } from "../vault/formats/forms.js";
import type { AttributeId } from "../vault/results.js";
import { type Expectation, isKept, type FolderLayout, type ItemLocation } from "./layout.js";
import { FreeNames } from "./names.js";
import { foldOf, isWithin, join, requirePath } from "./paths.js";
import type { FolderReport, ItemPlace } from "./results.js";

/** How long an upload can wait on a device, and still find its folder. */
const EXPECTED_MS = 30 * 24 * 3600 * 1000;

/** One step of the owner. It skips an item or a folder that is gone, because another device may have been faster. The report says so. */
export type FolderEdit =
  /** Also makes the folders above it. */
  | { readonly kind: "makeFolder"; readonly path: string }
  /** `to` is a path, or empty for the top. It makes missing folders. An item in the trash stays there. */
  | { readonly kind: "move"; readonly items: readonly AttributeId[]; readonly to: string }
  | { readonly kind: "rename"; readonly item: AttributeId; readonly name: string }
  /** Renames or moves a folder: `to` is its whole new path. If a folder has that path, the two are merged. */
  | { readonly kind: "moveFolder"; readonly path: string; readonly to: string }
  /** Ends the items' grants. With `from`, they count as having lain in that folder, which need not exist. */
  | { readonly kind: "trash"; readonly items: readonly AttributeId[]; readonly from?: string }
  /** Deletes a folder and those below it. Their items go into the trash, and their grants end. */
  | { readonly kind: "trashFolder"; readonly path: string }
  /** Takes items out of the trash, into the folders where they lay. */
  | { readonly kind: "restore"; readonly items: readonly AttributeId[] }
  /** Gives an item a number if its name is taken in its folder. It applies to `items`, and to those that the edits before it have changed. */
  | { readonly kind: "makeUnique"; readonly items?: readonly AttributeId[] }
  /**
   * Files items that are not stored yet, by their ids from `newId`. If they are stored within 30 days, they arrive in that folder, also
   * after it has moved. An item that is expected already keeps its folder. An empty `to` ends the expectation.
   */
  | { readonly kind: "expect"; readonly items: readonly AttributeId[]; readonly to: string };

/**
 * @param now The vault's time, in Unix ms.
 * @throws {FieldError}
 */
export function applyEdits(
  layout: FolderLayout,
  edits: readonly FolderEdit[],
  now: number,
): { layout: FolderLayout; report: FolderReport } {
  const draft = new Draft(layout, now);
  edits.forEach((edit) => draft.apply(edit));
  const { folders, places, expected, numbered, skippedItems, skippedFolders } = draft;
  const changes = draft
    .changed()
    .map(([before, after]) => ({ id: after.id, version: after.version, before: placeOf(before), after: placeOf(after) }));
  const madeFolders = [...folders].filter((path) => !layout.folders.has(path)).sort();
  const removedFolders = [...layout.folders].filter((path) => !folders.has(path)).sort();
  return {
    layout: { folders, places, expected },
    report: { changes, numbered, madeFolders, removedFolders, skippedItems, skippedFolders },
  };
}

function placeOf(location: ItemLocation): ItemPlace {
  return { name: location.name, folder: location.folder, isTrashed: !isKept(location) };
}

/** A copy of a layout that the edits change in place. */
class Draft {
  readonly folders: Set<string>;
  readonly places: Map<string, ItemLocation>;
  readonly expected: Map<string, Expectation>;
  readonly numbered: string[] = [];
  readonly skippedItems: AttributeId[] = [];
  readonly skippedFolders: string[] = [];
  /** The folders by their folded paths. */
  readonly #spellings: Map<string, string>;

  constructor(
    private readonly layout: FolderLayout,
    private readonly now: number,
  ) {
    this.folders = new Set(layout.folders);
    this.places = new Map(layout.places);
    this.expected = new Map([...layout.expected].filter(([, { until }]) => until > now));
    this.#spellings = new Map([...layout.folders].map((path) => [foldOf(path), path]));
  }

  apply(edit: FolderEdit): void {
    switch (edit.kind) {
      case "makeFolder":
        this.#make(requirePath(edit.path, "path"), "path");
        break;
      case "move": {
        const folder = edit.to === "" ? "" : this.#make(requirePath(edit.to, "to"), "to");
        this.#change(this.#placesOf(edit.items, isKept), () => ({ folder }));
        break;
      }
      case "rename": {
        const name = read(CardText, edit.name, "name");
        this.#change(
          this.#placesOf([edit.item], () => true),
          () => ({ name }),
        );
        break;
      }
      case "moveFolder":
        this.#moveFolder(this.#spell(requirePath(edit.path, "path")), requirePath(edit.to, "to"));
        break;
      case "trash":
        this.#trash(this.#placesOf(edit.items, isKept), edit.from && this.#spell(requirePath(edit.from, "from")));
        break;
      case "trashFolder":
        this.#trashFolder(this.#spell(requirePath(edit.path, "path")));
        break;
      case "restore": {
        const trashed = this.#placesOf(edit.items, (place) => !isKept(place));
        this.#change(trashed, ({ folder }) => ({ folder: folder && this.#make(folder, "items"), trashed: undefined }));
        break;
      }
      case "makeUnique":
        this.#makeUnique(new Set([...(edit.items ?? []), ...this.changed().map(([{ id }]) => id)]));
        break;
      case "expect":
        this.#expect(
          edit.items.map((id) => read(Id, id, "items")),
          edit.to,
        );
        break;
      default:
        throw new FieldError("kind", "one of the edits of folders");
    }
  }

  /** The items that the edits so far have changed, as they were and as they are. */
  changed(): [before: ItemLocation, after: ItemLocation][] {
    return [...this.layout.places.values()].flatMap((before) => {
      const after = this.places.get(before.id) ?? before;
      const isSame = after.name === before.name && after.folder === before.folder && isKept(after) === isKept(before);
      return isSame ? [] : [[before, after]];
    });
  }

  /** The other items keep their names, and so does the first newcomer with a name that none of them has. */
  #makeUnique(newcomers: ReadonlySet<string>): void {
    const named = [...this.places.values()].filter((place) => isKept(place) && place.name !== "");
    const free = new FreeNames(named);
    const used = new Set(named.filter(({ id }) => !newcomers.has(id)).map((place) => FreeNames.keyOf(place)));
    for (const place of named.filter(({ id }) => newcomers.has(id))) {
      if (used.has(FreeNames.keyOf(place))) {
        const name = free.take(place.name, place.folder);
        this.#change([place], () => ({ name }));
        this.numbered.push(name);
      }
      used.add(FreeNames.keyOf(place));
    }
  }

  #expect(ids: readonly AttributeId[], to: string): void {
    const fresh = ids.filter((id) => !this.places.has(id) && !this.expected.has(id));
    if (to === "") {
      ids.forEach((id) => this.expected.delete(id));
    } else if (fresh.length > 0) {
      const folder = this.#make(requirePath(to, "to"), "to");
      fresh.forEach((id) => this.expected.set(id, { folder, until: this.now + EXPECTED_MS }));
    }
  }

  #trashFolder(path: string): void {
    if (!this.folders.has(path)) {
      this.skippedFolders.push(path);
    }
    this.#takeOut(path);
    this.#trash(this.#placesWithin(path));
    this.expected.forEach(({ folder }, id) => isWithin(folder, path) && this.expected.delete(id));
  }

  #trash(places: readonly ItemLocation[], from?: string): void {
    this.#change(places.filter(isKept), ({ folder }) => ({ folder: from ?? folder, trashed: this.now }));
  }

  /** What lies in the trash follows its folder, so that it comes back to its neighbours. */
  #moveFolder(path: string, to: string): void {
    if (foldOf(to).startsWith(`${foldOf(path)}/`)) {
      throw new FieldError("to", "a path outside the folder that moves");
    }
    if (!this.folders.has(path)) {
      this.skippedFolders.push(path);
      return;
    }
    const moved = (below: string): string => requirePath(to + below.slice(path.length), "to");
    const paths = new Map(this.#takeOut(path).map((below) => [below, this.#make(moved(below), "to")]));
    this.#change(this.#placesWithin(path), ({ folder }) => ({ folder: paths.get(folder) ?? moved(folder) }));
    this.expected.forEach(({ folder, until }, id) => this.expected.set(id, { folder: paths.get(folder) ?? folder, until }));
  }

  /** Removes a folder and those below it, and gives their paths. */
  #takeOut(path: string): string[] {
    const paths = [...this.folders].filter((other) => isWithin(other, path));
    for (const gone of paths) {
      this.folders.delete(gone);
      this.#spellings.delete(foldOf(gone));
    }
    return paths;
  }

  /** Makes the folders that are missing, and gives the path in the spelling of those that exist. */
  #make(path: string, field: string): string {
    return path.split("/").reduce((parent, name) => {
      const spelled = requirePath(this.#existing(join(parent, name)), field);
      this.folders.add(spelled);
      this.#spellings.set(foldOf(spelled), spelled);
      return spelled;
    }, "");
  }

  #spell(path: string): string {
    return path.split("/").reduce((parent, name) => this.#existing(join(parent, name)), "");
  }

  #existing(path: string): string {
    return this.folders.has(path) ? path : (this.#spellings.get(foldOf(path)) ?? path);
  }

  /** Notes the other ids as skipped. */
  #placesOf(ids: readonly AttributeId[], isFit: (place: ItemLocation) => boolean): ItemLocation[] {
    return ids.flatMap((id) => {
      const place = this.places.get(id);
      if (place && isFit(place)) {
        return place;
      }
      this.skippedItems.push(id);
      return [];
    });
  }

  #placesWithin(path: string): ItemLocation[] {
    return [...this.places.values()].filter(({ folder }) => isWithin(folder, path));
  }

  #change(places: readonly ItemLocation[], change: (place: ItemLocation) => Partial<ItemLocation>): void {
    places.forEach((place) => this.places.set(place.id, { ...place, ...change(place) }));
  }
}
