/**
 * Encrypts a record's owner key, which can change a forgotten secret, under the user's key, as a text that an app without a vault stores
 * (new-key.md, section 7).
 */
import { create } from "@bufbuild/protobuf";
import { hkdf } from "@noble/hashes/hkdf.js";
import { hmac } from "@noble/hashes/hmac.js";
import { fromBase64Url, isBase64Url, toBase64Url } from "../base/base64.js";
import { bytesOf, concat, equalBytes, randomBytes, sha256, toHex, zero } from "../base/bytes.js";
import { type EnvelopePlace, openEnvelope, sealEnvelope } from "../cryptography/envelope.js";
import { SecretPayloadSchema } from "../generated/custodian/v1/messages_pb.js";

const LENGTH = 380;

/** A text's nonce begins with this many bytes of its record's id, and ends with 4 random bytes. */
const ID_IN_NONCE = 8;

export async function sealForApp(ownerKey: Uint8Array, userKey: Uint8Array, record: EnvelopePlace): Promise<string> {
  const key = keyOf(userKey, record);
  const nonce = concat(record.recordId.subarray(0, ID_IN_NONCE), randomBytes(4));
  return toBase64Url(await sealEnvelope(key, record, create(SecretPayloadSchema, { secret: ownerKey }), nonce).finally(() => zero(key)));
}

/**
 * Decrypts the owner key that the app has stored. The caller zeroes it. Undefined if the text is damaged, or is for another key, user, set
 * or record.
 */
export async function openFromApp(sealed: string, userKey: Uint8Array, record: EnvelopePlace): Promise<Uint8Array | undefined> {
  const envelope = envelopeIn(sealed);
  if (!envelope) {
    return undefined;
  }
  const key = keyOf(userKey, record);
  return (await openEnvelope(key, record, envelope).finally(() => zero(key)))?.secret;
}

/** Whether a text claims to be for this record. A stored text whose whole nonce is random names no record. */
export function isSealedFor(sealed: string, { recordId }: EnvelopePlace): boolean {
  const envelope = envelopeIn(sealed);
  return envelope !== undefined && equalBytes(envelope.subarray(1, 1 + ID_IN_NONCE), recordId.subarray(0, ID_IN_NONCE));
}

/** The name under which the app stores the text. A thief of the login lacks the key, and so cannot find the text to overwrite it. */
export function nameForApp(userKey: Uint8Array, { accountId }: EnvelopePlace): string {
  return toHex(hmac(sha256, userKey, concat("custodian/v1 owner key name", accountId)));
}

/** Identifies a key in the device's notes. Store it only for a random key, because it lets anybody test guesses of the key. */
export function fingerprintOf(userKey: Uint8Array): string {
  return toHex(hmac(sha256, bytesOf("custodian/v1 stolen key"), userKey));
}

function envelopeIn(sealed: string): Uint8Array | undefined {
  const text = sealed.trim();
  return text.length === LENGTH && isBase64Url(text) ? fromBase64Url(text) : undefined;
}

function keyOf(userKey: Uint8Array, { accountId, recordId }: EnvelopePlace): Uint8Array {
  return hkdf(sha256, userKey, recordId, concat("custodian/v1 sealed owner key", accountId), 32);
}
