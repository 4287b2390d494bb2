/** Hermes takes NFKC from the phone's system. If two devices differ, a secret that was chosen on one is wrong on the other. */
import { normalise } from "../custody/secrets/typed-secret.js";

type Forms = readonly (readonly [typed: string, normal: string])[];

export const COMMON_FORMS: Forms = [
  ["e\u0301\u212B", "\u00E9\u00C5"], // an accent, and the angstrom sign
  ["\uFB01\u00B2\u00A0\u2026", "fi2 ..."], // compatibility forms
  ["\uFF21\uFF76\uFF9E", "A\u30AC"], // full and half width
  ["\u1112\u1161\u11AB", "\uD55C"], // Hangul
  ["\u3131\u314F", "\uAC00"], // Hangul that composes only after its mapping
  ["\u1E9B\u0323q\u0307\u0323", "\u1E69q\u0323\u0307"], // the order of accents
  ["\u0958\u0E33\uFEFB", "\u0915\u093C\u0E4D\u0E32\u0644\u0627"], // Devanagari, Thai and Arabic that stay decomposed
  ["\u{1D400}\uF900\u{2F800}", "A\u8C48\u4E3D"], // a mathematical letter, and ideographs
  ["\u00DF\u0130\u{1F511}", "\u00DF\u0130\u{1F511}"], // no change
];

/** One character each of Unicode 12.1, 13, 14, 15, 16 and 17. */
export const RECENT_FORMS: Forms = [
  ["\u32FF", "\u4EE4\u548C"],
  ["\u{1FBF0}", "0"],
  ["\uA7F2", "C"],
  ["\u{1E030}", "\u0430"],
  ["\u{1CCD6}", "A"],
  ["\uA7F1", "S"],
];

/** @param mayBeUnknown The SDK refuses a secret with a character that the device does not know, and that locks no key. */
export function checkNfkc(forms: Forms, mayBeUnknown: boolean): void {
  const accepted = forms.filter(([typed]) => !(mayBeUnknown && /\p{Cn}/u.test(typed)));
  const wrong = accepted.filter(([typed, normal]) => normalise(typed) !== normal);
  if (wrong.length > 0) {
    throw new Error(`this device normalises these differently: ${wrong.map(([typed]) => codePointsOf(typed)).join(", ")}`);
  }
}

function codePointsOf(text: string): string {
  return Array.from(text, (character) => `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`).join(" ");
}
