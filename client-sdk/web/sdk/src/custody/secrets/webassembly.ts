/** The SDK's own Argon2id. */
import type { StretchRequest } from "../../cryptography/argon2id.js";

const WORKER_FAILED = "the worker for Argon2id failed; the page's policy must allow 'wasm-unsafe-eval'";
const WORKER_NOT_LOADED =
  "the worker for Argon2id was not loaded; the site may have a new version, or its policy forbids workers. " +
  "With esbuild, add --format=esm and the entry point argon2id.worker=@custodian/client/argon2id.worker";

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
 * In a browser, a worker computes, so the page does not freeze. The worker ends afterwards, and its memory goes with it. Node has no such
 * worker, and computes on the caller's thread. Undefined if the device has too little memory.
 */
export async function stretchInWebAssembly(request: StretchRequest, signal?: AbortSignal): Promise<Uint8Array | undefined> {
  return typeof Worker === "undefined" ? stretchInNode(request) : stretchInWorker(request, signal);
}

async function stretchInNode(request: StretchRequest): Promise<Uint8Array | undefined> {
  const { stretchHere } = await import("../../cryptography/argon2id.js");
  return stretchHere(request);
}

async function stretchInWorker(request: StretchRequest, signal?: AbortSignal): Promise<Uint8Array | undefined> {
  const worker = spare ?? startWorker();
  spare = undefined;
  running.add(worker);
  const done = new AbortController();
  try {
    return await new Promise((resolve, reject) => {
      signal?.addEventListener("abort", () => reject(signal.reason as Error), { signal: done.signal });
      worker.onmessage = (event: MessageEvent<Uint8Array | undefined>) => resolve(event.data);
      worker.onerror = (event: Event) => reject(new Error(event instanceof ErrorEvent ? WORKER_FAILED : WORKER_NOT_LOADED));
      worker.postMessage(request, [request.secret.buffer]);
    });
  } finally {
    done.abort();
    worker.terminate();
    running.delete(worker);
  }
}

function startWorker(): Worker {
  try {
    return new Worker(new URL("./argon2id.worker.js", import.meta.url), { type: "module" });
  } catch (cause) {
    throw new Error(WORKER_NOT_LOADED, { cause });
  }
}
