/** For `deploy/package.sh --app`: writes the built app into a new folder, in the form that `custody deployment make` fills in. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { manifestsFor } from "../../app/src/extension/manifests.js";
import { BLANK, readJsonFile, readTemplate } from "./site/files.js";
import { writeListed, writeSite } from "./site/folder.js";

/** Its files have a list of their own, because an earlier `custody` refuses other names in the site's list. */
function writeExtension(folder: string): void {
  const { version } = readJsonFile(join(import.meta.dirname, "../../sdk/package.json")) as { version: string };
  const manifests = Object.entries(manifestsFor(BLANK, version));
  writeListed(folder, [
    ["background.js", readFileSync(join(import.meta.dirname, "background.js"))],
    ...manifests.map(([browser, manifest]) => [`${browser}.json`, `${JSON.stringify(manifest, null, 2)}\n`] as const),
  ]);
}

const [folder, ...more] = process.argv.slice(2);
if (folder === undefined || more.length > 0) {
  process.stderr.write("node demo/dist/pack.js FOLDER\n");
  process.exitCode = 2;
} else {
  writeSite(readTemplate(join(import.meta.dirname, "../../app/dist")), folder, "nginx.conf.template");
  writeExtension(join(folder, "extension"));
}
