/** The encrypted key (protocol.md, section 8). */
import { fromBinary, toBinary } from "@bufbuild/protobuf";
import { concat, pad, randomBytes, u8, u64, unpad, unshared, zero } from "../base/bytes.js";
import { type SecretPayload, SecretPayloadSchema } from "../generated/custodian/v1/messages_pb.js";

const VERSION = 1;
const NONCE_SIZE = 12;
const BLOCK = 256;

/** The longest serialised payload that fits into an envelope. */
export const LONGEST_PAYLOAD = 65279;

/** The record that an envelope belongs to. It opens for no other. */
export interface EnvelopePlace {
  readonly accountId: Uint8Array;
  readonly recordId: Uint8Array;
  readonly generation: bigint;
}

export async function sealEnvelope(
  key: Uint8Array,
  place: EnvelopePlace,
  payload: SecretPayload,
  nonce: Uint8Array = randomBytes(NONCE_SIZE),
): Promise<Uint8Array> {
  const serialised = toBinary(SecretPayloadSchema, payload);
  const padded = pad(serialised, BLOCK);
  try {
    return concat(u8(VERSION), nonce, await crypt("encrypt", key, place, nonce, padded));
  } finally {
    zero(serialised, padded);
  }
}

/** The payload, for the caller to zero. Undefined if this version cannot read the envelope. */
export async function openEnvelope(key: Uint8Array, place: EnvelopePlace, envelope: Uint8Array): Promise<SecretPayload | undefined> {
  let padded: Uint8Array | undefined;
  try {
    if (envelope[0] === VERSION) {
      padded = await crypt("decrypt", key, place, envelope.subarray(1, 1 + NONCE_SIZE), envelope.subarray(1 + NONCE_SIZE));
      const serialised = unpad(padded, BLOCK);
      const payload = serialised && fromBinary(SecretPayloadSchema, serialised);
      if (payload?.secret.length) {
        // Its fields lie in the decrypted bytes.
        return payload;
      }
    }
  } catch {
    // A later version may have made it.
  }
  zero(padded);
  return undefined;
}

export function sizeOf(payload: SecretPayload): number {
  const serialised = toBinary(SecretPayloadSchema, payload);
  zero(serialised);
  return serialised.length;
}

export function zeroPayload(payload: SecretPayload): void {
  zero(
    payload.secret,
    ...payload.formerOwners.map((owner) => owner.ownerPrivateKey),
    ...(payload.$unknown ?? []).map((field) => field.data),
  );
}

async function crypt(
  use: "encrypt" | "decrypt",
  key: Uint8Array,
  place: EnvelopePlace,
  nonce: Uint8Array,
  data: Uint8Array,
): Promise<Uint8Array> {
  const additionalData = unshared(concat("custodian/v1 envelope", place.accountId, place.recordId, u64(place.generation)));
  const imported = await crypto.subtle.importKey("raw", unshared(key), "AES-GCM", false, [use]);
  return new Uint8Array(await crypto.subtle[use]({ name: "AES-GCM", iv: unshared(nonce), additionalData }, imported, unshared(data)));
}
