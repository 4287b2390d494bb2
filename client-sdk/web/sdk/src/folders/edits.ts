/** The edits of an index (folders.md, section 3). */
import { FieldError, read } from "../base/json.js";
import { CardText } from "../vault/formats/item.js";
import type { AttributeId } from "../vault/results.js";
import { isKept, type FolderLayout, type ItemLocation } from "./layout.js";
import { foldOf, isWithin, join, requirePath } from "./paths.js";

/** One step of the owner. It passes over an item or a folder that is gone, because another device may have been faster. */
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
  | { readonly kind: "restore"; readonly items: readonly AttributeId[] };

/**
 * @param now The vault's time, in Unix ms.
 * @throws {FieldError}
 */
export function applyEdits(layout: FolderLayout, edits: readonly FolderEdit[], now: number): FolderLayout {
  const draft = new Draft(layout, now);
  edits.forEach((edit) => draft.apply(edit));
  return { folders: draft.folders, places: draft.places };
}

/** A copy of a layout that the edits change in place. */
class Draft {
  readonly folders: Set<string>;
  readonly places: Map<string, ItemLocation>;
  /** The folders by their folded paths. */
  readonly #spellings: Map<string, string>;

  constructor(
    layout: FolderLayout,
    private readonly now: number,
  ) {
    this.folders = new Set(layout.folders);
    this.places = new Map(layout.places);
    this.#spellings = new Map([...layout.folders].map((path) => [foldOf(path), path]));
  }

  apply(edit: FolderEdit): void {
    switch (edit.kind) {
      case "makeFolder":
        this.#make(requirePath(edit.path, "path"), "path");
        break;
      case "move": {
        const folder = edit.to === "" ? "" : this.#make(requirePath(edit.to, "to"), "to");
        this.#change(this.#placesOf(edit.items).filter(isKept), () => ({ folder }));
        break;
      }
      case "rename": {
        const name = read(CardText, edit.name, "name");
        this.#change(this.#placesOf([edit.item]), () => ({ name }));
        break;
      }
      case "moveFolder":
        this.#moveFolder(this.#spell(requirePath(edit.path, "path")), requirePath(edit.to, "to"));
        break;
      case "trash":
        this.#trash(this.#placesOf(edit.items), edit.from && this.#spell(requirePath(edit.from, "from")));
        break;
      case "trashFolder": {
        const path = this.#spell(requirePath(edit.path, "path"));
        this.#takeOut(path);
        this.#trash(this.#placesWithin(path));
        break;
      }
      case "restore": {
        const trashed = this.#placesOf(edit.items).filter((place) => !isKept(place));
        this.#change(trashed, ({ folder }) => ({ folder: folder && this.#make(folder, "items"), trashed: undefined }));
        break;
      }
      default:
        throw new FieldError("kind", "one of the edits of folders");
    }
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
      return;
    }
    const moved = (below: string): string => requirePath(to + below.slice(path.length), "to");
    const paths = new Map(this.#takeOut(path).map((below) => [below, this.#make(moved(below), "to")]));
    this.#change(this.#placesWithin(path), ({ folder }) => ({ folder: paths.get(folder) ?? moved(folder) }));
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

  #placesOf(ids: readonly AttributeId[]): ItemLocation[] {
    return ids.flatMap((id) => this.places.get(id) ?? []);
  }

  #placesWithin(path: string): ItemLocation[] {
    return [...this.places.values()].filter(({ folder }) => isWithin(folder, path));
  }

  #change(places: readonly ItemLocation[], change: (place: ItemLocation) => Partial<ItemLocation>): void {
    places.forEach((place) => this.places.set(place.id, { ...place, ...change(place) }));
  }
}
