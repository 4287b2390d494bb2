/** An item's content, encrypted in segments (vault.md, section 6). Memory holds one segment at a time. */
import { hkdf } from "@noble/hashes/hkdf.js";
import { fromBase64Url } from "../../base/base64.js";
import { concat, labelled, pad, randomBytes, sha256, u32, u8, unshared, zero } from "../../base/bytes.js";
import { free } from "../../base/freeing.js";
import { FieldError } from "../../base/json.js";
import type { ItemKey } from "./item.js";
import { BLOCK, withoutPadding } from "./jose.js";

const SEGMENT = 1024 * 1024;
const TAG = 16;
const SALT = 32;
/** Its length, the salt, and the first 7 bytes of each nonce. */
const HEADER = 40;

/** The item that a content belongs to. It opens for no other. */
export interface ContentPlace {
  readonly vault: string;
  readonly attribute: string;
}

/** The length of the ciphertext for data of this length. */
export function ciphertextSize(dataSize: number): number {
  const padded = paddedSize(dataSize);
  return HEADER + padded + TAG * Math.ceil((HEADER + padded) / (SEGMENT - TAG));
}

/** The ciphertext, segment by segment. Never call it twice with the same `random`. */
export async function* encrypt(
  data: Blob,
  key: ItemKey,
  place: ContentPlace,
  random = randomBytes(HEADER - 1),
): AsyncGenerator<Uint8Array> {
  const header = concat(u8(HEADER), random);
  const cipher = await cipherFor(header, key, place);
  const padding = pad(new Uint8Array(data.size % BLOCK), BLOCK).subarray(data.size % BLOCK);
  const padded = new Blob([data, unshared(padding)]);
  for (let index = 0, start = 0; start < padded.size; index++) {
    const end = Math.min(padded.size, (index + 1) * (SEGMENT - TAG) - HEADER);
    const plain = await bytesIn(padded.slice(start, end));
    const segment = await cipher("encrypt", index, end === padded.size, plain);
    zero(plain);
    // Chromium copies a slice of a Blob that is in memory, and only the garbage collector frees the copy. It runs when buffers pile up.
    if (data instanceof File) {
      free(plain);
    }
    yield index === 0 ? concat(header, segment) : segment;
    start = end;
  }
}

/**
 * The data, piece by piece. Compare the ciphertext's hash with the manifest first: everybody who may read it could make another.
 * @throws {FieldError}
 */
export async function* decrypt(ciphertext: Blob, key: ItemKey, place: ContentPlace): AsyncGenerator<Uint8Array> {
  const header = await bytesIn(ciphertext.slice(0, HEADER));
  const padded = ciphertext.size - HEADER - TAG * Math.ceil(ciphertext.size / SEGMENT);
  if (header[0] !== HEADER || padded <= 0 || padded % BLOCK !== 0) {
    throw new FieldError("content", "a header and padded segments");
  }
  const cipher = await cipherFor(header, key, place);
  // The last block has the padding, and may lie in two segments.
  const lastBlock: Uint8Array[] = [];
  for (let index = 0, done = 0; index * SEGMENT < ciphertext.size; index++) {
    const end = (index + 1) * SEGMENT;
    const segment = await bytesIn(ciphertext.slice(Math.max(HEADER, index * SEGMENT), end));
    const plain = await cipher("decrypt", index, end >= ciphertext.size, segment).catch(() => {
      throw new FieldError("content", "encrypted under the attribute's key");
    });
    free(segment);
    const before = Math.max(0, padded - BLOCK - done);
    done += plain.length;
    lastBlock.push(plain.slice(before));
    yield plain.subarray(0, before);
  }
  yield withoutPadding(concat(...lastBlock), "content");
}

export async function bytesIn(blob: Blob): Promise<Uint8Array> {
  return new Uint8Array(await blob.arrayBuffer());
}

function paddedSize(dataSize: number): number {
  return (Math.floor(dataSize / BLOCK) + 1) * BLOCK;
}

type Cipher = (use: "encrypt" | "decrypt", index: number, isLast: boolean, bytes: Uint8Array) => Promise<Uint8Array>;

async function cipherFor(header: Uint8Array, key: ItemKey, { vault, attribute }: ContentPlace): Promise<Cipher> {
  const info = concat(labelled("custodian/vault/v1 content", vault), fromBase64Url(attribute));
  const derived = hkdf(sha256, key.bytes, header.subarray(1, 1 + SALT), info, 32);
  const imported = await crypto.subtle.importKey("raw", unshared(derived), "AES-GCM", false, ["encrypt", "decrypt"]);
  zero(derived);
  return async (use, index, isLast, bytes) => {
    const iv = unshared(concat(header.subarray(1 + SALT), u32(index), u8(Number(isLast))));
    return new Uint8Array(await crypto.subtle[use]({ name: "AES-GCM", iv }, imported, unshared(bytes)));
  };
}
