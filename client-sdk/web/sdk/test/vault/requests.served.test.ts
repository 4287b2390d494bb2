import { beforeAll, expect, test } from "vitest";
import { openAsReader, readAnswer } from "../../src/vault/formats/answer.js";
import { readConsent } from "../../src/vault/formats/consent.js";
import { readingKeysOf } from "../../src/vault/formats/keyring.js";
import { grants } from "../../src/vault/formats/grant.js";
import type { VaultOptions } from "../../src/entries/vault.js";
import { VAULT } from "../harness/line.js";
import { opened } from "./opened.js";
import { contactFileBy, DAY_MS, keyringOf, linkBy, meet, partsOf, type Person, record, WORDS } from "./people.js";

let bank: Person;

beforeAll(async () => {
  bank = await opened();
});

/** A new user with a name and an address. Every website serves the contact file of `site.owner`. */
async function customer(owner = bank, options: Partial<VaultOptions> = {}) {
  const person = await opened();
  const site = { owner, asked: new Array<string>() };
  const fetchContactFile = async (address: string) => {
    site.asked.push(address);
    return { status: 200, body: await contactFileBy(site.owner) };
  };
  const device = () => person.reopen(undefined, { fetchContactFile, store: undefined, ...options });
  const vault = await device();
  const items = [await vault.put("Anna", { name: "Name" }), null, await vault.put("1 Mill Lane", { name: "Address" })];
  return { ...person, vault, site, device, items };
}

test("AnswerRequest_OfAnUnknownBusiness_GrantsAllWithOneChangeAndGivesTheCode", async () => {
  const { vault, line, site, device, items } = await customer(bank, { holder: "platform" });
  const request = await vault.requests.open(`Dear Anna,\n${await linkBy(bank)}\nYour bank`);
  const changes = line.sent("Change").length;
  expect(request).toMatchObject({ domain: "bank.example", terms: WORDS, readForMs: DAY_MS, warnings: [], earlierAnswers: [] });
  expect([request.questions[1], site.asked]).toEqual([
    { kind: "passport", isOptional: true },
    ["https://bank.example/.well-known/custodian-contact.json"],
  ]);

  const answer = await vault.requests.answer(structuredClone(request), items);

  expect([answer.returnAddress, line.sent("Change").length]).toEqual([`https://bank.example/back?step=2#code=${answer.code}`, changes + 1]);
  expect(answer.shares).toMatchObject([
    { attribute: items[0]!.id, reader: { name: "bank.example" }, question: { index: 0, kind: "name", reference: request.reference } },
    { attribute: items[2]!.id, consent: WORDS, question: { index: 2, kind: "address", domain: "bank.example" } },
  ]);
  expect(await (await device()).requests.answers()).toEqual([answer]);
  const arrived = partsOf(await record(bank.line, "Open", () => bank.vault.shares.sharedWithMe()), "grant");
  for (const { signedGrant, question } of answer.shares) {
    const sealed = arrived.find(({ grant }) => grant === signedGrant).consent;
    const agreement = await openAsReader(new TextDecoder().decode(sealed), readingKeysOf(await keyringOf(bank), VAULT));
    const grant = grants.readUnverified(signedGrant);
    const read = readAnswer(agreement.answer!, readConsent(agreement.consent, grant), grant);
    expect(read).toMatchObject({ item: question!.index, items: [0, 2], code: answer.code, holder: "platform" });
    expect(await grants.isSignedBy(signedGrant, read.signing)).toBe(true);
  }
});

test("AnswerRequest_ASecondTime_NeedsConfirmingAndDrawsAnotherCode", async () => {
  const { vault, device, items } = await customer();
  const [link, other] = [await linkBy(bank, { return: undefined }), await device()];
  const stale = await other.requests.open(link);
  const first = await vault.requests.answer(await vault.requests.open(link), items);

  await expect(other.requests.answer(stale, items, ["answeredBefore"])).rejects.toMatchObject({ failure: "outdated" });
  const again = await other.requests.open(link);
  expect(again).toMatchObject({ warnings: ["answeredBefore"], earlierAnswers: [{ code: first.code, returnAddress: undefined }] });
  await expect(other.requests.answer(again, items)).rejects.toMatchObject({ failure: "unconfirmed" });
  const second = await other.requests.answer(again, items, again.warnings);
  await expect(other.requests.answer(again, items, again.warnings)).rejects.toMatchObject({ failure: "outdated" });

  expect(second.code).not.toBe(first.code);
  expect(await other.requests.findAnswers(link)).toEqual([second, first]);
  expect((await other.requests.open(await linkBy(bank))).warnings).toEqual([]);
});

