import { expect, test } from "vitest";
import { bytesOf } from "../../src/base/bytes.js";
import { FieldError } from "../../src/base/json.js";
import { CustodianLogKeys, VaultReceipt } from "../../src/entries/vault.js";
import { possibleSigners } from "../../src/vault/receipts/signer.js";
import { Draws } from "../harness/draws.js";
import { readJson } from "../harness/repository.js";
import { SigningServer } from "../log/signing-server.js";

const vectors = readJson("docs/spec/vectors/consent.json");
const keys = CustodianLogKeys.parse(vectors.log_keys);
const cases: { name: string; replace: object; refused: string | null }[] = vectors.receipts;

const fileWith = (replace: object) => JSON.stringify({ ...vectors.receipt, ...replace }, (_, value) => value ?? undefined);
const refusalOf = (reading: Promise<unknown>) =>
  reading.then(
    () => null,
    (thrown: FieldError) => thrown.field,
  );

test.each(cases)("VerifyReceipt_Vector_IsTakenOrNamesTheField: $name", async ({ replace, refused }) => {
  expect(await refusalOf(VaultReceipt.verify(fileWith(replace), keys))).toBe(refused && `receipt.${refused}`);
});

test("VerifyReceipt_WithAnswerAndWithdrawal_KeepsTheSignedApartFromTheLogged", async () => {
  const { owner, business, request, receipt } = vectors;
  const { domain, reference, terms } = JSON.parse(request.payload);

  const { json, ...read } = await VaultReceipt.verify(`\uFEFF${JSON.stringify(receipt, null, 2).replaceAll("\n", "\r\n")}`, keys);

  expect(JSON.parse(json)).toEqual(receipt);
  expect(read).toMatchObject({
    signed: {
      owner: { issuer: owner.iss, subject: owner.sub },
      reader: { issuer: business.iss, subject: business.sub },
      consent: { text: terms.text },
      question: { domain, reference, isKeyHeldByPlatform: false },
      withdrawn: expect.any(Date),
    },
    confirmation: { granted: expect.any(Date), withdrawn: expect.any(Date) },
  });
});

test("VerifyReceipt_ParsedJson_IsCheckedLikeItsText", async () => {
  const { receipt } = vectors;

  expect(await VaultReceipt.verify(receipt, keys)).toEqual(await VaultReceipt.verify(JSON.stringify(receipt), keys));
  expect(await refusalOf(VaultReceipt.readUnconfirmed({ ...receipt, v: 2 }))).toBe("receipt.v");
  expect(await refusalOf(VaultReceipt.verify(undefined as never, keys))).toBe("receipt");
});

test("VerifyReceipt_WithdrawnByANewerKey_OnlyTheLogSaysSo", async () => {
  const { replace } = cases.find(({ name }) => name === "withdrawn by a newer key")!;

  expect(await VaultReceipt.verify(fileWith(replace), keys)).toMatchObject({
    signed: { withdrawn: undefined },
    confirmation: { withdrawn: expect.any(Date) },
    hasWithdrawal: true,
  });
});

test("VerifyReceipt_KeysOfAnotherVault_IsRefusedAndWithoutKeysUnconfirmed", async () => {
  const others = CustodianLogKeys.parse({ other: new SigningServer("other").keys });

  expect(await refusalOf(VaultReceipt.verify(fileWith({}), others))).toBe("keys");
  expect(await VaultReceipt.readUnconfirmed(fileWith({}))).toMatchObject({ confirmation: undefined });
});

test("VerifyReceipt_CheckpointSignedOnlyByEd25519_IsRefused", async () => {
  const vault = new SigningServer(vectors.vault);
  const text = `${vectors.receipt.checkpoint.split("\n\n")[0]}\n`;
  const verify = (type: 1 | 2) =>
    VaultReceipt.verify(
      fileWith({ checkpoint: `${text}\n${vault.signature(text, type)}` }),
      CustodianLogKeys.parse({ [vault.name]: vault.keys }),
    );

  expect([await refusalOf(verify(2)), await refusalOf(verify(1))]).toEqual([null, "receipt.checkpoint"]);
});

test("VerifyReceipt_TheOtherKeyOfTheSignature_IsRefusedBesideAnAnswer", async () => {
  const signers = possibleSigners(vectors.receipt.grant);

  const refusals = await Promise.all(signers.map((signing) => refusalOf(VaultReceipt.verify(fileWith({ signing }), keys))));

  expect(refusals.sort()).toEqual([null, "receipt.answer"]);
});

test("VerifyReceipt_AnyByteChanged_IsRefusedOrSaysTheSame", async () => {
  const [draws, file] = [new Draws("receipts"), fileWith({})];
  const { signed, confirmation } = await VaultReceipt.verify(file, keys);
  for (let round = 0; round < 60; round++) {
    await VaultReceipt.verify(new TextDecoder().decode(draws.mutate(bytesOf(file))), keys).then(
      (read) => expect(read).toMatchObject({ signed, confirmation }),
      (thrown) => expect(thrown).toBeInstanceOf(FieldError),
    );
  }
});
