import { expect, test } from "vitest";
import { toHex } from "../../src/base/bytes.js";
import { SheetCode } from "../../src/sheets/index.js";
import { CodeKeys } from "../../src/sheets/keys.js";
import { recoveryKeyOf } from "../../src/sheets/recovery-key.js";
import { readJson } from "../harness/repository.js";

const { codes, sheet } = readJson("tests/Custodian.Client.Tests/vectors/sheets-v1.json");

test("Parse_EachTypedCode_GivesThePublishedCodeOrFault", () => {
  for (const { typed, code, fault } of codes) {
    if (fault) {
      expect(() => SheetCode.parse(typed)).toThrow(expect.objectContaining({ fault }));
    } else {
      expect(SheetCode.parse(typed).format().replaceAll("-", "")).toBe(code);
    }
  }
});

test("Keys_OfThePublishedSheet_AreThePublishedOnes", () => {
  const keys = new CodeKeys(SheetCode.parse(sheet.code), sheet.set_id);
  const key = Buffer.from(sheet.key, "hex");

  expect(toHex(keys.claim.publicKey)).toBe(sheet.claim_public_key);
  expect(toHex(keys.passFor(key).publicKey)).toBe(sheet.pass_public_key);
  expect(toHex(recoveryKeyOf(key, Buffer.from(sheet.record_id, "hex")))).toBe(sheet.recovery_key);
});