test("AnswerRequest_VaultsReplyIsLost_HasTheCodeAfterwards", async () => {
  const { vault, line, device, items } = await customer();
  const link = await linkBy(bank);
  const request = await vault.requests.open(link);
  line.on([VAULT], "Change", (_, send) => send().then(() => Promise.reject(new TypeError("lost")))).cut([VAULT], "Open");

  await expect(vault.requests.answer(request, items)).rejects.toMatchObject({ mayHaveChanged: true });

  line.repair();
  expect(await (await device()).requests.findAnswers(link)).toMatchObject([{ code: expect.stringMatching(/^[A-Z2-7]{16}$/) }]);
});

test("AnswerRequest_RepeatedAfterALostReply_ReturnsTheFirstAnswer", async () => {
  const { vault, line, items } = await customer();
  const request = await vault.requests.open(await linkBy(bank));
  line.cut([VAULT], "Open");
  await expect(vault.requests.answer(request, items)).rejects.toMatchObject({ mayHaveChanged: true });
  line.repair();

  const answer = await vault.requests.answer(request, items);

  expect(await vault.requests.answers()).toEqual([answer]);
});

test("AnswerRequest_ItemsDoNotFitOrTimeIsUp_SharesNothing", async () => {
  const { vault, line, device, items } = await customer();
  const request = await vault.requests.open(await linkBy(bank));
  const optional = await vault.requests.open(await linkBy(bank, { items: [{ kind: "name", optional: true }] }));

  await expect(vault.requests.answer(request, items.slice(1))).rejects.toThrow(/3 questions/);
  await expect(vault.requests.answer(request, [items[0], items[0], null])).rejects.toThrow(/items\[2\]/);
  await expect(vault.requests.answer(optional, [undefined])).rejects.toThrow(/at least one/);
  // The first Change comes too late, and the vault's next answer has a later time.
  await (await device()).put("more", { name: "More" });
  line.lieInStream([VAULT], "Open", ([state]) => (state.part.value.timeMs += BigInt(2 * DAY_MS)));
  await expect(vault.requests.answer(request, items)).rejects.toMatchObject({ cause: "requestExpired" });

  expect([await vault.shares.list(), await vault.contacts.list()]).toEqual([[], []]);
});

test("OpenRequest_OfAKnownContactInAnothersDomain_IsRefused", async () => {
  const anna = await customer();
  const { vault, site } = anna;
  await meet(anna, "My bank", bank);
  const request = await vault.requests.open(await linkBy(bank));
  expect((await vault.requests.answer(request, anna.items)).shares[0]!.reader.name).toBe("My bank");

  site.owner = anna;

  const mismatch = { failure: "requestRefused", cause: "domainMismatch" };
  await expect(vault.requests.open(await linkBy(bank))).rejects.toMatchObject(mismatch);
  site.asked.length = 0;
  await expect(vault.requests.open(await linkBy(bank, { asker: { iss: "x", sub: "nobody" } }))).rejects.toMatchObject(mismatch);
  await expect(vault.requests.open(await linkBy(anna))).rejects.toThrow(/your own/);
  const local = await linkBy(bank, { domain: "localhost:8080", return: undefined });
  await expect(vault.requests.open(local)).rejects.toMatchObject({ cause: "localRequest" });
  expect(site.asked).toEqual([]);
});

test("AnswerRequest_AfterNewKeysOrAnotherAccountAtTheDomain_NeedsConfirming", async () => {
  const shop = await opened();
  const { vault, site, device, items } = await customer(shop);
  const answer = async (asker: Person, warnings: string[]) => {
    const request = await vault.requests.open(await linkBy(asker));
    expect(request.warnings).toEqual(warnings);
    return vault.requests.answer(request, items, request.warnings);
  };
  await answer(shop, []);
  await shop.vault.replaceKeys();
  await answer(shop, ["otherKey"]);
  const stale = await vault.requests.open(await linkBy(shop));
  await vault.contacts.rename((await vault.contacts.list())[0]!, "Named by a thief");
  await (await device()).replaceKeys();

  await expect(vault.requests.answer(stale, items, ["unconfirmedContact"])).rejects.toMatchObject({ failure: "outdated" });
  await answer(shop, ["unconfirmedContact"]);
  expect([await vault.contacts.list(), await vault.contacts.unconfirmed()]).toMatchObject([[{ name: "bank.example" }], []]);
  site.owner = bank;
  await answer(bank, ["otherKey"]);
  expect(await vault.requests.answers()).toHaveLength(4);
});

test("Shares_WhoseAnswersTheVaultExchanges_ShowNoQuestion", async () => {
  const { vault, line, device, items } = await customer();
  await vault.requests.answer(await vault.requests.open(await linkBy(bank)), items);
  line.lieInStream([VAULT], "Open", (messages) => {
    const [one, other] = partsOf(messages, "change").flatMap(({ answers }) => answers);
    [one.answer, other.answer] = [other.answer, one.answer];
  });

  const unasked = { consent: WORDS, question: undefined };
  expect(await (await device()).shares.list()).toMatchObject([unasked, unasked]);
});
