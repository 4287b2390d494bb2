import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { SiteFile } from "./files.js";
import { nginxConfiguration } from "./nginx.js";

/**
 * Writes `public/`, `nginx.conf` and `SHA256SUMS` into a new or empty folder.
 * @param configuration Another name for `nginx.conf`.
 * @returns The SHA-256 of `SHA256SUMS`, which stands for the whole site.
 */
export function writeSite(files: readonly SiteFile[], folder: string, configuration = "nginx.conf"): string {
  // nginx may be serving that folder, and would mix two versions.
  if (existsSync(folder) && readdirSync(folder).length > 0) {
    throw new Error(`${folder} is not empty; give each version a new folder`);
  }
  return writeListed(folder, [
    ...files.map(({ path, content }) => [`public${path}`, content] as const),
    [configuration, nginxConfiguration(files)],
  ]);
}

/** Writes the files and their `SHA256SUMS`. Returns the SHA-256 of that list. */
export function writeListed(folder: string, contents: readonly (readonly [name: string, content: Buffer | string])[]): string {
  // The list comes last, so a folder that has it is whole.
  const list = contents.map(([name, content]) => `${sha256(content)}  ${name}\n`).join("");
  for (const [name, content] of [...contents, ["SHA256SUMS", list] as const]) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return sha256(list);
}

function sha256(content: Buffer | string): string {
  return createHash("sha256").update(content).digest("hex");
}
