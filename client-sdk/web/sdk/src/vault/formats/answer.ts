/** Says which question of which request a grant answers (consent.md, section 4). Its hash is the consent's salt, so the grant covers it. */
import * as v from "valibot";
import { fromBase64Url, toBase64Url } from "../../base/base64.js";
import { bytesOf, concat, randomBytes } from "../../base/bytes.js";
import { FieldError, textThat, wholeNumber } from "../../base/json.js";
import { type Consent, isSameTerms, writeConsent } from "./consent.js";
import { binary, type Hash, hashOf, isSameUser, listOf, words } from "./forms.js";
import type { Grant } from "./grant.js";
import { isOfKind, openPadded, type PrivateReadingKey, type PublicReadingKey, readJson, SealedKind, sealPadded } from "./jose.js";
import { PublicPoint } from "./keys.js";
import { LONGEST_REQUEST, MOST_QUESTIONS, readRequest, type SignedRequest } from "./request.js";

const BASE_32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

const Index = wholeNumber(0, MOST_QUESTIONS - 1);
const AnswerFields = v.strictObject({
  v: v.literal(1),
  request: words(LONGEST_REQUEST),
  item: Index,
  items: listOf(Index, MOST_QUESTIONS, 1),
  signing: PublicPoint,
  code: textThat((code) => /^[A-Z2-7]{16}$/.test(code), "16 characters of A-Z and 2-7"),
  holder: v.picklist(["user", "platform"], "user or platform"),
  random: binary(32),
});
const Bytes = binary(1, 1024 * 1024);

export interface Answer extends Omit<v.InferOutput<typeof AnswerFields>, "request"> {
  readonly request: SignedRequest;
  /** The question of the request that has the index `item`. */
  readonly kind: string;
}

/** The exact bytes of a grant's consent, and of its answer if it has one. */
export interface Agreement {
  readonly consent: Uint8Array;
  readonly answer?: Uint8Array;
}

const readersCopies = new SealedKind("answer", v.strictObject({ v: v.literal(1), consent: Bytes, answer: Bytes }));

export function drawCode(): string {
  return Array.from(randomBytes(16), (byte) => BASE_32.charAt(byte % 32)).join("");
}

/**
 * The answer for one item, and its consent.
 * @throws {FieldError}
 */
export function writeAnswer(fields: Omit<Answer, "v" | "random" | "kind">, time: number): Required<Agreement> {
  const { request, item, items, signing, code, holder } = fields;
  const random = toBase64Url(randomBytes(32));
  const answer = bytesOf(JSON.stringify({ v: 1, request: request.jws, item, items, signing, code, holder, random }));
  return { answer, consent: writeConsent(readAlone(answer).request.request.terms, time, saltOf(answer)) };
}

/**
 * Reads the answer of a grant. Nothing here checks who signed the request, or that `signing` signed the grant.
 * @param consent The one that the grant names.
 * @throws {FieldError}
 */
export function readAnswer(json: Uint8Array, consent: Consent, grant: Pick<Grant, "vault" | "reader" | "from" | "until">): Answer {
  const answer = readAlone(json);
  const { request } = answer.request;
  if (consent.salt !== saltOf(json)) {
    throw new FieldError("answer", "the one whose hash is the consent's salt");
  }
  if (!isSameTerms(consent, request.terms)) {
    throw new FieldError("consent", "the terms of the request");
  }
  if (grant.vault !== request.vault || !isSameUser(grant.reader, request.asker)) {
    throw new FieldError("grant.reader", "the asker of the request");
  }
  if (grant.until - grant.from !== request.read_for) {
    throw new FieldError("grant.until", "the request's read_for after the grant's beginning");
  }
  return answer;
}

export async function sealForReader({ consent, answer }: Agreement, reader: PublicReadingKey): Promise<string> {
  return answer
    ? readersCopies.seal({ v: 1, consent: toBase64Url(consent), answer: toBase64Url(answer) }, reader)
    : sealPadded("consent", consent, reader);
}

/**
 * Decrypts the reader's copy of a consent, of either kind. It checks neither part.
 * @throws {FieldError}
 */
export async function openAsReader(jwe: string, keys: readonly PrivateReadingKey[]): Promise<Agreement> {
  if (!isOfKind("answer", jwe)) {
    return { consent: await openPadded("consent", jwe, keys) };
  }
  const { consent, answer } = await readersCopies.open(jwe, keys);
  return { consent: fromBase64Url(consent), answer: fromBase64Url(answer) };
}

function readAlone(json: Uint8Array): Answer {
  const fields = readJson(AnswerFields, json, "answer");
  const request = readRequest(fields.request);
  const asked = request.request.items;
  const due = asked.flatMap(({ optional }, index) => (optional && !fields.items.includes(index) ? [] : [index]));
  if (due.join() !== fields.items.join()) {
    throw new FieldError("answer.items", "rising indexes of the request, with every item that is not optional");
  }
  const question = asked[fields.item];
  if (!question || !due.includes(fields.item)) {
    throw new FieldError("answer.item", "one of the answer's items");
  }
  return { ...fields, request, kind: question.kind };
}

function saltOf(answer: Uint8Array): Hash {
  return hashOf(concat("custodian/vault/v1 answer", answer));
}
