/** Tells the owner of an invitation who has added it (introductions.md). */
import * as v from "valibot";
import { randomBytes } from "../../base/bytes.js";
import { FieldError } from "../../base/json.js";
import { ACCOUNT, USER } from "./forms.js";
import { SealedKind, SignedKind } from "./jose.js";
import { PublicPoint } from "./keys.js";

const DIGITS = 8;
const NUMBER = /^\d{8}$/;

const Digits = v.pipe(v.string(), v.regex(NUMBER, "8 digits"));

const Introduction = v.strictObject({
  v: v.literal(1),
  ...ACCOUNT,
  signing: PublicPoint,
  to: v.strictObject(USER),
  number: v.optional(Digits),
});

export type Introduction = v.InferOutput<typeof Introduction>;

export const introductions = new SignedKind("introduction", Introduction);

/** The sender's own copy of a number, with which each of their devices can show it. */
export const ownNumbers = new SealedKind("own-number", v.strictObject({ v: v.literal(1), to: v.strictObject(USER), number: Digits }));

export function drawNumber(): string {
  const drawn = randomBytes(16).reduce((sum, byte) => (sum * 256 + byte) % 10 ** DIGITS, 0);
  return String(drawn).padStart(DIGITS, "0");
}

/**
 * Takes a number as people type or paste it, also with blanks and dashes.
 * @throws {FieldError}
 */
export function readNumber(typed: string): string {
  const number = typed.normalize("NFKC").replace(/[\s\p{Pd}\p{Cf}.]/gu, "");
  if (!NUMBER.test(number)) {
    throw new FieldError("number", "8 digits");
  }
  return number;
}
