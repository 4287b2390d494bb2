import { expect, test } from "vitest";
import { toHex } from "../../src/base/bytes.js";
import { SheetCode } from "../../src/entries/sheets.js";
import { CodeKeys } from "../../src/sheets/keys.js";
import { labelIn, saltWithLabel, sheetLabelOf } from "../../src/sheets/label.js";
import { recoveryKeyOf } from "../../src/sheets/recovery-key.js";
import { readJson } from "../harness/repository.js";

const { codes, sheet } = readJson("docs/spec/vectors/sheets-v1.json");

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

const labels = readJson("docs/spec/vectors/sheet-labels-v1.json");
const place = [Buffer.from(labels.key, "hex"), Buffer.from(labels.record_id, "hex")] as const;

test("SheetLabelOf_EachTypedText_GivesThePublishedLabelOrARefusal", () => {
  for (const { typed, label } of [...labels.typed, { typed: "a\ud800", label: null }]) {
    expect(sheetLabelOf(typed) ?? null, typed).toBe(label);
  }
});

test("LabelIn_EachPublishedSalt_GivesItsLabelOrNone", () => {
  for (const { salt, label, why } of labels.salts) {
    expect(labelIn(Buffer.from(salt, "hex"), ...place) ?? null, why).toBe(label);
    expect(label === null || toHex(saltWithLabel(label, ...place)) === salt).toBe(true);
  }
});
