import { describe, expect, test } from "vitest";
import { fromBase64Url, isBase64Url, toBase64Url } from "../../src/base/base64.js";
import { bytesOf, concat, unshared } from "../../src/base/bytes.js";
import { FieldError } from "../../src/base/json.js";
import { hashOfHoldings } from "../../src/vault/account/device-state.js";
import { ItemKey, manifests } from "../../src/vault/formats/item.js";
import { changes } from "../../src/vault/formats/change.js";
import { ciphertextSize, decrypt, encrypt } from "../../src/vault/formats/content.js";
import { hashOf } from "../../src/vault/formats/forms.js";
import { grants, withdrawals } from "../../src/vault/formats/grant.js";
import { open, seal } from "../../src/vault/formats/jose.js";
import { accountKeys, keyOfRoot, keyrings, markOf } from "../../src/vault/formats/keyring.js";
import { thumbprintOf } from "../../src/vault/formats/keys.js";
import { Draws } from "../harness/draws.js";
import { readJson } from "../harness/repository.js";

const vectors = readJson("docs/spec/vectors/vault.json");
const { owner, reader } = vectors;
const key = new ItemKey(fromBase64Url(vectors.dek));
const manifest = manifests.readUnverified(vectors.manifest.jws);

const dataOf = (length: number) => new Uint8Array(length).map((_, at) => at % 251);

async function whole(pieces: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const all = [];
  for await (const piece of pieces) {
    all.push(piece);
  }
  return concat(...all);
}

const encrypted = (length: number) => whole(encrypt(new Blob([dataOf(length)]), key, vectors, fromBase64Url(vectors.content.random)));
const decrypted = (ciphertext: Uint8Array, place = vectors) => whole(decrypt(new Blob([unshared(ciphertext)]), key, place));

describe.each<[string, any]>([
  ["manifest", manifests],
  ["grant", grants],
  ["withdrawal", withdrawals],
  ["keys", accountKeys],
  ["change", changes],
])("%s", (name, kind) => {
  const { jws, payload } = vectors[name];

  test("Verify_Vector_CountsUnderItsKeyAlone", async () => {
    expect(await kind.verify(jws, owner.signing)).toEqual(JSON.parse(payload));
    await expect(kind.verify(jws, reader.signing)).rejects.toThrow("signed by");
    await expect(kind.verify(vectors.read.jws, reader.signing)).rejects.toThrow("header.typ");
  });

  test("Verify_Mutants_AreRefused", async () => {
    const draws = new Draws(name);
    for (let round = 0; round < 60; round++) {
      await expect(kind.verify(new TextDecoder().decode(draws.mutate(bytesOf(jws))), owner.signing)).rejects.toThrow(FieldError);
    }
  });

  test.each([',"v":1}', ',"more":1}', ',"__proto__":1}'])("Read_RepeatedOrUnknownField_IsRefused: %s", (end) => {
    const [header, , signature] = jws.split(".");

    expect(() => kind.readUnverified(`${header}.${toBase64Url(bytesOf(payload.replace(/}$/, end)))}.${signature}`)).toThrow(FieldError);
  });
});

test("OpenKeyring_Vector_HasTheKeysAndTheState", async () => {
  const keyring = await keyrings.open(vectors.keyring.jwe, keyOfRoot(fromBase64Url(vectors.root), vectors.vault));
  const { put, grant } = changes.readUnverified(vectors.change.jws);

  expect(keyring).toMatchObject({ own: vectors.own, signing: owner.signing, state: vectors.state.hash });
  expect(await hashOfHoldings(put, [{ item: grant[0]!, grant: grants.readUnverified(vectors.grant.jws) }])).toBe(vectors.state.hash);
  expect([thumbprintOf(owner.signing), thumbprintOf(reader.reading)]).toEqual([owner.signing_thumbprint, reader.reading_thumbprint]);
});

test("Unwrap_Vector_GivesTheKeyOfItsManifestAndGrantAlone", async () => {
  const own = fromBase64Url(vectors.own);

  expect(await ItemKey.unwrap(vectors.key.own, own, manifest)).toEqual(key);
  expect(await ItemKey.unwrap(vectors.key.reader, [owner.reading, reader.reading], manifest, vectors.grant.hash)).toEqual(key);
  expect(await key.openCard(vectors.card.jwe)).toEqual(JSON.parse(vectors.card.payload));
  await expect(ItemKey.unwrap(vectors.key.own, own, { commitment: hashOf("other") })).rejects.toThrow("commits");
  await expect(ItemKey.unwrap(vectors.key.reader, [reader.reading], manifest, hashOf("other"))).rejects.toThrow("header.grant");
});

test("Open_EachKindOfKey_ReadsWhatWasSealedAndNoMutant", async () => {
  const draws = new Draws("jwe");
  for (const under of [key.bytes, owner.reading, reader.reading]) {
    const jwe = await seal("card", bytesOf("text"), under);
    const opening = under instanceof Uint8Array ? under : [under];

    expect(await open("card", jwe, opening)).toEqual(bytesOf("text"));
    await expect(open("consent", jwe, opening)).rejects.toThrow("header.typ");
    for (let round = 0; round < 40; round++) {
      await expect(open("card", new TextDecoder().decode(draws.mutate(bytesOf(jwe))), opening)).rejects.toThrow(FieldError);
    }
  }
});

test.each(["minimal", "padded"])("Open_RsaKeyWithShortNumbers_IsRead: %s", async (form) => {
  const [short] = vectors.short_rsa;
  const { typ } = JSON.parse(new TextDecoder().decode(fromBase64Url(short.jwe.split(".")[0])));

  expect((await open(typ.replace(/^vault-|\+jwe$/g, ""), short.jwe, [short[form]])).length).toBeGreaterThan(0);
});

test("Encrypt_Vector_GivesItsBytes", async () => {
  const { small, large } = vectors.content;

  expect(toBase64Url(await encrypted(small.length))).toBe(small.ciphertext);
  expect(hashOf(await encrypted(large.length))).toBe(large.hash);
});

// With 1,044,480 bytes, the last block lies in two segments.
test.each([0, 1, 4095, 4096, 1_044_479, 1_044_480, 1_048_520, 2_100_000])("Decrypt_AnyLength_GivesTheDataBack: %i", async (length) => {
  const ciphertext = await encrypted(length);

  expect(ciphertext.length).toBe(ciphertextSize(length));
  expect(hashOf(await decrypted(ciphertext))).toBe(hashOf(dataOf(length)));
});

test("Decrypt_CutOrOfAnotherItem_IsRefused", async () => {
  const ciphertext = await encrypted(1_100_000);

  for (const length of [0, 40, 1024 * 1024, ciphertext.length - 4096]) {
    await expect(decrypted(ciphertext.subarray(0, length))).rejects.toThrow(FieldError);
  }
  await expect(decrypted(ciphertext, { ...vectors, attribute: toBase64Url(new Uint8Array(16)) })).rejects.toThrow(FieldError);
});

test("MarkOf_ExampleOfTheSpecification_IsItsMark", () => {
  const contact = { name: "Bén", iss: "https://login.example", sub: "ben", signing: toBase64Url(new Uint8Array(32)) };

  expect(markOf(contact)).toBe("gmI_xh-GQetSZGjRGbssu7fnBq8Uxorewq9lCMjEFL8");
});

test("IsBase64Url_AnotherSpelling_IsRefused", () => {
  expect(["", "AA", "AAE", "AAAA", "A", "AB", "AAB", "AA==", "A+AA", "AA\n"].filter(isBase64Url)).toEqual(["", "AA", "AAE", "AAAA"]);
});
