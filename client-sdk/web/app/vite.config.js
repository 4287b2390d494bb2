import { defineConfig } from "vite";

export default defineConfig({
  // The app works under any path.
  base: "./",
  build: {
    // The Content-Security-Policy takes no data: addresses.
    assetsInlineLimit: 0,
    // The names of all files to preload would stand in the first script. The screens behind the secret load while the person types.
    modulePreload: false,
    license: { fileName: "licenses.txt" },
    rolldownOptions: { checks: { pluginTimings: false, moduleLevelDirective: false } },
  },
  worker: { format: "es" },
});
