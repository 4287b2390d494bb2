import { expect, test } from "vitest";
import { toBase64Url } from "../../src/base/base64.js";
import { bytesOf, fromHex } from "../../src/base/bytes.js";
import { carriedKeys, withCarriedKeys } from "../../src/vault/formats/carried-keys.js";
import { isOfService, replacedBy, withReplacementTag } from "../../src/vault/formats/root.js";
import { Draws } from "../harness/draws.js";
import { readJson } from "../harness/repository.js";

const THUMBPRINT = "gmI_xh-GQetSZGjRGbssu7fnBq8Uxorewq9lCMjEFL8";

test("ReplacementTag_OnAnyRoot_IsReadBackAndKeepsItsBytes", () => {
  const draws = new Draws("roots");
  for (let round = 0; round < 100; round++) {
    const [root, signing] = [draws.bytes(32 + draws.below(200)), toBase64Url(draws.bytes(32))];
    const tagged = withReplacementTag(root, signing);

    expect([replacedBy(root), replacedBy(tagged), isOfService(tagged)]).toEqual([undefined, signing, false]);
    expect(tagged.subarray(0, root.length)).toEqual(root);
    expect(replacedBy(tagged.subarray(0, draws.below(tagged.length)))).toBeUndefined();
  }
});

test.each([
  [`key\nReplaces the keys of ${THUMBPRINT}\n`, THUMBPRINT],
  [`Replaces the keys of ${THUMBPRINT}\n`, undefined],
  [`key\nReplaces the keys of ${THUMBPRINT}`, undefined],
  [`key\nReplaces the keys of ${THUMBPRINT.replace("_", "/")}\n`, undefined],
  [`key\nReplaces the keys of ${THUMBPRINT}\nmore\n`, undefined],
])("ReplacementTag_OnlyAsTheWholeLastLine_Counts: %j", (root, signing) => {
  expect(replacedBy(bytesOf(root))).toBe(signing);
});

test("CarriedKeys_OfTheSharedVector_AreWrittenAndRead", () => {
  const { plain, keys, signing, root } = readJson("docs/spec/vectors/new-key-v1.json").carrying;

  expect(withCarriedKeys(bytesOf(plain), keys.map(fromHex), signing)).toEqual(bytesOf(root));
  expect(carriedKeys(bytesOf(root))).toEqual(keys.map(fromHex));
});

test("CarriedKeys_OnAnyRoot_AreTheNewestEightAndGoWithAnyChangedByte", () => {
  const draws = new Draws("carried keys");
  for (let count = 0; count < 12; count++) {
    const keys = Array.from({ length: count }, () => draws.bytes(32));
    const root = withCarriedKeys(draws.bytes(32 + draws.below(200)), keys, count % 2 ? THUMBPRINT : undefined);
    const at = draws.below(root.length);

    expect(carriedKeys(root)).toEqual(keys.slice(0, 8));
    expect(carriedKeys(root.with(at, root[at] ^ 1))).toEqual([]);
    expect(carriedKeys(Uint8Array.of(...root, 10))).toEqual([]);
  }
});
