/** Reads a hybrid JWE by the specification, with the npm package hpke and without the SDK's code. */
import { hkdfSync } from "node:crypto";
import { KEM_MLKEM768_X25519 } from "@panva/hpke-noble";
import { AEAD_AES_256_GCM, CipherSuite, KDF_HKDF_SHA256 } from "hpke";

const suite = new CipherSuite(KEM_MLKEM768_X25519, KDF_HKDF_SHA256, AEAD_AES_256_GCM);

export async function openWithHpke(jwe: string, own: string, vault: string): Promise<string> {
  const label = Buffer.from(`custodian/vault/v1 hybrid key\0\0\0${String.fromCharCode(vault.length)}${vault}`);
  const key = await suite.DeserializePrivateKey(new Uint8Array(hkdfSync("sha256", Buffer.from(own, "base64url"), "", label, 32)), true);
  const [header, ...parts] = jwe.split(".");
  const [enc, , ...sealed] = parts.map((part) => Buffer.from(part, "base64url"));
  const bound = { info: Buffer.from("custodian/vault/v1 hybrid"), aad: Buffer.from(header!) };
  return Buffer.from(await suite.Open(key, enc!, Buffer.concat(sealed), bound)).toString();
}
