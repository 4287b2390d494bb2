/** What a lock, a sign-out or a reload has dropped. The next unlocking shows it, because iOS lets no page ask before it closes. */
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

export function unsavedOf(names: readonly string[], hasDraft = false): Unsaved {
  return { files: names.length, names, hasDraft };
}

export function noteDropped(unsaved: Unsaved): void {
  dropped.set(sum(dropped.get(), unsaved));
}

/**
 * Takes over what the last page of this tab left, and leaves the same for the next one. A phone ends a hidden page without an event, so
 * the note is written whenever the page gets hidden. It outlives a sign-out, so it says whose it is.
 */
export function carryOverReloads(subject: string, unsavedNow: () => Unsaved): void {
  const { owner = subject, ...left } = JSON.parse(sessionStorage.getItem(KEY) ?? "{}") as Partial<Unsaved> & { owner?: string };
  dropped.set({ ...NOTHING, ...(owner === subject && left) });
  function write(unsaved: Unsaved): void {
    const all = sum(dropped.get(), unsaved);
    sessionStorage.setItem(KEY, JSON.stringify({ ...all, names: [], owner: all.files > 0 || all.hasDraft ? subject : undefined }));
  }
  addEventListener("pagehide", () => write(unsavedNow()));
  document.addEventListener("visibilitychange", () => write(document.hidden ? unsavedNow() : NOTHING));
}

function sum(one: Unsaved, other: Unsaved): Unsaved {
  return { files: one.files + other.files, names: [...one.names, ...other.names], hasDraft: one.hasDraft || other.hasDraft };
}
