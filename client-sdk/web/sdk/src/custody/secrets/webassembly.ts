/** The SDK's own Argon2id. */
import { within } from "../../base/time.js";
import type { StretchRequest } from "../../cryptography/argon2id.js";

const WORKER_FAILED = "the worker for Argon2id failed; the page's policy must allow 'wasm-unsafe-eval'";
const WORKER_NOT_LOADED =
  "the worker for Argon2id was not loaded; the connection may be down, the site may have a new version, or its policy forbids workers. " +
  "With esbuild, add --format=esm and the entry point argon2id.worker=@custodian/client/argon2id.worker";

/**
 * If no worker has loaded after one of these times, another one starts beside it. After the last, the stretching fails. That time is long,
 * because Chromium's cache holds a second request for the same file for 20 seconds.
 */
const PATIENCE_MS = [4000, 8000, 30_000];

/** A worker that was started early, and has seen no secret. */
let spare: Worker | undefined;

/** Firefox takes a worker that waits for WebAssembly to be idle. If nothing refers to it, it is collected, and never answers. */
const running = new Set<Worker>();

/** Starts the worker for the next stretching. If that fails, the stretching starts another one, and says what is wrong. */
export function prepareWorker(): void {
  try {
    spare ??= Object.assign(startWorker(), { onerror: () => (spare = undefined) });
  } catch {
    // Node has no workers, and some browsers throw if a policy forbids them.
  }
}

/**
 * In a browser, a worker computes, so the page does not freeze. The worker ends afterwards, and its memory goes with it. A runtime without
 * workers computes on the caller's thread. Undefined if the device has too little memory.
 */
export async function stretchInWebAssembly(request: StretchRequest, signal?: AbortSignal): Promise<Uint8Array | undefined> {
  return typeof Worker === "undefined" ? stretchOnThisThread(request) : stretchInWorker(request, signal);
}

async function stretchOnThisThread(request: StretchRequest): Promise<Uint8Array | undefined> {
  const { stretchHere } = await import("../../cryptography/argon2id.js");
  return stretchHere(request);
}

async function stretchInWorker(request: StretchRequest, signal?: AbortSignal): Promise<Uint8Array | undefined> {
  const started: Worker[] = [];
  const done = new AbortController();
  const aborted = new Promise<never>((_, reject) => {
    signal?.addEventListener("abort", () => reject(signal.reason as Error), { signal: done.signal });
  });
  try {
    const probes: Promise<Worker>[] = [];
    for (const ms of PATIENCE_MS) {
      const worker = spare ?? startWorker();
      spare = undefined;
      running.add(worker);
      started.push(worker);
      probes.push(ask(worker, probe()).then(() => worker));
      const loaded = await within(ms, Promise.race([aborted, ...probes]));
      if (loaded) {
        return await Promise.race([aborted, ask(loaded, request)]);
      }
    }
    throw notLoaded();
  } finally {
    done.abort();
    for (const worker of started) {
      worker.terminate();
      running.delete(worker);
    }
  }
}

/** The smallest job of Argon2id. Its answer shows that a worker has loaded, so only one worker gets the secret. */
function probe(): StretchRequest {
  return { secret: new Uint8Array(1), salt: new Uint8Array(8), memoryKib: 8, iterations: 1, parallelism: 1 };
}

async function ask(worker: Worker, request: StretchRequest): Promise<Uint8Array | undefined> {
  return new Promise((resolve, reject) => {
    worker.onmessage = (event: MessageEvent<Uint8Array | undefined>) => resolve(event.data);
    worker.onerror = (event: Event) => reject(event instanceof ErrorEvent ? new Error(WORKER_FAILED) : notLoaded());
    worker.postMessage(request, [request.secret.buffer]);
  });
}

function notLoaded(): Error {
  return Object.assign(new Error(WORKER_NOT_LOADED), { name: "NotLoadedError" });
}

function startWorker(): Worker {
  try {
    return new Worker(new URL("./argon2id.worker.js", import.meta.url), { type: "module" });
  } catch (cause) {
    throw new Error(WORKER_NOT_LOADED, { cause });
  }
}
