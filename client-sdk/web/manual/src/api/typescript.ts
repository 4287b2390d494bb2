/** Makes a page for each entry point of the package for npm, with TypeDoc. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Application, Comment, type Context, Converter, type DeclarationReflection, ReflectionKind, type TypeDocOptions } from "typedoc";
import type { PluginOptions } from "typedoc-plugin-markdown";
import { ROOT } from "../disk.ts";
import type { ApiReference } from "./reference.ts";

const SDK = join(ROOT, "client-sdk/web/sdk");

/** These headings only divide the description of one member. As sections of their own, they would fill the results of a search. */
const LABEL =
  /^#{3,} (Returns|Parameters|Throws|Extends|Extended by|Overrides|Implements|Implementation of|(Get|Call) Signature|Type \w+)$/gm;

/** A string with a comment, in a union or in a list. */
const COMMENTED_VALUE = /\/\*\*((?:(?!\*\/)[^])*)\*\/\s*\|?\s*("\w+")/g;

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
  // The root only repeats two entry points, and the worker exports nothing.
  const entries = Object.keys(exports).flatMap((entry) => /^\.\/([\w-]+)$/.exec(entry)?.[1] ?? []);
  const out = mkdtempSync(join(tmpdir(), "custodian-typedoc-"));
  try {
    const entryPoints = entries.map((entry) => join(SDK, "src", "entries", `${entry}.ts`));
    const typedoc = await Application.bootstrapWithPlugins({ ...OPTIONS, entryPoints, out }, []);
    typedoc.converter.on(Converter.EVENT_CREATE_DECLARATION, explainValues);
    const project = await typedoc.convert();
    if (!project) {
      throw new Error("TypeDoc could not read the SDK");
    }
    await typedoc.generateOutputs(project);
    const pageOf = (entry: string): string =>
      readFileSync(join(out, `${entry}.md`), "utf8")
        .replace(/^# .*/, `# ${name}/${entry}`)
        .replace(LABEL, "**$1**");
    return {
      pages: new Map(entries.map((entry) => [`typescript/${entry}.md`, pageOf(entry)])),
      contents: `## Modules for TypeScript\n\n${entries.map((entry) => `- [${name}/${entry}](typescript/${entry}.md)\n`).join("")}`,
    };
  } finally {
    rmSync(out, { recursive: true });
  }
}

/** TypeDoc leaves out the comments on the values of a type such as `AttentionKind`. This adds them to the type's own comment. */
function explainValues(context: Context, reflection: DeclarationReflection): void {
  const declaration = context.getSymbolFromReflection(reflection)?.declarations?.[0];
  if (!declaration || !reflection.kindOf(ReflectionKind.TypeAlias)) {
    return;
  }
  const own = declaration.getText();
  const list = /\(typeof (\w+)\)\[number\]/.exec(own)?.[1];
  const source = list ? new RegExp(`const ${list} = \\[[^]*?\\] as const`).exec(declaration.getSourceFile().text)?.[0] : own;
  const lines = [...(source ?? "").matchAll(COMMENTED_VALUE)].map(
    ([, comment = "", value = ""]) => `- \`${value}\`: ${comment.replace(/\s*\n\s*\*?/g, " ").trim()}\n`,
  );
  reflection.comment ??= new Comment();
  reflection.comment.summary.push({ kind: "text", text: `\n\n${lines.join("")}` });
}
