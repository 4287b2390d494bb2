/** The short examples in TypeScript of docs/apps. The whole programs read files of an operator, and have tests that run them. */
import { mkdtemp, readdir, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import ts from "typescript";
import { expect, onTestFinished, test } from "vitest";
import { ROOT } from "./harness/repository.js";

const PAGES = join(ROOT, "docs/apps");

/** The names that the examples take from the app around them. */
const APP = `
declare global {
  const account: import("@custodian/client/account").CustodianAccount;
  const unlocked: import("@custodian/client/account").UnlockedAccount;
  const set: import("@custodian/client/custody").CustodianSet;
  const vault: import("@custodian/client/vault").VaultClient;
  const scan: import("@custodian/client/vault").VaultItem, items: (typeof scan | null)[];
  const confirmed: import("@custodian/client/vault").RequestWarning[];
  const file: File, key: Uint8Array, custodians: object;
  const secret: string, newSecret: string, invitation: string, link: string, lastGroup: string, typed: string, userName: string;
  function tokenFor(server: string): Promise<string>;
  function showPage(code: string): void;
}
`;

test("Examples_OfThePages_CompileOnTheBuiltPackage", async () => {
  const folder = await mkdtemp(join(tmpdir(), "pages-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  await symlink(join(ROOT, "client-sdk/web/node_modules"), join(folder, "node_modules"));
  const files = new Map([["app.mts", APP], ...(await shortExamples())]);
  await Promise.all([...files].map(([name, text]) => writeFile(join(folder, name), text)));
  const options = { strict: true, skipLibCheck: true, types: [], target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.NodeNext };

  const paths = [...files.keys()].map((name) => join(folder, name));
  const errors = ts.getPreEmitDiagnostics(ts.createProgram(paths, options));

  expect(files.size).toBeGreaterThan(1);
  expect(errors.map(({ file, messageText }) => `${file?.fileName}: ${ts.flattenDiagnosticMessageText(messageText, "\n")}`)).toEqual([]);
});

/** Each is a module, with a name that says where it stands. */
async function shortExamples(): Promise<[name: string, text: string][]> {
  const examples: [string, string][] = [];
  for (const page of [...(await readdir(PAGES)), "../../client-sdk/web/sdk/README.md"]) {
    const blocks = (await readFile(join(PAGES, page), "utf8")).split("```ts\n").slice(1);
    for (const [at, block] of blocks.entries()) {
      const code = block.split("```")[0]!;
      if (!code.includes("custodians.json")) {
        examples.push([`${basename(page)}-${at + 1}.mts`, code]);
      }
    }
  }
  return examples;
}
