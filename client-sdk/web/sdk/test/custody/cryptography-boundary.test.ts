/** Checks that an auditor can read the folder `cryptography` on its own. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";

const FOLDER = new URL("../../src/cryptography/", import.meta.url);
const sources = readdirSync(FOLDER).map((name) => readFileSync(new URL(name, FOLDER), "utf8"));

test("CryptographyFolder_Imports_AreItsLibrariesAndPlainFunctions", () => {
  const imported = sources.flatMap((source) => [...source.matchAll(/(?:from |import\(?) ?"([^"]+)"/g)].map((found) => found[1]));
  const outside = new Set(imported.filter((name) => !name.startsWith("./")).map((name) => name.replace(/^(@noble\/\w+).*/, "$1")));

  expect([...outside].sort()).toEqual([
    "../base/base64.js",
    "../base/bytes.js",
    "../base/json.js",
    "../base/text.js",
    "../generated/custodian/v1/messages_pb.js",
    "@bufbuild/protobuf",
    "@noble/curves",
    "@noble/hashes",
    "hash-wasm",
  ]);
});

test("CryptographyFolder_Code_UsesNoNetworkStorageOrClock", () => {
  for (const source of sources) {
    expect(source).not.toMatch(/\b(fetch|XMLHttpRequest|WebSocket|navigator|postMessage|indexedDB|localStorage|console|Date)\b/);
  }
});
