import { expect, test } from "vitest";
import { FieldError, TabKeys } from "../../src/entries/vault.js";
import { opened } from "./opened.js";

const MINUTES_15 = 900_000;

test("TabRecord_UntilItIsEnded_OpensOnlyForItsOwnLogin", async () => {
  const [{ user, root }, other] = await Promise.all([opened(), opened()]);
  const keys = new TabKeys(user.vaultOptions());

  const record = await keys.keep(root, MINUTES_15);

  expect(await new TabKeys(other.user.vaultOptions()).reopen(record, MINUTES_15)).toBeUndefined();
  expect(await new TabKeys(user.vaultOptions()).reopen(record, MINUTES_15)).toEqual(root);
  for (const damaged of ["", "null", record.slice(1), record.slice(0, -9), `${record}.`, record.replace(" ", "\n")]) {
    expect(await keys.reopen(damaged, MINUTES_15)).toBeUndefined();
  }
  await expect(keys.keep(root, MINUTES_15 + 1)).rejects.toThrow(FieldError);
  expect(await keys.extend(record, MINUTES_15)).toBe(true);
  await keys.end(record);
  expect(await keys.extend(record, MINUTES_15)).toBe(false);
});
