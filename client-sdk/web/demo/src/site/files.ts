/** What a web server gives out: the built app and its settings. */
import { readdirSync, readFileSync } from "node:fs";
import { extname, join, relative } from "node:path";
import { headersFor, headersOf } from "../../../app/src/settings/headers.js";
import { serversOf } from "../../../app/src/settings/servers.js";
import { parseSettings, type Settings } from "../../../app/src/settings/settings.js";

export interface SiteFile {
  /** Such as `/index.html`. */
  readonly path: string;
  readonly type: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly content: Buffer;
}

export interface CheckedSettings {
  readonly settings: Settings;
  /** The content of `settings.json`. */
  readonly text: string;
}

export const FIRST_PAGE = "/index.html";

/** A home screen shows the name in this file. */
const MANIFEST = "/manifest.json";

const SETTINGS = "/settings.json";

/** `custody deployment make` puts the origins of the servers in its place. */
export const BLANK = "@ORIGINS@";

const TYPES: Readonly<Record<string, string>> = {
  ".bcmap": "application/x-bcmap",
  ".css": "text/css",
  ".html": "text/html",
  ".js": "text/javascript",
  ".json": "application/json",
  ".pfb": "application/x-font-type1",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".ttf": "font/ttf",
  ".txt": "text/plain",
  ".wasm": "application/wasm",
  ".woff2": "font/woff2",
};

/** The message of a failure names the file. A byte-order mark does not count. */
export function readJsonFile(path: string): object {
  const bytes = readFileSync(path);
  try {
    const value: unknown = JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes));
    if (typeof value === "object" && value !== null && !Array.isArray(value)) {
      return value;
    }
  } catch (cause) {
    throw new Error(`${path} should be JSON in UTF-8: ${(cause as Error).message}`, { cause });
  }
  throw new Error(`${path} should be a JSON object`);
}

/** Makes every check that the app makes when it starts. The message of a failure names the field. */
export function checkSettings(json: object): CheckedSettings {
  const settings = parseSettings(json);
  serversOf(settings);
  return { settings, text: `${JSON.stringify(json, null, 2)}\n` };
}

/** The files, in the order of their paths. */
export function readSite(builtApp: string, { settings, text }: CheckedSettings): SiteFile[] {
  const contents = readApp(builtApp, text);
  const manifest = contents.get(MANIFEST);
  if (manifest) {
    contents.set(MANIFEST, Buffer.from(JSON.stringify({ ...(JSON.parse(manifest.toString()) as object), name: settings.name })));
  }
  return filesOf(contents, (path) => headersOf(path, settings));
}

/** The same for any operator: the settings are empty, and the policy has a blank for the origins. */
export function readTemplate(builtApp: string): SiteFile[] {
  return filesOf(readApp(builtApp, "{}\n"), (path) => headersFor(path, BLANK, false));
}

function readApp(builtApp: string, settings: string): Map<string, Buffer> {
  const contents = new Map<string, Buffer>();
  for (const entry of readdirSync(builtApp, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())) {
    const file = join(entry.parentPath, entry.name);
    contents.set(`/${relative(builtApp, file)}`, readFileSync(file));
  }
  return contents.set(SETTINGS, Buffer.from(settings));
}

function filesOf(contents: ReadonlyMap<string, Buffer>, headers: (path: string) => SiteFile["headers"]): SiteFile[] {
  return [...contents]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([path, content]) => ({ path, content, type: TYPES[extname(path)] ?? "application/octet-stream", headers: headers(path) }));
}
