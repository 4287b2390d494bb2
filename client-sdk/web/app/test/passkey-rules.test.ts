import { expect, test } from "vitest";
import { mayChangePasskeys, passkeysOf } from "../src/engine/passkeys/rules.js";

test.each([
  ["custodians", true, true],
  ["custodians", false, false],
  ["own", true, true],
  ["own", false, false],
  ["service", true, false],
] as const)("Passkeys_AboveTheServiceAndBackFromItsLevel_MayChange: %s, %s", (level, isFromHolder, may) => {
  expect(mayChangePasskeys({ level, isFromHolder })).toBe(may);
});

test("Passkeys_OneHasTwoSlots_IsListedOnceWithItsFirstDateAndNewestName", () => {
  const slot = (credential: string, name: string, ms: number) => ({ id: name, credential, salt: "", root: "", name, added: new Date(ms) });

  expect(passkeysOf([slot("b", "Key", 2), slot("a", "Phone", 1), slot("a", "My phone", 3)])).toMatchObject([
    { name: "My phone", added: new Date(1) },
    { name: "Key" },
  ]);
});
