/** An account's private and public keys (vault.md, sections 4, 5 and 8). */
import { hkdf } from "@noble/hashes/hkdf.js";
import * as v from "valibot";
import { fromBase64Url } from "../../base/base64.js";
import { labelled, sha256, zero } from "../../base/bytes.js";
import { FieldError, wholeNumber } from "../../base/json.js";
import { ACCOUNT, type Account, binary, Hash, hashOf, isSameAccount, listOf, words } from "./forms.js";
import { orNothing, type PrivateReadingKey, SealedKind, SignedKind } from "./jose.js";
import { PrivateKey, PrivatePoint, PublicKey, PublicPoint, thumbprintOf } from "./keys.js";
import { SHORTEST_ROOT } from "./root.js";
import { HybridKeySlot } from "./slot.js";

export const MOST_KEYS = 100;

const MOST_CONTACTS = 10_000;

const Own = binary(32);
const Contact = v.strictObject({
  name: words(1000),
  ...ACCOUNT,
  signing: Hash,
  counter: wholeNumber(),
  keys: v.optional(listOf(PublicPoint, MOST_KEYS)),
});
const Keyring = v.strictObject({
  v: v.literal(1),
  counter: wholeNumber(1),
  own: Own,
  former: v.optional(listOf(v.strictObject({ own: Own }), MOST_KEYS)),
  signing: PrivatePoint,
  former_signing: v.optional(PublicPoint),
  reading: listOf(PrivateKey, MOST_KEYS, 1),
  contacts: listOf(Contact, MOST_CONTACTS),
  state: Hash,
});
const AccountKeys = v.strictObject({
  v: v.literal(1),
  ...ACCOUNT,
  counter: wholeNumber(1),
  signing: PublicPoint,
  reading: listOf(PublicKey, MOST_KEYS, 1),
});
const Confirmations = v.strictObject({ v: v.literal(1), contacts: listOf(v.strictObject({ mark: Hash }), MOST_CONTACTS) });

export type Contact = v.InferOutput<typeof Contact>;
/** Its keys are texts, which nobody can zero. So an operation opens it when it needs it, and keeps it nowhere. */
export type Keyring = v.InferOutput<typeof Keyring>;
export type AccountKeys = v.InferOutput<typeof AccountKeys>;

export const keyrings = new SealedKind("keyring", Keyring, 1024 * 1024);
export const accountKeys = new SignedKind("keys", AccountKeys);
export const hybridKeys = new SignedKind("hybrid-key", HybridKeySlot);
export const confirmations = new SealedKind("confirmations", Confirmations);

/** The key of the keyring, for the caller to zero. */
export function keyOfRoot(root: Uint8Array, vault: string): Uint8Array {
  if (!(root instanceof Uint8Array) || root.length < SHORTEST_ROOT) {
    throw new RangeError(`root should be a Uint8Array of at least ${SHORTEST_ROOT} random bytes`);
  }
  return hkdf(sha256, root, undefined, labelled("custodian/vault/v1 keyring", vault), 32);
}

/** Lends the bytes of `own`, or of a former one, and zeroes them afterwards. */
export async function withOwn<T>({ own }: { own: string }, use: (key: Uint8Array) => Promise<T>): Promise<T> {
  const key = fromBase64Url(own);
  return use(key).finally(() => zero(key));
}

/**
 * Opens something that stays under the `own` of its time: a consent or an answer.
 * @throws {FieldError}
 */
export async function withAnyOwn<T>(keyring: Pick<Keyring, "own" | "former">, open: (key: Uint8Array) => Promise<T>): Promise<T> {
  for (const former of keyring.former ?? []) {
    const opened = await orNothing(withOwn(former, open));
    if (opened !== undefined) {
      return opened;
    }
  }
  return withOwn(keyring, open);
}

/**
 * Checks the public keys that the vault gave for an account. Only the thumbprint from their owner shows that they are the right ones.
 * @throws {FieldError}
 */
export async function checkKeys(jws: string, known: Account & { signing: Hash; counter: number }): Promise<AccountKeys> {
  const keys = await accountKeys.verify(jws, accountKeys.readUnverified(jws).signing);
  if (!isSameAccount(keys, known) || thumbprintOf(keys.signing) !== known.signing) {
    throw new FieldError("keys.signing", "the key that the account's owner named");
  }
  if (keys.counter < known.counter) {
    throw new FieldError("keys.counter", `at least ${known.counter}, as seen before`);
  }
  return keys;
}

/** All keys that decrypt objects from others: classical and hybrid, present and former. */
export function readingKeysOf({ reading, own, former = [] }: Keyring, vault: string): PrivateReadingKey[] {
  return [...reading, ...[{ own }, ...former].map((one) => ({ kty: "hybrid" as const, own: one.own, vault }))];
}

/** A keyring that opens only what is for the present reading keys. A thief may have the former ones. */
export function withoutFormerKeys(keyring: Keyring): Keyring {
  return { ...keyring, reading: keyring.reading.slice(0, 1), former: [] };
}

/** The marks of the confirmed contacts. Undefined if the list is none of the present `own`, and so does not count. */
export async function confirmedMarks(jwe: string, keyring: Keyring): Promise<Hash[] | undefined> {
  const list = await withOwn(keyring, (own) => orNothing(confirmations.open(jwe, own)));
  return list?.contacts.map(({ mark }) => mark);
}

/** The name counts too: a thief could exchange the names of two contacts. */
export function markOf({ name, iss, sub, signing }: Pick<Contact, "name" | "iss" | "sub" | "signing">): Hash {
  return hashOf(labelled("custodian/vault/v1 confirmed", name, iss, sub, fromBase64Url(signing)));
}
