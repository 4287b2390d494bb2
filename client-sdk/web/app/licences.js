/** Writes licenses.txt: each library in the built app, with its licence. Vite's own list leaves out those that only a worker has. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

const PACKAGE = /^[^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+/;

/** The files of pdf.js that are not under its own licence: their path in its package, their licence, and the files with its text. */
const PDF_PARTS = [
  ["cmaps", "BSD-3-Clause", ["cmaps/LICENSE"]],
  ["standard_fonts/Foxit", "BSD-3-Clause", ["standard_fonts/LICENSE_FOXIT"]],
  ["standard_fonts/Liberation", "GPL-2.0-only WITH Font-exception-2.0 AND LicenseRef-Liberation", ["standard_fonts/LICENSE_LIBERATION"]],
  ["wasm/jbig2.wasm", "BSD-3-Clause AND Apache-2.0", ["wasm/LICENSE_JBIG2", "wasm/LICENSE_PDFJS_JBIG2"]],
  ["wasm/openjpeg.wasm", "BSD-2-Clause", ["wasm/LICENSE_OPENJPEG", "wasm/LICENSE_PDFJS_OPENJPEG"]],
];

/** deploy/components reads these headings. */
function sectionsOf(folder) {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  function section(title, licence, files) {
    const texts = files.map((file) => readFileSync(join(folder, file), "utf8").trim());
    return [`## ${title} - ${version} (${licence})`, ...texts].join("\n\n");
  }
  const own = readdirSync(folder).filter((file) => /^(licen[cs]e|copying|notice)/i.test(file));
  const parts = name === "pdfjs-dist" ? PDF_PARTS : [];
  return [section(name, license, own.sort()), ...parts.map(([path, licence, files]) => section(`${name}#${path}`, licence, files))];
}

/** Gives one plugin for the build of the pages, and one for the builds of their workers, which end earlier. */
export function licences() {
  const folders = new Set();
  function collect(_options, bundle) {
    for (const id of Object.values(bundle).flatMap((file) => file.moduleIds ?? [])) {
      const folder = PACKAGE.exec(id)?.[0];
      if (folder) {
        folders.add(folder);
      }
    }
  }
  function write(options, bundle) {
    collect(options, bundle);
    const sections = [...new Set([...folders].flatMap(sectionsOf))].sort();
    const source = ["# Licenses", "The scripts have code of these libraries.", ...sections].join("\n\n");
    this.emitFile({ type: "asset", fileName: "licenses.txt", source: `${source}\n` });
  }
  return {
    ofWorkers: { name: "licences", apply: "build", generateBundle: collect },
    ofPages: { name: "licences", apply: "build", generateBundle: write },
  };
}
