/**
 * Describes a component, from the copy of its package that the build used. `licence` is an SPDX expression, and is missing if the
 * package has only a text. `texts` are the package's own licences, and `notices` are those of further parties in it.
 */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

const ROOT = join(import.meta.dirname, "../..");
const NUGET = execFileSync("dotnet", ["nuget", "locals", "global-packages", "--list"], { encoding: "utf8" })
  .replace(/^[^:]*: /, "")
  .trim();
const ENTITIES = { amp: "&", apos: "'", gt: ">", lt: "<", quot: '"' };

function textsIn(folder, pattern) {
  const files = readdirSync(folder).filter((file) => pattern.test(file));
  return files.sort().map((file) => readFileSync(join(folder, file), "utf8"));
}

export function nugetPackage(name, version) {
  const folder = join(NUGET, name.toLowerCase(), version.toLowerCase());
  const [nuspec] = textsIn(folder, /\.nuspec$/);
  const field = (pattern) => pattern.exec(nuspec)?.[1].replace(/&(\w+);/g, (whole, entity) => ENTITIES[entity] ?? whole);
  return {
    type: name.includes(".App.Runtime.") ? "framework" : "library",
    name,
    version,
    purl: `pkg:nuget/${name}@${version}`,
    licence: field(/<license type="expression">([^<]+)/),
    copyright: field(/<copyright>([^<]+)/) ?? field(/<authors>([^<]+)/),
    texts: textsIn(folder, /^licen[cs]e/i),
    notices: textsIn(folder, /notice/i),
  };
}

/** A package that client-sdk/web has installed. */
export function npmPackage(name) {
  const folder = join(ROOT, "client-sdk/web/node_modules", name);
  return npmComponent(JSON.parse(readFileSync(join(folder, "package.json"), "utf8")), textsIn(folder, /^licen[cs]e/i));
}

/** A name may end with `#PATH`, for files in the package that have a licence of their own. */
export function npmComponent({ name, version, license }, texts) {
  const purl = `pkg:npm/${name.replace("@", "%40").replace(/#|$/, `@${version}$&`)}`;
  return { type: "library", name, version, purl, licence: license, texts, notices: [] };
}

/** Both SDKs have a list of common passwords from zxcvbn. The head of its file has the version and the licence. */
export function commonPasswords() {
  const lines = readFileSync(join(ROOT, "client-sdk/dotnet/Custodian.Client/Secrets/common-secrets.txt"), "utf8").split("\n");
  const head = lines.flatMap((line) => (line.startsWith("#") ? [line.slice(2)] : [])).join("\n");
  return { ...npmComponent({ name: "zxcvbn", version: /zxcvbn ([\d.]*\d)/.exec(head)[1], license: "MIT" }, [head]), type: "data" };
}
