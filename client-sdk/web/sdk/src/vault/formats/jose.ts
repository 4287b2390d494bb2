/** Signed and encrypted objects (vault.md, section 3). The library sees a header only after it has passed our own check. */
import { compactDecrypt } from "jose/jwe/compact/decrypt";
import { CompactEncrypt } from "jose/jwe/compact/encrypt";
import { CompactSign } from "jose/jws/compact/sign";
import { compactVerify } from "jose/jws/compact/verify";
import * as v from "valibot";
import { fromBase64Url, isBase64Url } from "../../base/base64.js";
import { bytesOf, pad, unpad, zero } from "../../base/bytes.js";
import { FieldError, parseJson, read } from "../../base/json.js";
import { Hash } from "./forms.js";
import { HYBRID_ALGORITHM, type HybridPrivateKey, type HybridPublicKey, isHybrid, kidOf } from "./hybrid-key.js";
import { withoutLeadingZeros, type PrivateKey, type PrivatePoint, publicOf, type PublicKey, PublicPoint, thumbprintOf } from "./keys.js";

/** Padded data has a multiple of this length. */
export const BLOCK = 4096;

const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** For each kind of JWE under a symmetric key, the last header that has passed the check. Thousands of objects have the same one. */
const goodHeaders = new Map<string, string>();

/**
 * Reads JSON in UTF-8.
 * @throws {FieldError}
 */
export function readJson<Form extends v.GenericSchema>(form: Form, bytes: Uint8Array, name: string): v.InferOutput<Form> {
  let value: unknown;
  try {
    value = parseJson(decoder.decode(bytes));
  } catch (thrown) {
    throw thrown instanceof FieldError && thrown.field
      ? new FieldError(`${name}.${thrown.field}`, thrown.expected)
      : new FieldError(name, "JSON in UTF-8");
  }
  return read(form, value, name);
}

/** One kind of signed object. Each method throws a {@link FieldError} for an object that is none of this kind. */
export class SignedKind<T> {
  readonly #header: { alg: "ES256"; typ: string };
  /** The last header that has passed the check. Thousands of objects have the same one. */
  #goodHeader: string | undefined;

  /** @param name Such as `manifest`, for the `typ` `vault-manifest+jws`. */
  constructor(
    private readonly name: string,
    private readonly form: v.GenericSchema<unknown, T>,
  ) {
    this.#header = { alg: "ES256", typ: `vault-${name}+jws` };
  }

