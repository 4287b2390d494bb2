import { defineConfig } from "vite";

/** Three programs for Node. They are bundled, because they share the app's code for settings and headers. */
export default defineConfig({
  build: { ssr: true, target: "node20", rolldownOptions: { input: { demo: "src/demo.ts", site: "src/site.ts", pack: "src/pack.ts" } } },
});
