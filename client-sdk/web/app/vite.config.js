import { defineConfig } from "vite";

export default defineConfig({
  // The app works under any path.
  base: "./",
  build: {
    // The Content-Security-Policy takes no data: addresses.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    license: { fileName: "licenses.txt" },
    rolldownOptions: { checks: { pluginTimings: false, moduleLevelDirective: false } },
  },
  worker: { format: "es" },
});
