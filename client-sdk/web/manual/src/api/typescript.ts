/** Makes a page for each entry point of the package for npm, with TypeDoc. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Application, type TypeDocOptions } from "typedoc";
import type { PluginOptions } from "typedoc-plugin-markdown";
import { ROOT } from "../disk.js";
import type { ApiReference } from "./reference.js";

const SDK = join(ROOT, "client-sdk/web/sdk");

const OPTIONS: TypeDocOptions & PluginOptions = {
  plugin: ["typedoc-plugin-markdown"],
  tsconfig: join(SDK, "tsconfig.json"),
  logLevel: "Error",
  // The SDK's build has checked the types.
  skipErrorChecking: true,
  readme: "none",
  router: "module",
  disableSources: true,
  excludeInternal: true,
  excludeExternals: true,
  hideBreadcrumbs: true,
  hidePageHeader: true,
  hideGroupHeadings: true,
  useCodeBlocks: true,
  expandParameters: true,
  expandObjects: true,
  parametersFormat: "table",
  interfacePropertiesFormat: "table",
  classPropertiesFormat: "table",
  typeDeclarationFormat: "table",
  tableColumnSettings: { hideInherited: true, hideModifiers: true, hideOverrides: true, hideSources: true, hideDefaults: true },
};

export async function typescriptPages(): Promise<ApiReference> {
  const { name, exports } = JSON.parse(readFileSync(join(SDK, "package.json"), "utf8")) as { name: string; exports: object };
  const entries = Object.keys(exports).map((entry) => entry.slice("./".length));
  const out = mkdtempSync(join(tmpdir(), "custodian-typedoc-"));
  try {
    const entryPoints = entries.map((entry) => join(SDK, "src", entry, "index.ts"));
    const typedoc = await Application.bootstrapWithPlugins({ ...OPTIONS, entryPoints, out }, []);
    const project = await typedoc.convert();
    if (!project) {
      throw new Error("TypeDoc could not read the SDK");
    }
    await typedoc.generateOutputs(project);
    const pageOf = (entry: string): string => readFileSync(join(out, `${entry}.md`), "utf8").replace(/^# .*/, `# ${name}/${entry}`);
    return {
      pages: new Map(entries.map((entry) => [`typescript/${entry}.md`, pageOf(entry)])),
      contents: `## Modules for TypeScript\n\n${entries.map((entry) => `- [${name}/${entry}](typescript/${entry}.md)\n`).join("")}`,
    };
  } finally {
    rmSync(out, { recursive: true });
  }
}
