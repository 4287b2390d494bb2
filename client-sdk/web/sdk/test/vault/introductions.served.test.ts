// Stage: web-rest
import { expect, test } from "vitest";
import { bytesOf } from "../../src/base/bytes.js";
import { type Introduction, introductions } from "../../src/vault/formats/introduction.js";
import { sealPadded } from "../../src/vault/formats/jose.js";
import { drawPoint, publicOf } from "../../src/vault/formats/keys.js";
import { VAULT } from "../harness/line.js";
import { opened } from "./opened.js";
import { keyringOf, meet, userOf } from "./people.js";

/** Ben has added Anna's link. */
async function introduced() {
  const [anna, ben] = await Promise.all([opened(), opened()]);
  const toAnna = await meet(ben, "Anna", anna);
  const number = (await ben.vault.contacts.introduce(toAnna))!;
  await anna.vault.refresh();
  return { anna, ben, toAnna, number, contacts: anna.vault.contacts };
}

test("Introduction_WithItsNumber_MakesContactsOfBothAndIsNoAsk", async () => {
  const { anna, ben, toAnna, number, contacts } = await introduced();
  expect(await contacts.introductions()).toHaveLength(1);
  await expect(contacts.invitationOf(number.slice(1))).rejects.toMatchObject({ field: "number", expected: "8 digits" });
  await expect(contacts.invitationOf(number.replace(/.$/, (last) => (last === "0" ? "1" : "0")))).rejects.toThrow("none has this one");

  const toBen = await contacts.add("Ben", await contacts.invitationOf(` ${number.slice(0, 4)}\u00a0-${number.slice(4)}\n`));
  expect(await contacts.invitationOf(number)).toBe(await ben.vault.contacts.invitation());
  expect(await contacts.introduce(toBen)).toBeUndefined();
  await ben.vault.refresh();

  expect([await contacts.isKnownTo(toBen), await ben.vault.contacts.isKnownTo(toAnna)]).toEqual([true, true]);
  expect([await contacts.introductions(), await ben.vault.contacts.introductions(), await anna.vault.asks.list()]).toEqual([[], [], []]);
  await contacts.remove(toBen);
  expect(await contacts.introductions()).toEqual([]);
});

test("Introduction_FromBeforeNewKeys_ConfirmsNobodyAndANewOneDoes", async () => {
  const { anna, ben, number, contacts } = await introduced();
  await meet(anna, "Ben", ben);
  await anna.vault.replaceKeys();
  await expect(contacts.invitationOf(number)).rejects.toThrow("none has this one");

  const link = await contacts.invitationOf((await ben.vault.contacts.introduce(await meet(ben, "Anna", anna)))!);
  expect(await contacts.introductions()).toHaveLength(1);
  await contacts.add("Ben", link);
  expect(await contacts.unconfirmed()).toEqual([]);
});

test("Introduction_ThatTheVaultMakesUp_NeverGivesItsKeyForTheNumber", async () => {
  const { anna, ben, number, contacts } = await introduced();
  const [key, reading] = [drawPoint(), publicOf((await keyringOf(anna)).reading[0]!)];
  async function lookUpBeside(fields: Partial<Introduction>, copies = 1) {
    const made = { v: 1 as const, vault: VAULT, ...userOf(ben), signing: publicOf(key), to: userOf(anna), number, ...fields };
    const ask = await sealPadded("ask", bytesOf(await introductions.sign(made, key)), reading);
    anna.line.repair();
    anna.line.lieInStream([VAULT], "Open", (messages) => {
      const real = messages.find(({ part }) => part.case === "ask");
      messages.push(...Array(copies).fill({ ...real, part: { case: "ask", value: { ...real.part.value, ask } } }));
    });
    return contacts.invitationOf(number);
  }
  const guess = { number: number === "00000000" ? "00000001" : "00000000" };

  for (const fields of [guess, { to: userOf(ben) }, { signing: publicOf(drawPoint()) }]) {
    expect(await lookUpBeside(fields)).toBe(await ben.vault.contacts.invitation());
  }
  await expect(lookUpBeside({})).rejects.toThrow("two senders have this number");
  await expect(lookUpBeside(guess, 100)).rejects.toThrow("more than 100");
});
