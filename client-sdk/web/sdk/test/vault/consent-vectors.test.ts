import { expect, test } from "vitest";
import { fromBase64Url } from "../../src/base/base64.js";
import { bytesOf } from "../../src/base/bytes.js";
import { FieldError } from "../../src/base/json.js";
import { VaultError } from "../../src/vault/errors.js";
import { drawCode, openAsReader, readAnswer, sealForReader, writeAnswer } from "../../src/vault/formats/answer.js";
import { asks } from "../../src/vault/formats/ask.js";
import { readConsent } from "../../src/vault/formats/consent.js";
import { hashOf } from "../../src/vault/formats/forms.js";
import { grants, readings } from "../../src/vault/formats/grant.js";
import { openPadded } from "../../src/vault/formats/jose.js";
import { accountKeys } from "../../src/vault/formats/keyring.js";
import { publicOf } from "../../src/vault/formats/keys.js";
import { checkAsker, checkUsable, findRequest } from "../../src/vault/formats/request-link.js";
import { readRequest } from "../../src/vault/formats/request.js";
import { Draws } from "../harness/draws.js";
import { readJson } from "../harness/repository.js";

const first = readJson("docs/spec/vectors/vault.json");
const vectors = readJson("docs/spec/vectors/consent.json");
const { business, owner } = vectors;
const signed = readRequest(vectors.request.jws);

const REFUSALS: Record<string, [string, RegExp]> = {
  no_link: ["linkDamaged", /no request/],
  too_long: ["linkDamaged", /too long/],
  damaged: ["linkDamaged", /cut off/],
  several: ["linkDamaged", /different/],
  other_vault: ["otherVault", /another vault/],
  expired: ["requestExpired", /expired/],
  trial: ["localRequest", /trial/],
  no_contact_file: ["domainMismatch", /no contact file/],
  not_the_domains: ["domainMismatch", /another (account|key)/],
  wrong_signature: ["linkDamaged", /did not sign/],
};

const textOf = (bytes?: Uint8Array) => new TextDecoder().decode(bytes);

async function openLink({ text, allow_trial = false, contact_file = business.contact_file }: any) {
  const found = findRequest(text);
  checkUsable(found.request, vectors.vault, vectors.now, allow_trial);
  await checkAsker(found, bytesOf(contact_file), accountKeys.readUnverified(business.keys));
  return found;
}

test("ReadRequest_Vector_HasItsFieldsAndId", () => {
  expect([JSON.stringify(signed.request), signed.id]).toEqual([vectors.request.payload, vectors.request.id]);
});

test.each<any>(vectors.links)("OpenLink_Vector_IsTakenOrRefusedWithItsCause: $name", async (link) => {
  if (link.refusal) {
    const [cause, phrase] = REFUSALS[link.refusal]!;
    await expect(openLink(link)).rejects.toMatchObject({ failure: "requestRefused", cause, message: expect.stringMatching(phrase) });
  } else {
    expect((await openLink(link)).request.reference).toBe(signed.request.reference);
  }
});

test("OpenLink_AnyByteIsChanged_GivesTheSameRequestOrARefusal", async () => {
  const draws = new Draws("links");
  for (let round = 0; round < 200; round++) {
    const text = textOf(draws.mutate(bytesOf(`custodian-request:${signed.jws}`)));
    const result = await openLink({ text }).catch((thrown) => thrown);
    expect(result instanceof VaultError || result.id === signed.id, text).toBe(true);
  }
});

test("FindRequest_WrappedAndQuotedAnywhere_FindsIt", () => {
  const draws = new Draws("wrapped");
  for (let round = 0; round < 50; round++) {
    const lines = `https://app.example/#request=${signed.jws}`.match(new RegExp(`.{1,${1 + draws.below(100)}}`, "g"))!;
    const text = `Your request:\n${lines.join(draws.pick(["\n", "\r\n> ", "=\r\n", " ", "\u200b"]))}${draws.pick(["", ".", ") Thanks"])}`;
    expect(findRequest(text).jws).toBe(signed.jws);
  }
});

test("OpenAnswer_Vector_HasTheSameBytesForOwnerAndReader", async () => {
  const { consent, answer } = await openAsReader(vectors.answer.for_reader, [business.reading]);
  const own = await openPadded("own-answer", vectors.answer.for_owner, fromBase64Url(owner.own));

  expect([consent, answer, own].map(textOf)).toEqual([vectors.answer.consent, vectors.answer.json, vectors.answer.json]);
});

test.each([
  ["both items", undefined],
  ["optional item left out", undefined],
  ["another reader", "grant.reader"],
  ["another duration", "grant.until"],
  ["another consent", "consent"],
  ["another salt", "answer"],
  ["other terms", "consent"],
  ["required item left out", "answer.items"],
])("ReadAnswer_Vector_IsTakenOrNamesTheField: %s", async (name, field) => {
  const reading = vectors.answers
    .find((answer: any) => answer.name === name)
    .grants.map(async (arrived: any) => {
      const grant = grants.readUnverified(arrived.grant);
      const { consent, answer } = await openAsReader(arrived.consent, [business.reading]);
      readAnswer(answer!, readConsent(consent, grant), grant);
    });

  expect(
    await Promise.all(reading).then(
      () => undefined,
      (thrown) => thrown.field ?? thrown,
    ),
  ).toBe(field);
});

test("WriteAnswer_AnyByteIsChanged_OnlyTheTrueOneIsRead", async () => {
  const fields = { request: signed, item: 0, items: [0], signing: publicOf(owner.signing), code: drawCode(), holder: "platform" as const };
  const written = await openAsReader(await sealForReader(writeAnswer(fields, 7), business.reading), [business.reading]);
  const consent = readConsent(written.consent, { consent: hashOf(written.consent) });
  const grant = { vault: vectors.vault, reader: business, from: 7, until: 7 + signed.request.read_for };
  const draws = new Draws("answers");

  expect(readAnswer(written.answer!, consent, grant)).toMatchObject(fields);
  for (let round = 0; round < 200; round++) {
    expect(() => readAnswer(draws.mutate(written.answer!), consent, grant)).toThrow(FieldError);
  }
  for (const [item, items] of [
    [1, [0]],
    [1, [1]],
    [0, [1, 0]],
    [0, [0, 0]],
    [0, [0, 2]],
  ] as [number, number[]][]) {
    expect(() => writeAnswer({ ...fields, item, items }, 7)).toThrow(/answer.item/);
  }
});

test("OpenConsent_Vector_IsTheOneThatItsGrantNames", async () => {
  const own = await openPadded("consent", first.consent.own, fromBase64Url(first.own));

  expect(await openAsReader(first.consent.reader, [first.reader.reading])).toEqual({ consent: own });
  expect(JSON.stringify(readConsent(own, grants.readUnverified(first.grant.jws)))).toBe(first.consent.payload);
});

test("VerifyAskAndReading_Vector_HaveTheirFields", async () => {
  const ask = textOf(await openPadded("ask", first.ask.jwe, [first.owner.reading]));

  expect(JSON.stringify(await asks.verify(ask, first.reader.signing))).toBe(first.ask.payload);
  expect(JSON.stringify(await readings.verify(first.read.jws, first.reader.signing))).toBe(first.read.payload);
});
