import { defineConfig } from "vite";

const PROGRAMS = { demo: "src/demo.ts", site: "src/site.ts", pack: "src/pack.ts" };

/**
 * Three programs for Node. They are bundled, because they share the app's code for settings and headers. The extension's background script
 * is built here too, because it is no part of the site.
 */
export default defineConfig({
  build: { ssr: true, rolldownOptions: { input: { ...PROGRAMS, background: "../app/src/extension/background.ts" } } },
});
