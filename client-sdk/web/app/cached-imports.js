/** Makes each `import()` of the app and the SDK wait for the global `beforeImport`, which gets the names of all files that it needs. */
import { basename, relative, resolve } from "node:path";

const IMPORT = /\bimport\("(\.[^"]+)"\)/g;
const PLACEHOLDER = /["`]files of ([^"`]+)["`]/g;

/** The names of a chunk, of all chunks that it imports, and of their styles. */
function filesOf(chunk, bundle, found = new Set()) {
  if (!found.has(chunk.fileName)) {
    [chunk.fileName, ...(chunk.viteMetadata?.importedCss ?? [])].forEach((name) => found.add(name));
    chunk.imports.forEach((name) => filesOf(bundle[name], bundle, found));
  }
  return found;
}

export const cachedImports = {
  name: "cached-imports",
  apply: "build",
  async transform(code, id) {
    const calls = id.includes("/node_modules/") ? [] : [...code.matchAll(IMPORT)];
    for (const [call, path] of new Map(calls)) {
      // The path is relative, because a chunk's hash must not depend on the folder of the build.
      const module = relative(import.meta.dirname, (await this.resolve(path, id)).id).replaceAll("\\", "/");
      code = code.replaceAll(call, `beforeImport("files of ${module}").then(() => ${call})`);
    }
    return calls.length > 0 ? { code, map: null } : null;
  },
  generateBundle(_options, bundle) {
    const chunks = Object.values(bundle).filter(({ type }) => type === "chunk");
    for (const chunk of chunks) {
      const present = filesOf(chunk, bundle);
      chunk.code = chunk.code.replace(PLACEHOLDER, (_, module) => {
        const isModule = (id) => id && resolve(id) === resolve(import.meta.dirname, module);
        const target =
          chunks.find(({ facadeModuleId }) => isModule(facadeModuleId)) ?? chunks.find(({ moduleIds }) => moduleIds.some(isModule));
        return JSON.stringify([...filesOf(target, bundle)].filter((name) => !present.has(name)).map((name) => basename(name)));
      });
    }
  },
};
