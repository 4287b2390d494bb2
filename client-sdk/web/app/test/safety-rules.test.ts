import { expect, test } from "vitest";
import { hasChores, hasSpareKey, isHidden, stepsOf } from "../src/bridge/safety.js";
import { DAY_MS } from "../src/bridge/sheets.js";

const day = (number: number) => Date.UTC(2030, 0) + number * DAY_MS;

test("Steps_OfAStanding_ComeByUrgencyWithoutThoseThatDoNotApply", () => {
  expect(stepsOf({ shares: false, address: undefined, passkey: true, contacts: false })).toEqual([
    { name: "contacts", isDone: false },
    { name: "passkey", isDone: true },
    { name: "shares", isDone: false },
  ]);
});

test.each([
  ["nothing is noted", {}, 0, false, false],
  ["it was just hidden", { safetyHidden: day(0) }, 29, true, false],
  ["it was hidden a month ago", { safetyHidden: day(0) }, 30, false, false],
  ["a new key came after the hiding", { safetyHidden: day(0), keyReplaced: day(1) }, 2, false, true],
  ["it was hidden after a new key", { keyReplaced: day(0), safetyHidden: day(1) }, 2, true, false],
  ["the new key is a month old", { keyReplaced: day(0) }, 30, false, false],
])("Card_When %s_IsHiddenAndHasChoresAsPromised", (_, notes, today, hidden, chores) => {
  expect([isHidden(notes, day(today)), hasChores(notes, day(today))]).toEqual([hidden, chores]);
});

test("SpareKey_FromBeforeANewKey_IsIgnored", () => {
  const notes = [{}, { spareKeySaved: day(1) }, { spareKeySaved: day(1), keyReplaced: day(2) }];

  expect(notes.map(hasSpareKey)).toEqual([false, true, false]);
});
