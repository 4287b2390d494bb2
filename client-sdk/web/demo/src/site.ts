/** The command `npm run site`: makes the app's site for nginx. */
import { join, resolve } from "node:path";
import { checkSettings, readJsonFile, readSite } from "./site/files.js";
import { writeSite } from "./site/folder.js";

const USAGE = `npm run site -- SETTINGS FOLDER

Builds the web app, checks the file SETTINGS, and writes the site into the new FOLDER: the static files in public/, nginx.conf with their
headers, and SHA256SUMS. See docs/operators/appendix/site.md.
`;

function makeSite(settingsFile: string, folder: string): void {
  const checked = checkSettings(readJsonFile(settingsFile));
  const hash = writeSite(readSite(join(import.meta.dirname, "../../app/dist"), checked), folder);
  process.stdout.write(`wrote the site to ${folder}\nthe SHA-256 of its SHA256SUMS is ${hash}\n`);
  if (checked.settings.trial) {
    process.stderr.write("site: warning: with trial, the app takes plain http and requests from localhost; leave it out for real users\n");
  }
  if (!checked.settings.setup) {
    process.stderr.write("site: warning: without setup, printed sheets name /setup/custodians.json, which this site does not have\n");
  }
  if (!checked.settings.log_keys) {
    process.stderr.write("site: warning: without log_keys, the app cannot verify the activity that it shows\n");
  }
}

const args = process.argv.slice(2);
// npm runs a script in the package's folder, and names the caller's in INIT_CWD.
const [settingsFile, folder, ...more] = args.map((path) => resolve(process.env.INIT_CWD ?? "", path));
if (args.includes("--help")) {
  process.stdout.write(USAGE);
} else if (settingsFile === undefined || folder === undefined || more.length > 0) {
  process.stderr.write(USAGE);
  process.exitCode = 2;
} else {
  try {
    makeSite(settingsFile, folder);
  } catch (error) {
    process.stderr.write(`site: ${(error as Error).message}\n`);
    process.exitCode = 1;
  }
}
