import { defineConfig } from "vite";
import { licences } from "../app/licences.js";

/** A browser runs no module from a file on the disk, so the search is a classic script. */
export default defineConfig({
  plugins: [licences().ofPages],
  build: { lib: { entry: "src/search/page.ts", name: "search", formats: ["iife"], fileName: () => "search.js" } },
});
