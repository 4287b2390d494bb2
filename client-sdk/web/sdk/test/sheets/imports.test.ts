import { readFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "../harness/repository.js";

const SOURCES = join(ROOT, "client-sdk/web/sdk/src");

/** The modules that run when these are imported. */
function loadedBy(...files: string[]): string[] {
  const loaded = new Set(files);
  for (const file of loaded) {
    for (const [, path] of readFileSync(join(SOURCES, file), "utf8").matchAll(
      /^(?:import|export) (?!type )[^;]*?from "(\.[^"]*)\.js";/gm,
    )) {
      loaded.add(relative(SOURCES, join(SOURCES, dirname(file), `${path}.ts`)));
    }
  }
  return [...loaded];
}

test("Sheets_InAnAppWithoutAVault_LoadNoMoreOfTheVaultThanCustodyDoes", () => {
  const ofVault = (entry: string) => loadedBy(entry).filter((file) => file.startsWith("vault/"));

  expect(ofVault("entries/sheets.ts").sort()).toEqual(ofVault("entries/custody.ts").sort());
  expect(ofVault("entries/sheets.ts")).not.toContain("vault/account/session.ts");
});

test("ListingAndStopping_BeforeUnlocking_LoadNeitherVaultNorHolderNorMaking", () => {
  const loaded = loadedBy("sheets/listing.ts", "sheets/stopping.ts");

  expect(loaded).toContain("sheets/owner-view.ts");
  expect(loaded.filter((file) => /^(vault|new-key|notices)\/|^sheets\/(holder|draft|deletion|code)/.test(file))).toEqual([]);
});

test("Account_UntilAStepNeedsIt_LoadsNoCodeOfTheVault", () => {
  const ofVault = (entry: string) => loadedBy(entry).filter((file) => /^vault\/(client|account\/session|flows)|^new-key\/walk/.test(file));

  expect([ofVault("entries/account.ts"), ofVault("account/unlocked-account.ts")]).toEqual([[], []]);
  expect(ofVault("account/vault-code.ts")).toContain("vault/account/session.ts");
  expect(loadedBy("entries/account.ts")).not.toContain("account/unlocked-account.ts");
});