  /** It checks the value first: the vault would keep an object for ever that no device can read. */
  async sign(value: T, key: PrivatePoint): Promise<string> {
    return new CompactSign(bytesOf(JSON.stringify(read(this.form, value, this.name)))).setProtectedHeader(this.#header).sign({ ...key });
  }

  /** Does not check the signature. Trust the result only if a checked object names its hash. */
  readUnverified(jws: string): T {
    const [header = "", payload = ""] = partsOf(jws, 3, this.name);
    if (header !== this.#goodHeader) {
      const { alg, typ } = this.#header;
      readJson(v.strictObject({ alg: v.literal(alg), typ: v.literal(typ) }), fromBase64Url(header), `${this.name}.header`);
      this.#goodHeader = header;
    }
    return readJson(this.form, fromBase64Url(payload), this.name);
  }

  async isSignedBy(jws: string, key: PublicPoint): Promise<boolean> {
    return (await orNothing(this.verify(jws, key))) !== undefined;
  }

  async verify(jws: string, key: PublicPoint): Promise<T> {
    const value = this.readUnverified(jws);
    await compactVerify(jws, publicOf(key), { algorithms: [this.#header.alg] }).catch(() => {
      throw new FieldError(this.name, "signed by the expected key");
    });
    return value;
  }
}

export type PublicReadingKey = PublicKey | HybridPublicKey;
export type PrivateReadingKey = PrivateKey | HybridPrivateKey;

/** A symmetric key, or a reading key. */
export type SealingKey = Uint8Array | PublicReadingKey;

/** A symmetric key, or the private reading keys of an account. */
export type OpeningKey = Uint8Array | readonly PrivateReadingKey[];

/**
 * Encrypts bytes.
 * @param name Such as `card`, for the `typ` `vault-card+jwe`.
 * @param grant The hash of the grant that a wrapped key is for.
 */
export async function seal(name: string, plain: Uint8Array, key: SealingKey, grant?: Hash): Promise<string> {
  const header = { alg: algorithmOf(key), enc: "A256GCM", typ: `vault-${name}+jwe`, ...(grant ? { grant } : {}) };
  if (key instanceof Uint8Array) {
    return new CompactEncrypt(plain).setProtectedHeader(header).encrypt(key);
  }
  const named = { ...header, kid: kidOf(key) };
  return key.kty === "hybrid"
    ? (await import("./hybrid-jwe.js")).sealHybrid(named, plain, key)
    : new CompactEncrypt(plain).setProtectedHeader(named).encrypt(publicOf(key));
}

/**
 * Decrypts bytes, for the caller to zero. The algorithm follows from the key, never from the header.
 * @throws {FieldError}
 */
export async function open(name: string, jwe: string, keys: OpeningKey, grant?: Hash): Promise<Uint8Array> {
  const [header = ""] = partsOf(jwe, 5, name);
  if (!(keys instanceof Uint8Array)) {
    return openAsReader(name, jwe, header, keys, grant);
  }
  if (grant) {
    checkHeader(name, header, keys, grant);
  } else if (header !== goodHeaders.get(name)) {
    checkHeader(name, header, keys);
    goodHeaders.set(name, header);
  }
  return decrypt(name, jwe, keys);
}

async function openAsReader(
  name: string,
  jwe: string,
  header: string,
  keys: readonly PrivateReadingKey[],
  grant?: Hash,
): Promise<Uint8Array> {
  const { kid } = readJson(v.object({ kid: Hash }), fromBase64Url(header), `${name}.header`);
  if (isHybrid(kid)) {
    checkHeader(name, header, { kty: "hybrid" }, grant);
    const hybrid = keys.filter((key) => key.kty === "hybrid");
    return (await import("./hybrid-jwe.js")).openHybrid(name, jwe, kid, hybrid);
  }
  const key = keys.filter((one) => one.kty !== "hybrid").find((one) => thumbprintOf(one) === kid);
  if (!key) {
    throw new FieldError(`${name}.header.kid`, "a reading key of this account");
  }
  checkHeader(name, header, key, grant);
  return decrypt(name, jwe, withoutLeadingZeros(key));
}

async function decrypt(name: string, jwe: string, key: Uint8Array | PrivateKey): Promise<Uint8Array> {
  try {
    return (await compactDecrypt(jwe, key)).plaintext;
  } catch {
    throw new FieldError(name, "encrypted under the expected key");
  }
}

/** Encrypts bytes that somebody hashes or has signed, so that they stay as they are. */
export async function sealPadded(name: string, data: Uint8Array, key: SealingKey): Promise<string> {
  return seal(name, pad(data, BLOCK), key);
}

/** @throws {FieldError} */
export async function openPadded(name: string, jwe: string, key: OpeningKey): Promise<Uint8Array> {
  return withoutPadding(await open(name, jwe, key), name);
}

/**
 * Whether the header of a JWE names this kind. Checks nothing else.
 * @throws {FieldError}
 */
export function isOfKind(name: string, jwe: string): boolean {
  const header = fromBase64Url(partsOf(jwe, 5, name)[0] ?? "");
  return readJson(v.object({ typ: v.string() }), header, `${name}.header`).typ === `vault-${name}+jwe`;
}

/** One kind of encrypted object with padded JSON inside. */
export class SealedKind<T> {
  /** @param name Such as `card`, for the `typ` `vault-card+jwe`. */
  constructor(
    private readonly name: string,
    private readonly form: v.GenericSchema<unknown, T>,
    private readonly longest = Infinity,
  ) {}

  /**
   * It checks the value first: the vault would keep an object for ever that no device can read.
   * @throws {FieldError}
   */
  async seal(value: T, key: SealingKey): Promise<string> {
    const json = bytesOf(JSON.stringify(read(this.form, value, this.name)));
    const padded = pad(json, BLOCK);
    try {
      if (padded.length > this.longest) {
        throw new FieldError(this.name, `at most ${this.longest} bytes`);
      }
      return await seal(this.name, padded, key);
    } finally {
      zero(json, padded);
    }
  }

  /** @throws {FieldError} */
  async open(jwe: string, key: OpeningKey): Promise<T> {
    const padded = await open(this.name, jwe, key);
    try {
      return readJson(this.form, withoutPadding(padded, this.name), this.name);
    } finally {
      zero(padded);
    }
  }

  /** Whether the object is under this key. Its content may still be malformed. */
  async isUnder(jwe: string, key: OpeningKey): Promise<boolean> {
    const padded = await orNothing(open(this.name, jwe, key));
    zero(padded);
    return padded !== undefined;
  }
}

/** @throws {FieldError} */
export function withoutPadding(padded: Uint8Array, name: string): Uint8Array {
  const data = unpad(padded, BLOCK);
  if (!data) {
    throw new FieldError(name, `padded to a multiple of ${BLOCK} bytes`);
  }
  return data;
}

/** Undefined if the object that is being read is malformed, or under another key. */
export async function orNothing<T>(reading: Promise<T>): Promise<T | undefined> {
  try {
    return await reading;
  } catch (thrown) {
    if (thrown instanceof FieldError) {
      return undefined;
    }
    throw thrown;
  }
}

type KindOfKey = Uint8Array | Pick<PublicReadingKey, "kty">;

function checkHeader(name: string, header: string, key: KindOfKey, grant?: Hash): void {
  const fields: v.ObjectEntries = {
    alg: v.literal(algorithmOf(key)),
    enc: v.literal("A256GCM"),
    typ: v.literal(`vault-${name}+jwe`),
    ...(grant ? { grant: v.literal(grant) } : {}),
    ...(key instanceof Uint8Array ? {} : { kid: Hash, ...(key.kty === "EC" ? { epk: PublicPoint } : {}) }),
  };
  readJson(v.strictObject(fields), fromBase64Url(header), `${name}.header`);
}

function algorithmOf(key: KindOfKey): string {
  return key instanceof Uint8Array ? "dir" : { EC: "ECDH-ES+A256KW", RSA: "RSA-OAEP-256", hybrid: HYBRID_ALGORITHM }[key.kty];
}

function partsOf(compact: string, count: number, name: string): string[] {
  const parts = compact.split(".", count + 1);
  if (parts.length !== count || !parts.every(isBase64Url)) {
    throw new FieldError(name, `${count} parts in base64url`);
  }
  return parts;
}
