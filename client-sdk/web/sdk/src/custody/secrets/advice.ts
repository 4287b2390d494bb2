/** Advice for people about a secret that they typed. It asks no node. */
import { COMMON_SECRETS } from "../../generated/common-secrets.js";
import { type SecretProblem, UnsupportedSecretError } from "../errors.js";
import { normalise, withoutByteOrderMark } from "./typed-secret.js";

/** A likely cause of a wrong secret. It tells something about the secret, so do not log it. */
export type SecretHint = "hiddenCharacter" | "blankAtEnd" | "capsLock";

/** A sign that a phone or word processor may type in another form, or a letter of another keyboard layout. */
export type LookAlike = "apostrophe" | "quotationMark" | "dash" | "otherLayout";

/** Stands in for the secret at a service's own nodes (keys.md). Nobody may choose it for custodians. */
export const PUBLIC_SECRET = "custodian/v1 the service keeps this key";

const SHORTEST = 6;
const HIDDEN = /[\p{Cc}\p{Cf}\p{Co}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}\u2800\uFFFD]/u;

const LOOK_ALIKES: Readonly<Record<LookAlike, RegExp>> = {
  apostrophe: /['’‘ʼ]/,
  quotationMark: /["“”„«»]/,
  dash: /[-–—‐‑−]/,
  // From Greek to Georgian. Those keyboards also have a Latin layout, and one key changes between the two.
  otherLayout: /(?=\p{L})[\u0370-\u10FF]/u,
};

/** Rows of keyboards, and their keys from top to bottom. */
const KEY_ROWS = [
  "12345678901234567890",
  "qwertyuiopasdfghjklzxcvbnm",
  "qwertzuiopasdfghjklyxcvbnm",
  "azertyuiopqsdfghjklmwxcvbn",
  "йцукенгшщзхъфывапролджэячсмитьбю",
  "1qaz2wsx3edc4rfv5tgb6yhn7ujm8ik9ol0p",
  "1q2w3e4r5t6y7u8i9o0p",
];

/**
 * Refuses a new secret that is hard to type again, has fewer than 6 characters, is a sequence, or is one of the 1,000 commonest
 * passwords. Do not use this for the secret of a key that is enrolled already.
 * @throws {UnsupportedSecretError}
 */
export function throwIfWeak(secret: string): void {
  const lowerCase = normalise(secret).toLowerCase();
  const problem = typingProblem(withoutByteOrderMark(secret)) ?? guessingProblem(lowerCase);
  if (problem) {
    throw new UnsupportedSecretError(problem);
  }
}

/** Hints for the message after a wrong secret. */
export function hintsAfterWrong(secret: string): SecretHint[] {
  const text = withoutByteOrderMark(secret);
  const isShouted = /\p{Lu}.*\p{Lu}/su.test(text) && !/\p{Ll}/u.test(text.slice(1));
  return [typingProblem(text), isShouted ? ("capsLock" as const) : undefined].filter((hint) => hint !== undefined);
}

/** More hints for that message: the signs that another device may type differently. Do not log them either. */
export function lookAlikesIn(secret: string): LookAlike[] {
  return (Object.keys(LOOK_ALIKES) as LookAlike[]).filter((sign) => LOOK_ALIKES[sign].test(secret));
}

function typingProblem(text: string): "hiddenCharacter" | "blankAtEnd" | undefined {
  return HIDDEN.test(text) ? "hiddenCharacter" : text.trim() !== text ? "blankAtEnd" : undefined;
}

function guessingProblem(text: string): SecretProblem | undefined {
  if (countCharacters(text) < SHORTEST) {
    return "tooShort";
  }
  return isSequence(text) ? "sequence" : [...COMMON_SECRETS.split(" "), PUBLIC_SECRET].includes(text) ? "common" : undefined;
}

/** Hermes has no `Intl.Segmenter`. There, each code point counts, except for accents and other marks. */
function countCharacters(text: string): number {
  const { Segmenter } = (globalThis as { Intl?: Partial<typeof Intl> }).Intl ?? {};
  return Array.from<unknown>(Segmenter ? new Segmenter().segment(text) : text.replace(/\p{M}/gu, "")).length;
}

/** Whether the text is a piece of a sequence, or repeats one: `abcdef`, `987654`, `qweqwe`, `111111`. */
function isSequence(text: string): boolean {
  let period = 1;
  while (period <= text.length / 2 && text.slice(period) !== text.slice(0, -period)) {
    period++;
  }
  const forward = period <= text.length / 2 ? text.slice(0, period) : text;
  return [forward, forward.split("").reverse().join("")].some((piece) => isRun(piece) || KEY_ROWS.some((row) => row.includes(piece)));
}

function isRun(text: string): boolean {
  return text.split("").every((_, at) => text.charCodeAt(at) === text.charCodeAt(0) + at);
}
