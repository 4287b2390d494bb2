/** The page waits for its own files until the line is back. If it gave up instead, it would have to end the worker that has the key. */
import { type Problem, problemOf } from "../bridge/problem.js";
import { Store } from "./store.js";

const PAUSE_MS = 5000;

/** Set while the page waits for a file that has failed to load. */
export const notLoaded = new Store<Problem | undefined>(undefined);

const pauses = new Set<() => void>();

export async function untilLoaded<T>(load: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      const loaded = await load();
      loadAgain();
      return loaded;
    } catch (thrown) {
      notLoaded.set(notLoaded.get() ?? problemOf(thrown));
      await new Promise<void>((end) => {
        pauses.add(end);
        setTimeout(end, PAUSE_MS);
      });
    }
  }
}

export function loadAgain(): void {
  notLoaded.set(undefined);
  pauses.forEach((end) => end());
  pauses.clear();
}
