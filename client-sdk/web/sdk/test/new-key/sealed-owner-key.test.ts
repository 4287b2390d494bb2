import { expect, test } from "vitest";
import { isSealedFor, nameForApp, openFromApp, sealForApp } from "../../src/new-key/sealed-owner-key.js";
import { readJson } from "../harness/repository.js";

const vector = readJson("docs/spec/vectors/sealed-owner-key.json");
const { sealed } = vector;
const bytes = (name: string) => Uint8Array.from(Buffer.from(vector[name], "hex"));
const record = { accountId: bytes("account_id"), recordId: bytes("record_id"), generation: BigInt(vector.generation) };
const open = (text: string) => openFromApp(text, bytes("key"), record);

test("SealedOwnerKey_OfTheVectorAlsoWithALineEnd_Opens", async () => {
  expect(await open(`${sealed}\r\n`)).toEqual(bytes("owner_key"));
});

test("SealedOwnerKey_ChangedOrCutAnywhere_GivesNothing", async () => {
  for (let at = 0; at < sealed.length; at++) {
    expect(await open(sealed.slice(0, at))).toBeUndefined();
    expect(await open(sealed.slice(0, at) + String.fromCharCode(sealed.charCodeAt(at) + 1) + sealed.slice(at + 1))).toBeUndefined();
  }
});

test("NameForApp_OfTheVector_IsItsName", () => {
  expect(nameForApp(bytes("key"), record)).toBe(vector.name);
});

test("IsSealedFor_NewTextAndOneOfVersion15_OnlyTheNewOneNamesItsRecord", async () => {
  const text = await sealForApp(bytes("owner_key"), bytes("key"), record);

  expect(Buffer.from(text, "base64url").toString("hex", 1, 9)).toBe(vector.record_id.slice(0, 16));
  expect([isSealedFor(text, record), isSealedFor(sealed, record)]).toEqual([true, false]);
});
