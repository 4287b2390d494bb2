/** Keys as JWKs (vault.md, section 3). */
import { p256 } from "@noble/curves/nist.js";
import * as v from "valibot";
import { fromBase64Url, toBase64Url } from "../../base/base64.js";
import { concat, u8, zero } from "../../base/bytes.js";
import { binary, type Hash, hashOf } from "./forms.js";

const POINT = { crv: v.literal("P-256"), kty: v.literal("EC"), x: binary(32), y: binary(32) };
const MODULUS = v.pipe(
  binary(256, 512),
  v.check((n) => bitsOf(fromBase64Url(n)) >= 2048, "2048 to 4096 bits without leading zeros"),
);
const RSA = { e: v.literal("AQAB"), kty: v.literal("RSA"), n: MODULUS };
const RsaNumber = binary(1, 512);

export const PublicPoint = v.pipe(
  v.strictObject(POINT),
  v.check((key) => isOnCurve(key), "a point of P-256"),
);
export const PrivatePoint = v.strictObject({ ...POINT, d: binary(32) });
export const PublicKey = v.union([PublicPoint, v.strictObject(RSA)], "a public key on P-256 or of RSA");
export const PrivateKey = v.union(
  [PrivatePoint, v.strictObject({ ...RSA, d: RsaNumber, p: RsaNumber, q: RsaNumber, dp: RsaNumber, dq: RsaNumber, qi: RsaNumber })],
  "a private key on P-256 or of RSA",
);

export type PublicPoint = v.InferOutput<typeof PublicPoint>;
export type PrivatePoint = v.InferOutput<typeof PrivatePoint>;
export type PublicKey = v.InferOutput<typeof PublicKey>;
export type PrivateKey = v.InferOutput<typeof PrivateKey>;

export function drawPoint(): PrivatePoint {
  const scalar = p256.utils.randomSecretKey();
  const point = p256.getPublicKey(scalar, false);
  const key = {
    crv: "P-256",
    kty: "EC",
    x: toBase64Url(point.subarray(1, 33)),
    y: toBase64Url(point.subarray(33)),
    d: toBase64Url(scalar),
  } as const;
  zero(scalar);
  return key;
}

/** The members of the key's thumbprint, in their order (RFC 7638). */
export function publicOf(key: PublicPoint): PublicPoint;
export function publicOf(key: PublicKey): PublicKey;
export function publicOf(key: PublicKey): PublicKey {
  return key.kty === "EC" ? { crv: key.crv, kty: key.kty, x: key.x, y: key.y } : { e: key.e, kty: key.kty, n: key.n };
}

export function thumbprintOf(key: PublicKey): Hash {
  return hashOf(JSON.stringify(publicOf(key)));
}

/** A copy for WebCrypto, which refuses RSA numbers with leading zeros. The keyring keeps each key in the form that it had. */
export function withoutLeadingZeros(key: PrivateKey): PrivateKey {
  return key.kty === "EC"
    ? { ...key }
    : { ...key, d: trim(key.d), p: trim(key.p), q: trim(key.q), dp: trim(key.dp), dq: trim(key.dq), qi: trim(key.qi) };
}

function trim(number: string): string {
  const bytes = fromBase64Url(number);
  const trimmed = toBase64Url(bytes.subarray(bytes.findIndex((byte) => byte !== 0)));
  zero(bytes);
  return trimmed;
}

function bitsOf([first = 0, ...rest]: Uint8Array): number {
  return first === 0 ? 0 : 32 - Math.clz32(first) + 8 * rest.length;
}

function isOnCurve({ x, y }: { x: string; y: string }): boolean {
  return p256.utils.isValidPublicKey(concat(u8(4), fromBase64Url(x), fromBase64Url(y)), false);
}
