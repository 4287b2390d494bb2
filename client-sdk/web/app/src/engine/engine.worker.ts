/**
 * Starts the engine at the port that the page sends. The engine's code is in another file, because its later parts import it, and a
 * browser may run a worker's first file again if something imports that.
 */
import { cacheFiles } from "../bridge/loading.js";

// Unlike the page, the worker gives up a file that does not come. It may hold a key, and does not end while it is busy.
Object.assign(globalThis, { beforeImport: cacheFiles });

onmessage = ({ data: port }: MessageEvent<MessagePort>) => {
  import("./engine.js").then(({ serve }) => serve(port), postMessage);
};

// The first message says that this file has loaded. A second one says why the engine has not.
postMessage(undefined);
