/** Loads the first file of the worker that has the keys. That worker loads the engine only once it gets a port. */
import { loadPatiently } from "../bridge/loading.js";
import address from "../engine/engine.worker.ts?worker&url";

let spare: Promise<Worker> | undefined;

/** A browser must validate the file at every visit, so this runs while the settings load. If it fails, {@link takeWorker} tries again. */
export function prepareWorker(): void {
  spare = loadWorker();
  spare.catch(() => (spare = undefined));
}

export async function takeWorker(): Promise<Worker> {
  const worker = spare ?? loadWorker();
  spare = undefined;
  return worker;
}

async function loadWorker(): Promise<Worker> {
  const started: Worker[] = [];
  let first: Worker | undefined;
  try {
    return (first = await loadPatiently(address, async (number) => {
      // In Chromium's cache, a second request for the same address would wait for the first.
      const worker = new Worker(number > 0 ? `${address}${address.includes("?") ? "&" : "?"}${Date.now()}` : address, { type: "module" });
      started.push(worker);
      await new Promise((resolve, reject) => Object.assign(worker, { onmessage: resolve, onerror: reject }));
      return worker;
    }));
  } finally {
    started.filter((worker) => worker !== first).forEach((worker) => worker.terminate());
  }
}
