import { defineConfig } from "vite";
import { licences } from "../app/licences.js";

/** The shared code lies beside the programs, because it finds the repository from its own folder. */
const programs = { input: ["src/make-site.ts", "src/make-help.ts"], output: { chunkFileNames: "[name].js" } };
const forNode = { build: { ssr: true, target: "node20", rolldownOptions: programs } };

/** A browser runs no module from a file on the disk, so the search is a classic script. */
const forBrowsers = {
  plugins: [licences().ofPages],
  build: { outDir: "dist/browser", lib: { entry: "src/search/page.ts", name: "search", formats: ["iife"], fileName: () => "search.js" } },
};

export default defineConfig(({ mode }) => (mode === "browser" ? forBrowsers : forNode));
