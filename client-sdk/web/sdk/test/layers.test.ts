import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { circlesIn, importsIn } from "./harness/imports.js";

const IMPORTS = importsIn(fileURLToPath(new URL("../src/", import.meta.url)));

test("Imports_BetweenFilesOfTheSdk_FormNoCircle", () => {
  expect(circlesIn(IMPORTS)).toEqual([]);
});

test("Circles_WithAnImportThatLeadsBack_AreFound", () => {
  const back = { from: "vault/results.ts", to: "entries/vault.ts", isType: true };

  expect(circlesIn([...IMPORTS, back])).not.toEqual([]);
});
