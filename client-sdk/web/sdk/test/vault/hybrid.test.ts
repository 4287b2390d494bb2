/** The vectors of docs/spec/hybrid.md. The npm package hpke made their JWEs. */
import { expect, test } from "vitest";
import { bytesOf } from "../../src/base/bytes.js";
import { FieldError } from "../../src/base/json.js";
import { publicKeyOf } from "../../src/vault/formats/hybrid-jwe.js";
import { kidOf } from "../../src/vault/formats/hybrid-key.js";
import { open, seal } from "../../src/vault/formats/jose.js";
import { readingKeyOf } from "../../src/vault/sharing/reading-key.js";
import { Draws } from "../harness/draws.js";
import { readJson } from "../harness/repository.js";
import { openWithHpke, openWithZeros } from "./hpke.js";

const vector = readJson("docs/spec/vectors/hybrid.json");
const key = { kty: "hybrid" as const, own: vector.own, vault: vector.vault };
const opened = (jwe: string) => open("key", jwe, [key], vector.grant);

async function sealFor(hybridSlot: string): Promise<string> {
  return seal("key", bytesOf(vector.payload), await readingKeyOf({} as never, vector, { ...vector, hybridSlot }), vector.grant);
}

test("HybridVector_WithOwn_GivesThePublishedKeyAndOpens", async () => {
  expect([publicKeyOf(key).key, kidOf(publicKeyOf(key))]).toEqual([vector.public_key, vector.kid]);
  expect(await opened(vector.jwe)).toEqual(bytesOf(vector.payload));
});

test("HybridJwe_OfTheSdk_OpensWithAnotherLibrary", async () => {
  expect(await openWithHpke(await sealFor(vector.slot), vector.own, vector.vault)).toBe(vector.payload);
});

test.each<any>(vector.bad_jwes)("HybridJwe_Bad_IsRefused: $why", ({ text, says }) => expect(opened(text)).rejects.toThrow(says));

test("HybridVector_WithAPointOfSmallOrder_HasNoOtherFault", async () => {
  const { text } = vector.bad_jwes.find(({ why }: any) => why === "a point of small order");

  expect(await openWithZeros(text, vector.own, vector.vault)).toBe(vector.payload);
});

test.each<any>(vector.bad_slots)("HybridKey_Bad_IsRefused: $why", ({ text, says }) => expect(sealFor(text)).rejects.toThrow(says));

test.each([0, 1, 3, 4])("HybridJwe_WithOneBitChanged_IsRefused: part %d", async (part) => {
  const draws = new Draws(`hybrid ${part}`);
  for (let round = 0; round < 10; round++) {
    const parts = vector.jwe.split(".");
    const bytes = Buffer.from(parts[part], "base64url");
    bytes[draws.below(bytes.length)]! ^= 1 << draws.below(8);

    await expect(opened(parts.with(part, bytes.toString("base64url")).join("."))).rejects.toThrow(FieldError);
  }
});
