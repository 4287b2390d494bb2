/** A network whose connections die, and a clock that makes the SDK's time limit pass at once. */
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { URL } from "node:url";
import { Worker } from "node:worker_threads";

/** No machine reaches this time limit by itself. */
export const attemptTimeoutMs = 1e9;

/** Node does not export the class of its dispatcher, and loads it only with `fetch`. */
await globalThis.fetch("data:,");
export const DISPATCHER = Symbol.for("undici.globalDispatcher.2");
const Agent = globalThis[DISPATCHER].constructor;

/** A dispatcher that keeps idle connections, so that a busy machine does not close a dead one by chance. */
export const newDispatcher = (options) => new Agent({ keepAliveTimeout: 600_000, connectTimeout: 120_000, ...options });

const longTimers = new Map();

for (const kind of ["Timeout", "Interval"]) {
  const [set, clear] = [globalThis[`set${kind}`], globalThis[`clear${kind}`]];
  globalThis[`set${kind}`] = (callback, ms, ...rest) => {
    const timer = set(callback, ms, ...rest);
    if (ms > attemptTimeoutMs / 10) {
      longTimers.set(timer, { callback, ms, repeats: kind === "Interval" });
    }
    return timer;
  };
  globalThis[`clear${kind}`] = (timer) => {
    longTimers.delete(timer);
    clear(timer);
  };
}

/**
 * Runs the long timers as if the time limit passed now. A call with 100 kB or more has earned more time, and goes on.
 * @param meanwhile What happens in each tenth of that time.
 */
export async function passTimeLimit(meanwhile) {
  const [timers, step] = [[...longTimers], (attemptTimeoutMs + 50_000) / 10];
  for (let tenth = 1; tenth <= 10; tenth++) {
    await meanwhile?.();
    for (const [timer, { callback, ms, repeats }] of timers) {
      if (longTimers.has(timer) && Math.floor((tenth * step) / ms) > Math.floor(((tenth - 1) * step) / ms)) {
        if (!repeats) {
          globalThis.clearTimeout(timer);
        }
        callback();
      }
    }
  }
}

/** A TCP relay before a server. After `die`, its open connections drop all data, while new ones work. */
export async function startRelay(address) {
  const pairs = [];
  const relay = createServer((near) => {
    const far = connect(new URL(address).port, "127.0.0.1");
    pairs.push([near, far]);
    near.on("error", () => undefined).pipe(far);
    far.on("error", () => undefined).pipe(near);
  });
  await once(relay.listen(0, "127.0.0.1"), "listening");
  return {
    address: `https://127.0.0.1:${relay.address().port}`,
    connections: () => pairs.length,
    die: () => pairs.flat().forEach((socket) => socket.unpipe().resume()),
  };
}

/**
 * Makes a port ignore new connections, as Linux does while a listener's queue is full.
 * @returns The port.
 */
export async function silence(host, port) {
  // The worker blocks, so that it never empties the queue.
  const listener = `
    const server = require("node:net").createServer().listen({ host: "${host}", port: ${port}, backlog: 1 }, () => {
      require("node:worker_threads").parentPort.postMessage(server.address().port);
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
    });`;
  const [bound] = await once(new Worker(listener, { eval: true }), "message");
  await Promise.all([1, 2].map(() => once(connect(bound, host), "connect")));
  return bound;
}
