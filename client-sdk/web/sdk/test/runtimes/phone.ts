/** Bundles an app with Metro, and runs it where only the globals of Hermes and React Native exist. The engine is still V8. */
import { argon2 } from "node:crypto";
import { mkdir, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { createContext, runInContext } from "node:vm";
import { tool, TOOLS } from "../harness/runtimes.js";
import { run } from "../harness/servers.js";
import { makeProject, MODULES } from "../harness/web-project.js";

/** React Native's own settings. Its start-up code needs a phone, so GLOBALS replaces that. */
const METRO = `
const { getDefaultConfig, mergeConfig } = require("@react-native/metro-config");
module.exports = mergeConfig(getDefaultConfig(__dirname), {
  watchFolders: ${JSON.stringify([TOOLS, MODULES])},
  resolver: { nodeModulesPaths: ${JSON.stringify([TOOLS])}, useWatchman: false },
  serializer: { getModulesRunBeforeMainModule: () => [] },
  cacheStores: [],
  maxWorkers: 1,
});`;

/** The same libraries as in React Native. Its older versions use this AbortController, whose signals have no reason. */
const GLOBALS = `
require("whatwg-fetch");
globalThis.URL = require("./react-native/Libraries/Blob/URL").URL;
globalThis.AbortController = require("abort-controller/dist/abort-controller").AbortController;`;

const STAND_INS = {
  "react-native-quick-crypto": "export const install = () => { globalThis.crypto = nativeModules.crypto; };",
  "@react-native-async-storage/async-storage": `
    const items = new Map();
    export default {
      getItem: async (name) => items.get(name) ?? null,
      setItem: async (name, text) => void items.set(name, text),
      removeItem: async (name) => void items.delete(name),
    };`,
};

const NOT_IN_HERMES = ["WebAssembly", "SharedArrayBuffer", "Atomics", "Intl.Segmenter", "Array.prototype.toSorted"];

/** @returns The path of a release bundle of `main.js`. */
export async function bundleForPhone(files: Record<string, string>): Promise<string> {
  const cwd = await makeProject({
    ...files,
    "index.js": `${GLOBALS} require("./main.js");`,
    "metro.config.cjs": METRO,
    "babel.config.json": JSON.stringify({ presets: ["module:@react-native/babel-preset"] }),
  });
  await symlink(tool("react-native"), join(cwd, "react-native"));
  await symlink(tool("@react-native"), join(cwd, "node_modules/@react-native"));
  for (const [name, code] of Object.entries(STAND_INS)) {
    await mkdir(join(cwd, "node_modules", name), { recursive: true });
    await writeFile(join(cwd, "node_modules", name, "index.js"), code);
  }
  const build = "build index.js --config metro.config.cjs --platform android --dev false --minify false --out bundle.js";
  await run(process.execPath, [tool(".bin/metro"), ...build.split(" ")], { cwd, env: { ...process.env, NODE_ENV: "production" } });
  return join(cwd, "bundle.js");
}

/** @returns The phone's global object. */
export function startPhone(bundle: string, send = fetch): any {
  const nativeModules = { crypto: { subtle: crypto.subtle, getRandomValues: crypto.getRandomValues.bind(crypto), argon2 } };
  const phone = createContext({ setTimeout, clearTimeout, queueMicrotask, TextEncoder, TextDecoder, atob, btoa, nativeModules });
  runInContext(NOT_IN_HERMES.map((name) => `delete ${name};`).join(""), phone);
  // React Native's setUpPerformance.js always gives at least this.
  phone.performance = { now: () => performance.now() };
  // React Native asks this object for its native modules.
  phone.nativeModuleProxy = {};
  phone.XMLHttpRequest = requestClass(send, runInContext("Uint8Array", phone));
  runInContext(bundle, phone);
  return phone;
}

/** As much of XMLHttpRequest as React Native's `fetch` uses. */
function requestClass(send: typeof fetch, PhoneBytes: Uint8ArrayConstructor) {
  return class {
    responseType = "";
    onload!: () => void;
    onerror!: () => void;
    onabort!: () => void;
    readonly #end = new AbortController();
    readonly #request = { url: "", method: "", headers: new Headers(), signal: this.#end.signal };

    open(method: string, url: string): void {
      Object.assign(this.#request, { method, url });
    }

    setRequestHeader(name: string, value: string): void {
      this.#request.headers.set(name, value);
    }

    abort(): void {
      this.#end.abort();
      this.onabort();
    }

    send(body: Uint8Array): void {
      this.#exchange(body).then(this.onload, this.onerror);
    }

    async #exchange(body: Uint8Array): Promise<void> {
      const answer = await send(this.#request.url, { ...this.#request, body: Buffer.from(body) });
      Object.assign(this, {
        status: answer.status,
        response: new PhoneBytes(new Uint8Array(await answer.arrayBuffer())).buffer,
        getAllResponseHeaders: () => [...answer.headers].map((header) => header.join(": ")).join("\r\n"),
      });
    }
  };
}
