/** As `PublicAPI.Shipped.txt` of the .NET packages: the lists record the API, so nothing becomes public or disappears by accident. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { expect, test } from "vitest";
import { readJson, ROOT } from "./harness/repository.js";

const PACKAGE = join(ROOT, "client-sdk/web/sdk");

test("Package_AsBuilt_OffersExactlyWhatIsListed", () => {
  const all = offeredByPackage();
  const offered = all.filter((line) => line.startsWith("@custodian/client/"));
  const namesIn = (entry: RegExp) => new Set(all.filter((line) => entry.test(line)).map((line) => line.replace(entry, "")));
  const [shipped, unshipped] = [linesOf("public-api.shipped.txt"), linesOf("public-api.unshipped.txt")];

  expect(
    shipped.filter((line) => !offered.includes(line)),
    "these are gone: remove them from public-api.shipped.txt, and name their replacements in the changelog",
  ).toEqual([]);
  expect(
    offered.filter((line) => !shipped.includes(line)),
    "public-api.unshipped.txt must list these",
  ).toEqual(unshipped.sort());
  expect(namesIn(/^@custodian\/client /), "the root repeats two entry points").toEqual(namesIn(/^@custodian\/client\/(account|custody) /));
});

function linesOf(name: string): string[] {
  return readFileSync(join(PACKAGE, name), "utf8").split("\n").filter(Boolean);
}

/** A line for each export of each entry point, and for each of its members. */
function offeredByPackage(): string[] {
  const { name, exports } = readJson("client-sdk/web/sdk/package.json");
  const entries = Object.entries<string>(exports).map(([path, file]) => [name + path.slice(1), join(PACKAGE, file.replace(/js$/, "d.ts"))]);
  const program = ts.createProgram(
    entries.map(([, file]) => file!),
    { module: ts.ModuleKind.NodeNext, strict: true, types: [] },
  );
  const checker = program.getTypeChecker();
  const lines = entries.flatMap(([entry, file]) =>
    checker
      .getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file!)!)!)
      .flatMap((exported) => ["", ...membersOf(exported, checker)].map((member) => `${entry} ${exported.name}${member}`)),
  );
  return [...new Set(lines)].sort();
}

/** Properties, methods and static members; of a union also its texts. */
function membersOf(exported: ts.Symbol, checker: ts.TypeChecker): string[] {
  const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
  const type = checker.getDeclaredTypeOfSymbol(symbol);
  const cases = type.isUnion() ? type.types : [type];
  const statics = symbol.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Variable) ? checker.getTypeOfSymbol(symbol).getProperties() : [];
  const written = (member: ts.Symbol) => member.name + (member.flags & ts.SymbolFlags.Method ? "()" : "");
  return [
    ...cases.flatMap((one) =>
      one.isStringLiteral()
        ? [` "${one.value}"`]
        : one
            .getProperties()
            .filter(isOffered)
            .map((member) => `.${written(member)}`),
    ),
    ...statics.filter(isOffered).map((member) => ` static ${written(member)}`),
  ];
}

/** Leaves out private members, and those that the language gives to every error or array. */
function isOffered({ name, declarations = [] }: ts.Symbol): boolean {
  const isOwnAndPublic = (declaration: ts.Declaration) =>
    declaration.getSourceFile().fileName.startsWith(join(PACKAGE, "dist")) &&
    !(ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.NonPublicAccessibilityModifier);
  return /^[a-z]/i.test(name) && declarations.some(isOwnAndPublic);
}
