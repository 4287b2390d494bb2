import { expect, test } from "vitest";
import { VaultImport } from "../../src/entries/export.js";
import { VaultReceipt } from "../../src/entries/vault.js";
import { opened } from "../vault/opened.js";
import { friends } from "../vault/people.js";
import { exported, filesOf, furnish, FURNISHED, viewOf } from "./files.js";

const withoutIds = (paths: string[]) => paths.map((path) => path.replace(/ [\w-]{22}(?=[ .])/, "")).sort();

test("Import_OfAnExportIntoAnotherAccount_GivesTheSameFoldersOnce", async () => {
  const [anna, ben] = await Promise.all([opened(), opened()]);
  await furnish(anna.vault);
  const { files, directories } = await exported(anna.vault);

  const first = await (await VaultImport.read(ben.vault, filesOf(files))).store();
  const writes = () => ben.line.sent("Change").length + ben.line.sent("PutIndex").length;
  const before = writes();
  const second = await (await VaultImport.read(ben.vault, filesOf(files))).store();

  expect(withoutIds(Object.keys(files))).toEqual([
    "attributes/Address v1",
    "attributes/Address v2",
    "attributes/Behörden/Taxes_ 2024/Assessment v1.pdf",
    "history.txt",
    "list.json",
    "trash/Bill v1",
  ]);
  expect(directories).toContain("attributes/Empty/");
  expect(first).toMatchObject({ added: 3, versions: 4, trashed: 1, present: 0, folders: 3, skipped: [] });
  expect([second, writes()]).toMatchObject([{ added: 0, present: 3, filed: 0, folders: 0 }, before]);
  expect(await viewOf(ben.vault)).toEqual(FURNISHED);
  expect(ben.vault.list().map(({ changed }) => changed)).toEqual(anna.vault.list().map(({ changed }) => changed));
  expect((await VaultImport.read(anna.vault, filesOf(files))).summary).toMatchObject({ added: 0, present: 3 });
});

test("Export_OfOwnerAndReader_HasTheConsentAndItsReceipt", async () => {
  const { anna, ben, share } = await friends();
  const { id, signedGrant } = await share();

  const [given, received] = [await exported(anna.vault), await exported(ben.vault)];

  for (const text of [given.files[`consents/Ben ${id}.txt`], received.files[`received/Anna ${id}.txt`]]) {
    expect(text).toContain(`  | Ben may read it.\n\nSigned grant:\n${signedGrant}\n\nThe consent, whose SHA-256 is in the grant:\n{`);
  }
  for (const json of [given.files[`receipts/given/Ben ${id}.json`], received.files[`receipts/received/Anna ${id}.json`]]) {
    expect((await VaultReceipt.readUnconfirmed(json!)).signed.grant).toBe(id);
  }
  expect(given.list).toMatchObject({ contacts: ["Ben"], missing: [], without_receipt: [] });
});
