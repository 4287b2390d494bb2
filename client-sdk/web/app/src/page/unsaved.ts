/** What a lock or a reload has dropped. The person hears of it after the next unlocking, because iOS lets no page ask before it closes. */
import { Store } from "./store.js";

export interface Unsaved {
  readonly files: number;
  /** They never go into the browser's storage, so a reload leaves only the number of files. */
  readonly names: readonly string[];
  readonly hasDraft: boolean;
}

export const NOTHING: Unsaved = { files: 0, names: [], hasDraft: false };

const KEY = "unsaved";

export const dropped = new Store(NOTHING);

export function noteDropped(unsaved: Unsaved): void {
  dropped.set(sum(dropped.get(), unsaved));
}

/**
 * Takes over what the last page of this tab left, and leaves the same for the next one. A phone ends a hidden page without an event, so
 * the note is written whenever the page gets hidden.
 */
export function carryOverReloads(unsavedNow: () => Unsaved): void {
  dropped.set({ ...NOTHING, ...(JSON.parse(sessionStorage.getItem(KEY) ?? "{}") as Partial<Unsaved>) });
  const write = (unsaved: Unsaved): void => sessionStorage.setItem(KEY, JSON.stringify({ ...sum(dropped.get(), unsaved), names: [] }));
  addEventListener("pagehide", () => write(unsavedNow()));
  document.addEventListener("visibilitychange", () => write(document.hidden ? unsavedNow() : NOTHING));
}

function sum(one: Unsaved, other: Unsaved): Unsaved {
  return { files: one.files + other.files, names: [...one.names, ...other.names], hasDraft: one.hasDraft || other.hasDraft };
}
