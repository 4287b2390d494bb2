/** P-256 as the protocol uses it: points travel as their x-coordinate (protocol.md, sections 2 and 6). */
import { p256 } from "@noble/curves/nist.js";
import { bytesToNumberBE, numberToBytesBE } from "@noble/curves/utils.js";
import { toBase64Url } from "../base/base64.js";
import { concat, u8, unshared } from "../base/bytes.js";

export type Point = typeof p256.Point.BASE;

/** The size of a scalar, a coordinate and a hash, in bytes. */
export const WORD = 32;

/** The point with this x-coordinate and an even y. Undefined if there is none. */
export function liftX(x: Uint8Array): Point | undefined {
  return decompress(concat(u8(2), x));
}

/** The point of a compressed public key. Undefined if the bytes are none. */
export function decompress(key: Uint8Array): Point | undefined {
  try {
    return key.length === WORD + 1 ? p256.Point.fromBytes(key) : undefined;
  } catch {
    return undefined;
  }
}

/** `x(scalar * point)`. That is ECDH, and WebCrypto does it much faster than JavaScript. */
export async function multiplyX(point: Point, scalar: bigint): Promise<Uint8Array> {
  const algorithm = { name: "ECDH", namedCurve: "P-256" };
  const inJwk = (value: bigint): string => toBase64Url(numberToBytesBE(value, WORD));
  const { x, y } = p256.Point.BASE.multiply(scalar).toAffine();
  const jwk = { kty: "EC", crv: "P-256", x: inJwk(x), y: inJwk(y), d: inJwk(scalar) };
  const privateKey = await crypto.subtle.importKey("jwk", jwk, algorithm, false, ["deriveBits"]);
  const publicKey = await crypto.subtle.importKey("raw", unshared(point.toBytes(false)), algorithm, false, []);
  return new Uint8Array(await crypto.subtle.deriveBits({ name: "ECDH", public: publicKey }, privateKey, 8 * WORD));
}

/** A scalar from 1 to q - 1. With 48 uniform bytes, it is uniform too. */
export function scalarFrom(uniform: Uint8Array): bigint {
  return (bytesToNumberBE(uniform) % (p256.Point.Fn.ORDER - 1n)) + 1n;
}
