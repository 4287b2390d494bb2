import { expect, test } from "vitest";
import { isPracticeDue, mayChangePasskeys, passkeysOf } from "../src/engine/passkeys/rules.js";

const DAY = 86_400_000;

test.each([
  ["custodians", true, true],
  ["custodians", false, false],
  ["own", true, true],
  ["own", false, false],
  ["service", true, false],
] as const)("Passkeys_AboveTheServiceAndBackFromItsLevel_MayChange: %s, %s", (level, isFromHolder, may) => {
  expect(mayChangePasskeys({ level, isFromHolder })).toBe(may);
});

test.each([
  ["in the first week", 6, [0], undefined, false],
  ["after a week", 7, [0], undefined, true],
  ["typed only in the first week", 7, [5], undefined, true],
  ["nothing is known of typing", 400, [], undefined, true],
  ["within three months of typing", 98, [0, 8], undefined, false],
  ["three months after typing", 99, [0, 8], undefined, true],
  ["put off six days ago", 13, [0], 7, false],
  ["put off a week ago", 14, [0], 7, true],
  ["noted by a clock that was far ahead", 14, [900], 900, true],
] as const)("Practice_%s_IsDueOrNot", (_, today, typed, putOff, isDue) => {
  const times = { since: 0, typed: typed.map((day) => day * DAY), putOff: putOff && putOff * DAY };
  expect(isPracticeDue(times, today * DAY)).toBe(isDue);
});

test("Passkeys_OneHasTwoSlots_IsListedOnceWithItsFirstDateAndNewestName", () => {
  const slot = (credential: string, name: string, ms: number) => ({ id: name, credential, salt: "", root: "", name, added: new Date(ms) });

  expect(passkeysOf([slot("b", "Key", 2), slot("a", "Phone", 1), slot("a", "My phone", 3)])).toMatchObject([
    { name: "My phone", added: new Date(1) },
    { name: "Key" },
  ]);
});
