import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { circlesIn, type Import, importsIn } from "./harness/imports.js";

const IMPORTS = importsIn(fileURLToPath(new URL("../src/", import.meta.url)));

/** A folder may import only from the folders before it. */
const FOLDERS = [
  "generated",
  "base",
  "cryptography",
  "transport",
  "log",
  "login",
  "keys",
  "passkey",
  "custody",
  "vault",
  "folders",
  "export",
  "servers",
  "notices",
  "sheets",
  "new-key",
  "account",
  "self-test",
  "entries",
];

const folderOf = (file: string) => file.split("/")[0]!;
const isAgainstOrder = ({ from, to }: Import) => FOLDERS.indexOf(folderOf(to)) > FOLDERS.indexOf(folderOf(from));

test("Folders_OfTheSdk_AreAllInTheOrder", () => {
  expect(new Set(IMPORTS.flatMap(({ from, to }) => [from, to].map(folderOf)))).toEqual(new Set(FOLDERS));
});

test("Imports_AlsoOfTypes_FollowTheOrderOfTheFolders", () => {
  expect(IMPORTS.filter(isAgainstOrder)).toEqual([]);
});

test("Order_WithATypeFromALaterFolder_IsBroken", () => {
  expect(isAgainstOrder({ from: "vault/client.ts", to: "sheets/results.ts", isType: true })).toBe(true);
});

test("Imports_BetweenFilesOfTheSdk_FormNoCircle", () => {
  expect(circlesIn(IMPORTS)).toEqual([]);
});

test("Circles_WithAnImportThatLeadsBack_AreFound", () => {
  const back = { from: "vault/results.ts", to: "entries/vault.ts", isType: true };

  expect(circlesIn([...IMPORTS, back])).not.toEqual([]);
});
