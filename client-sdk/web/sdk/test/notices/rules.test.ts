/** The scenarios are those of the C# SDK. */
import { expect, test } from "vitest";
import { FieldError, mainAccountOf, parseAddress } from "../../src/entries/custody.js";
import { checkChange, nextAddresses, questionOf } from "../../src/notices/rule.js";
import { Draws } from "../harness/draws.js";
import { readJson } from "../harness/repository.js";

const { addresses, accounts, changes, questions } = readJson("docs/spec/vectors/notices-v1.json");

function formOf(typed: string): string | null {
  try {
    return parseAddress(typed);
  } catch (thrown) {
    expect(thrown).toBeInstanceOf(FieldError);
    return null;
  }
}

test("ParseAddress_EachScenario_GivesItsFormOrRefuses", () => {
  expect(addresses.map(({ typed }: any) => ({ typed, form: formOf(typed) }))).toEqual(addresses);
});

test("ParseAddress_MutatedText_IsRefusedOrSafeInAHeaderAndStaysAsItIs", () => {
  const draws = new Draws("addresses");
  const samples = addresses.filter(({ form }: any) => form).map(({ typed }: any) => new TextEncoder().encode(typed));
  const forms = Array.from({ length: 2000 }, () => formOf(new TextDecoder().decode(draws.mutate(draws.pick<Uint8Array>(samples)))));
  const taken = forms.filter((form) => form !== null);

  expect([taken.length > 0, taken.length < forms.length]).toEqual([true, true]);
  expect(taken.filter((form) => !/^[!-~]+$/.test(form) || /[A-Z<>,;:"()]|@.*@/.test(form) || formOf(form) !== form)).toEqual([]);
});

test("MainAccountOf_EachScenario_GivesTheIdOfTheWebhook", () => {
  for (const { set, iss, sub, account } of accounts) {
    expect(mainAccountOf(set, { issuer: iss, subject: sub })).toBe(account);
  }
});

test.each<any>(changes)("NextAddresses_Scenario_AreAsInCSharp: $name", ({ present, add, remove, removeOthers, next }) => {
  expect(nextAddresses(present, checkChange({ add, remove, removeOthers })) ?? null).toEqual(next);
});

test.each<any>(questions)("Question_SharedScenario_NamesCustodiansAndAgreedAddresses: $name", ({ shown, keeping, expect: expected }) => {
  const servers = shown.split(" ").map((word: string, at: number) => ({
    ...{ name: "abcdev"[at], role: at < 5 ? "custodian" : "vault", sendsMail: word !== "-" },
    addresses: [...word.replace(/[.-]/, "")].map((letter) => ({ address: letter.toLowerCase(), isRemoved: letter < "a" })),
  }));

  const question = questionOf(servers, [...keeping]);

  expect(question ? { addresses: question.addresses.join(""), nodes: question.nodes.join("") } : null).toEqual(expected);
});
