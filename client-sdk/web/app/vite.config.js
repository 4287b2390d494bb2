import { defineConfig } from "vite";
import { cachedImports } from "./cached-imports.js";
import { licences } from "./licences.js";

const { ofPages, ofWorkers } = licences();

/** Unlock loads the list of common passwords. Its licence goes into a file of its own, as those of the libraries do. */
const licenceOfSecrets = {
  name: "licence-of-secrets",
  apply: "build",
  transform(code, id) {
    const notice = id.endsWith("/common-secrets.js") && /\/\*![^]*?\*\//.exec(code)?.[0];
    if (!notice) {
      return null;
    }
    this.emitFile({ type: "asset", name: "LICENSE-zxcvbn.txt", source: `${notice}\n` });
    return { code: code.replace(notice, "/*! zxcvbn, MIT: see LICENSE-zxcvbn */"), map: null };
  },
};

export default defineConfig({
  // The app works under any path.
  base: "./",
  // Vite leaves the page's comments in, and Unlock would load them.
  plugins: [
    { name: "drop-comments", apply: "build", transformIndexHtml: (html) => html.replace(/\s*<!--.*?-->/gs, "") },
    cachedImports,
    ofPages,
  ],
  build: {
    // The Content-Security-Policy takes no data: addresses.
    assetsInlineLimit: 0,
    // The names of all files to preload would stand in the first script. The screens behind the secret load while the person types.
    modulePreload: false,
    // pdf.js is one file of 1.9 MB, which loads with the first PDF.
    chunkSizeWarningLimit: 2000,
    rolldownOptions: {
      checks: { pluginTimings: false, moduleLevelDirective: false },
      // The licences of the fonts and decoders of pdf.js have no ending.
      output: { assetFileNames: ({ names }) => `assets/[name]-[hash]${names[0]?.startsWith("LICENSE") ? ".txt" : "[extname]"}` },
    },
  },
  // Vite leaves the hints for bundlers in a worker's code, and Unlock would load them.
  worker: {
    format: "es",
    plugins: () => [licenceOfSecrets, cachedImports, ofWorkers],
    rolldownOptions: { checks: { pluginTimings: false }, output: { comments: { legal: true, annotation: false, jsdoc: false } } },
  },
});
