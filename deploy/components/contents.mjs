/** Finds the components of third parties in the files of a release. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { commonPasswords, npmPackage, nugetPackage, npmComponent } from "./packages.mjs";

const RUNTIME = "Microsoft.NETCore.App.Runtime.";
const isOurs = (name) => /^(custodian|custody)(\.|-|$)/i.test(name);

/** Symbols have no code, and the other files describe the release. */
const WITHOUT_LIST = /\.snupkg$|^(components|SHA256SUMS|THIRD-PARTY-NOTICES\.txt)$/;

/**
 * Gives each file's components: those that are `inside` it, and those that NuGet or npm has `fetched` when the file is installed.
 * A file of an unknown kind is an error, so that no release lacks a list.
 */
export function contentsOf(folder, files) {
  const unpacked = new Map(files.filter((file) => !WITHOUT_LIST.test(file)).map((file) => [file, read(join(folder, file))]));
  const native = nativeOf([...unpacked.values()]);
  return new Map(
    [...unpacked].map(([file, { hasNative, inside, fetched }]) => [
      file,
      { inside: sorted([...inside, ...(hasNative ? native : [])]), fetched: sorted(fetched) },
    ]),
  );
}

/** The native program has no list of its own. It is compiled from the tool's libraries, and from the runtime of the servers' version. */
function nativeOf(all) {
  const tool = all.find(({ isTool, hasNative }) => isTool && hasNative);
  const runtime = all.flatMap(({ inside }) => inside).find(({ name }) => name.startsWith(RUNTIME));
  if (!tool || !runtime) {
    throw new Error("the release lacks the tool with the native program, or a server's package");
  }
  return [...tool.inside, nugetPackage(runtime.name.replace(RUNTIME, `${RUNTIME}NativeAOT.`), runtime.version)];
}

function read(file) {
  if (basename(file) === "custody") {
    return { hasNative: true, inside: [], fetched: [] };
  }
  const folder = mkdtempSync(join(tmpdir(), "custodian-components-"));
  try {
    unpack(file, folder);
    const paths = readdirSync(folder, { recursive: true }).sort();
    const texts = (pattern) => paths.filter((path) => pattern.test(path)).map((path) => readFileSync(join(folder, path), "utf8"));
    const has = (pattern) => paths.some((path) => pattern.test(path));
    return {
      isTool: has(/\/custody\.deps\.json$/),
      hasNative: has(/^usr\/bin\/custody$|\/native\/custody$/),
      inside: [
        ...texts(/\.deps\.json$/).flatMap(ofProgram),
        ...texts(/(\/public|^custodian-manual_[^/]+)\/licenses\.txt$/).flatMap(ofSite),
        ...(has(/\/Custodian\.Client\.dll$|\/common-secrets\.js$|\/LICENSE-zxcvbn/) ? [commonPasswords()] : []),
      ],
      fetched: [...texts(/^[^/]+\.nuspec$/).flatMap(ofNuspec), ...texts(/^package\/package\.json$/).flatMap(ofManifest)],
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function unpack(file, folder) {
  if (file.endsWith(".deb")) {
    execFileSync("dpkg-deb", ["--extract", file, folder]);
  } else if (file.endsWith(".nupkg")) {
    execFileSync("unzip", ["-q", file, "-d", folder]);
  } else if (/\.(tgz|tar\.gz)$/.test(file)) {
    execFileSync("tar", ["--extract", "--gzip", "--file", file, "--directory", folder]);
  } else {
    throw new Error(`nothing says how to find the components of ${file}`);
  }
}

/** A program's deps.json names each package that gave it a file, the runtime included. */
function ofProgram(text) {
  const { runtimeTarget, targets } = JSON.parse(text);
  return Object.entries(targets[runtimeTarget.name])
    .filter(([, { runtime, native, runtimeTargets }]) => runtime ?? native ?? runtimeTargets)
    .map(([id]) => id.replace(/^runtimepack\./, "").split("/"))
    .filter(([name]) => !isOurs(name))
    .map(([name, version]) => nugetPackage(name, version));
}

function ofSite(list) {
  const headings = [...list.matchAll(/^## (\S+) - (\d\S*) \((.*)\)$/gm)];
  return headings.map(({ 0: heading, 1: name, 2: version, 3: licence, index }, at) => {
    const own = list.slice(index + heading.length, headings[at + 1]?.index).trim();
    return npmComponent({ name, version, license: licence }, own ? [own] : []);
  });
}

function ofNuspec(text) {
  return [...text.matchAll(/<dependency id="([^"]+)" version="([^"]+)"/g)]
    .filter(([, name]) => !isOurs(name))
    .map(([, name, version]) => nugetPackage(name, version));
}

function ofManifest(text) {
  return Object.keys(JSON.parse(text).dependencies).map(npmPackage);
}

function sorted(components) {
  return [...new Map(components.map((component) => [component.purl, component])).values()].sort((a, b) => (a.purl < b.purl ? -1 : 1));
}
