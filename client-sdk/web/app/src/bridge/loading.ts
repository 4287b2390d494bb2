/** Loads the app's own files on a line that may drop a request. A browser would wait for its answer for minutes. */

/** If nothing arrives for so long, another try starts beside the former ones. After the last of these times, the load fails. */
const PATIENCE_MS = [4000, 8000, 13_000];

/** Counts the chunks received of all files, because on a slow line one download delays the others. */
let arrivals = 0;
const scripts = new Map<string, Promise<unknown>>();

/** @param load Its signal is aborted as soon as one try has won, or all have failed. */
export async function loadPatiently<T>(name: string, load: (number: number, signal: AbortSignal) => Promise<T>): Promise<T> {
  const ended = new AbortController();
  const tries: Promise<T>[] = [];
  try {
    for (const ms of PATIENCE_MS) {
      tries.push(load(tries.length, ended.signal));
      const loaded = await Promise.race([Promise.any(tries).catch(() => undefined), silence(ms)]);
      if (loaded) {
        return loaded;
      }
    }
  } finally {
    ended.abort();
  }
  // Unlike an Error, this keeps its name in a message from a worker.
  throw new DOMException(`${name} did not load`, "NotLoadedError");
}

async function silence(ms: number): Promise<undefined> {
  for (let seen; seen !== arrivals;) {
    seen = arrivals;
    await new Promise((end) => setTimeout(end, ms));
  }
}

/** @param isFile Whether an answer counts. By default, an error or a page in its place does not. */
export async function fetchPatiently(address: string, isFile = isNoPage): Promise<Response> {
  return loadPatiently(address, async (number, signal) => {
    // In Chromium's cache, a second request would wait for the first. And the cache may have kept a portal's page.
    const response = await fetch(address, { signal, cache: number > 0 ? "reload" : "default" });
    if (!isFile(response)) {
      throw new Error(`status ${response.status}`);
    }
    const counted = new TransformStream<Uint8Array>({
      transform(piece, onward) {
        arrivals++;
        onward.enqueue(piece);
      },
    });
    return new Response(await new Response(response.body?.pipeThrough(counted)).arrayBuffer(), response);
  });
}

export function isNoPage({ ok, headers }: Response): boolean {
  return ok && !headers.get("content-type")?.includes("html");
}

/**
 * Brings scripts and styles into the browser's cache. The build calls this before each `import()`, which could not be repeated while it
 * hangs; see cached-imports.js.
 */
export async function cacheFiles(names: readonly string[]): Promise<unknown> {
  async function cache(name: string): Promise<void> {
    // All of them are in the folder of this script.
    await fetchPatiently(new URL(name, import.meta.url).href).catch((thrown: unknown) => {
      scripts.delete(name);
      throw thrown;
    });
  }
  names.filter((name) => !scripts.has(name)).forEach((name) => scripts.set(name, cache(name)));
  return Promise.all(names.map(async (name) => scripts.get(name)));
}
