/**
 * Encrypts a record's owner key, which can change a forgotten secret, under the user's key, as a text that an app without a vault stores
 * (new-key.md, section 7).
 */
import { create } from "@bufbuild/protobuf";
import { hkdf } from "@noble/hashes/hkdf.js";
import { fromBase64Url, isBase64Url, toBase64Url } from "../base/base64.js";
import { concat, sha256, zero } from "../base/bytes.js";
import { type EnvelopePlace, openEnvelope, sealEnvelope } from "../cryptography/envelope.js";
import { SecretPayloadSchema } from "../generated/custodian/v1/messages_pb.js";

const LENGTH = 380;

export async function sealForApp(ownerKey: Uint8Array, userKey: Uint8Array, record: EnvelopePlace): Promise<string> {
  const key = keyOf(userKey, record);
  return toBase64Url(await sealEnvelope(key, record, create(SecretPayloadSchema, { secret: ownerKey })).finally(() => zero(key)));
}

/**
 * Decrypts the owner key that the app has stored. The caller zeroes it. Undefined if the text is damaged, or is for another key, user, set
 * or record.
 */
export async function openFromApp(sealed: string, userKey: Uint8Array, record: EnvelopePlace): Promise<Uint8Array | undefined> {
  const text = sealed.trim();
  if (text.length !== LENGTH || !isBase64Url(text)) {
    return undefined;
  }
  const key = keyOf(userKey, record);
  return (await openEnvelope(key, record, fromBase64Url(text)).finally(() => zero(key)))?.secret;
}

function keyOf(userKey: Uint8Array, { accountId, recordId }: EnvelopePlace): Uint8Array {
  return hkdf(sha256, userKey, recordId, concat("custodian/v1 sealed owner key", accountId), 32);
}
