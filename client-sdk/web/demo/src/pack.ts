/** For `deploy/package.sh --app`: writes the built app into a new folder, in the form that `custody deployment make` fills in. */
import { join } from "node:path";
import { readTemplate } from "./site/files.js";
import { writeSite } from "./site/folder.js";

const [folder, ...more] = process.argv.slice(2);
if (folder === undefined || more.length > 0) {
  process.stderr.write("node demo/dist/pack.js FOLDER\n");
  process.exitCode = 2;
} else {
  writeSite(readTemplate(join(import.meta.dirname, "../../app/dist")), folder, "nginx.conf.template");
}
