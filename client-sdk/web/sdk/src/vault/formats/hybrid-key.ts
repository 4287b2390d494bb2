/** The keys with which others encrypt for an account, so that a quantum computer cannot read it later (hybrid.md). */
import { fromBase64Url, toBase64Url } from "../../base/base64.js";
import { concat, sha256 } from "../../base/bytes.js";
import type { Hash } from "./forms.js";
import { type PublicKey, thumbprintOf } from "./keys.js";

/** JOSE has no final name for this suite. */
export const HYBRID_ALGORITHM = "CUSTODIAN-HPKE-1";

/** The `kid` of a hybrid key begins with so many zero bytes. So a grant shows which kind of key it was for. */
const ZEROS = 8;

export interface HybridPublicKey {
  readonly kty: "hybrid";
  /** In base64url. */
  readonly key: string;
}

/** The key is derived from these for each use, so the keyring needs no field for it. */
export interface HybridPrivateKey {
  readonly kty: "hybrid";
  /** The keyring's `own`, or a former one. */
  readonly own: string;
  readonly vault: string;
}

/** The `kid` of a key's JWEs, and the `reader.key` of its grants. */
export function kidOf(key: PublicKey | HybridPublicKey): Hash {
  return key.kty === "hybrid"
    ? toBase64Url(concat(new Uint8Array(ZEROS), sha256(fromBase64Url(key.key)).subarray(0, -ZEROS)))
    : thumbprintOf(key);
}

export function isHybrid(kid: Hash): boolean {
  return !fromBase64Url(kid).subarray(0, ZEROS).some(Boolean);
}
