/**
 * A JWE for a hybrid key: one message of HPKE (RFC 9180) in its base mode (hybrid.md, section 3). Only this file needs the library for
 * ML-KEM, so import it with `import()`.
 */
import { expand, extract, hkdf } from "@noble/hashes/hkdf.js";
import { ml_kem768_x25519 as kem } from "@noble/post-quantum/hybrid.js";
import { fromBase64Url, toBase64Url } from "../../base/base64.js";
import { bytesOf, concat, labelled, sha256, zero } from "../../base/bytes.js";
import { FieldError } from "../../base/json.js";
import { type Hash, hashOf } from "./forms.js";
import { type HybridPrivateKey, type HybridPublicKey, kidOf } from "./hybrid-key.js";

const ENCAPSULATION_SIZE = 1120;
const TAG_SIZE = 16;

/** The start of each label: HPKE's version, and the ids of MLKEM768-X25519, HKDF-SHA256 and AES-256-GCM. */
const SUITE = concat(bytesOf("HPKE-v1HPKE"), Uint8Array.of(0x64, 0x7a, 0, 1, 0, 2));

/** The key_schedule_context of RFC 9180, section 5.1. It is the same for all messages. */
const CONTEXT = concat(
  Uint8Array.of(0),
  extract(sha256, concat(SUITE, bytesOf("psk_id_hash"))),
  extract(sha256, concat(SUITE, bytesOf("info_hash"), bytesOf("custodian/vault/v1 hybrid"))),
);

/** The public key that was derived last, by the hash of its private key. A list of shares needs it for each entry. */
let last: { of: Hash; key: string } | undefined;

export function publicKeyOf(key: HybridPrivateKey): HybridPublicKey {
  return withSeed(key, (seed) => {
    const of = hashOf(seed);
    last = last?.of === of ? last : { of, key: toBase64Url(kem.getPublicKey(seed)) };
    return { kty: "hybrid", key: last.key };
  });
}

/** @throws {FieldError} The key fails the check of FIPS 203, or has a point of small order. */
export async function sealHybrid(header: object, plain: Uint8Array, { key }: HybridPublicKey): Promise<string> {
  let made;
  try {
    made = kem.encapsulate(fromBase64Url(key));
  } catch {
    throw new FieldError("hybrid-key.key", "a valid public key of MLKEM768-X25519");
  }
  const encoded = toBase64Url(bytesOf(JSON.stringify(header)));
  const sealed = await withCipher("encrypt", made.sharedSecret, encoded, plain);
  // The third part would be the nonce. HPKE derives that, so it is empty.
  return [
    encoded,
    toBase64Url(made.cipherText),
    "",
    toBase64Url(sealed.subarray(0, -TAG_SIZE)),
    toBase64Url(sealed.subarray(-TAG_SIZE)),
  ].join(".");
}

/**
 * Decrypts an object whose header the caller has checked.
 * @throws {FieldError}
 */
export async function openHybrid(name: string, jwe: string, kid: Hash, keys: readonly HybridPrivateKey[]): Promise<Uint8Array> {
  const [header = "", ...parts] = jwe.split(".");
  const [encapsulation, iv, ciphertext, tag] = parts.map((part) => fromBase64Url(part));
  if (encapsulation?.length !== ENCAPSULATION_SIZE || iv?.length !== 0 || !ciphertext || tag?.length !== TAG_SIZE) {
    throw new FieldError(name, `a JWE with an encrypted key of ${ENCAPSULATION_SIZE} bytes, no IV, and a tag of ${TAG_SIZE}`);
  }
  const key = keys.find((candidate) => kidOf(publicKeyOf(candidate)) === kid);
  if (!key) {
    throw new FieldError(`${name}.header.kid`, "a reading key of this account");
  }
  let shared;
  try {
    shared = withSeed(key, (seed) => kem.decapsulate(encapsulation, seed));
  } catch {
    throw new FieldError(name, "a JWE whose encrypted key has no point of small order");
  }
  try {
    return await withCipher("decrypt", shared, header, concat(ciphertext, tag));
  } catch {
    throw new FieldError(name, "encrypted under the expected key");
  }
}

function withSeed<T>({ own, vault }: HybridPrivateKey, use: (seed: Uint8Array) => T): T {
  const bytes = fromBase64Url(own);
  const seed = hkdf(sha256, bytes, undefined, labelled("custodian/vault/v1 hybrid key", vault), 32);
  try {
    return use(seed);
  } finally {
    zero(bytes, seed);
  }
}

/** The key schedule of RFC 9180, section 5.1, without a pre-shared key, and then its first message. It zeroes `shared`. */
async function withCipher(use: "encrypt" | "decrypt", shared: Uint8Array, header: string, data: Uint8Array): Promise<Uint8Array> {
  const secret = extract(sha256, concat(SUITE, bytesOf("secret")), shared);
  const derive = (label: string, size: number): Uint8Array<ArrayBuffer> =>
    expand(sha256, secret, concat(Uint8Array.of(0, size), SUITE, bytesOf(label), CONTEXT), size);
  const [bytes, iv] = [derive("key", 32), derive("base_nonce", 12)];
  const key = await crypto.subtle.importKey("raw", bytes, "AES-GCM", false, [use]).finally(() => zero(shared, secret, bytes));
  const additionalData = new TextEncoder().encode(header);
  return new Uint8Array(await crypto.subtle[use]({ name: "AES-GCM", iv, additionalData }, key, data as BufferSource));
}
