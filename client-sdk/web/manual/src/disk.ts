/** Reads the repository, and writes a site. */
import { mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Files, Sources } from "./pages.ts";

export const ROOT = join(import.meta.dirname, "../../../..");

export function readRepository(path: string): ReturnType<Sources["read"]> {
  const found = statSync(join(ROOT, path), { throwIfNoEntry: false });
  return found && (found.isDirectory() ? "folder" : readFileSync(join(ROOT, path)));
}

/** @param path From the folder of this package on. */
export function readOwn(path: string): Buffer {
  return readFileSync(join(import.meta.dirname, "..", path));
}

export function writeFiles(folder: string, files: Files): void {
  for (const [address, content] of files) {
    mkdirSync(dirname(join(folder, address)), { recursive: true });
    writeFileSync(join(folder, address), content);
  }
}
