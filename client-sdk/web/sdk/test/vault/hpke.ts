/** Reads a hybrid JWE by the specification, with the npm package hpke and without the SDK's code. */
import { createHash, hash, hkdfSync } from "node:crypto";
import { ml_kem768_x25519 } from "@noble/post-quantum/hybrid.js";
import { ml_kem768 } from "@noble/post-quantum/ml-kem.js";
import { KEM_MLKEM768_X25519 } from "@panva/hpke-noble";
import { AEAD_AES_256_GCM, CipherSuite, KDF_HKDF_SHA256, type Key } from "hpke";

const suite = new CipherSuite(KEM_MLKEM768_X25519, KDF_HKDF_SHA256, AEAD_AES_256_GCM);

export async function openWithHpke(jwe: string, own: string, vault: string, reader = suite): Promise<string> {
  const label = Buffer.from(`custodian/vault/v1 hybrid key\0\0\0${String.fromCharCode(vault.length)}${vault}`);
  const key = await reader.DeserializePrivateKey(new Uint8Array(hkdfSync("sha256", Buffer.from(own, "base64url"), "", label, 32)), true);
  const [header, ...parts] = jwe.split(".");
  const [enc, , ...sealed] = parts.map((part) => Buffer.from(part, "base64url"));
  const bound = { info: Buffer.from("custodian/vault/v1 hybrid"), aad: Buffer.from(header!) };
  return Buffer.from(await reader.Open(key, enc!, Buffer.concat(sealed), bound)).toString();
}

/** Opens as a reader would who skips the check for points of small order, and so takes zeros as the secret of X25519. */
export function openWithZeros(jwe: string, own: string, vault: string): Promise<string> {
  const careless = () => ({
    ...KEM_MLKEM768_X25519(),
    async Decap(enc: Uint8Array, key: Key) {
      const seed = await suite.SerializePrivateKey(key);
      const { secretKey } = ml_kem768.keygen(createHash("shake256", { outputLength: 64 }).update(seed).digest());
      const lattice = ml_kem768.decapsulate(enc.subarray(0, -32), secretKey);
      const points = [enc, ml_kem768_x25519.getPublicKey(seed)].map((both) => both.subarray(-32));
      return new Uint8Array(hash("sha3-256", Buffer.concat([lattice, Buffer.alloc(32), ...points, Buffer.from("\\.//^\\")]), "buffer"));
    },
  });
  return openWithHpke(jwe, own, vault, new CipherSuite(careless, KDF_HKDF_SHA256, AEAD_AES_256_GCM));
}
