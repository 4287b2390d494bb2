/** An Argon2id of the app or of the platform. A wrong one would make a record that no other device opens, so each is checked first. */
import { bytesOf, toHex, unshared, zero } from "../../base/bytes.js";
import type { StretchingCost } from "../../cryptography/header.js";

/**
 * Computes 32 bytes of Argon2id, version 0x13 (RFC 9106). The secret is UTF-8, and the salt is binary. The SDK zeroes the secret and the
 * result afterwards.
 */
export type Argon2id = (secret: Uint8Array, salt: Uint8Array, cost: StretchingCost) => Promise<Uint8Array>;

interface NodeCrypto {
  readonly argon2?: (name: string, parameters: object, done: (error: Error | null, result: Uint8Array) => void) => void;
}

interface Platform {
  readonly process?: { getBuiltinModule?(name: string): NodeCrypto | undefined };
  readonly crypto?: NodeCrypto;
  readonly SubtleCrypto?: { supports?(operation: string, algorithm: string): boolean };
}

const KNOWN_ANSWER = "539a70b876f2a5264ff45ce293a24ad48e155db3d04f34281f609ae52064c6a0";

/**
 * The public input of the Argon2id test vectors. It is chosen to expose a library that reads the secret as Latin-1, or the salt as text.
 * @internal
 */
export function knownInput(): [secret: Uint8Array, salt: Uint8Array] {
  return [bytesOf("Grüße 🔑"), Uint8Array.from({ length: 16 }, (_, at) => 17 * at)];
}

/**
 * The app's Argon2id, or else the platform's. Undefined if the platform has none that is right.
 * @throws {TypeError} The app's is wrong.
 * @internal
 */
export async function checkedArgon2id(ofApp: Argon2id | undefined): Promise<Argon2id | undefined> {
  if (!ofApp) {
    const native = nativeArgon2id();
    return native && (await givesKnownAnswer(native).catch(() => false)) ? native : undefined;
  }
  if (!(await givesKnownAnswer(ofApp))) {
    throw new TypeError("the option argon2id should compute 32 bytes of Argon2id, version 0x13, but fails a known answer");
  }
  return ofApp;
}

/**
 * Bun and react-native-quick-crypto have Node's function too. Deno has Argon2id in WebCrypto.
 * @internal
 */
export function nativeArgon2id(): Argon2id | undefined {
  const platform = globalThis as Platform;
  const argon2 = (platform.process?.getBuiltinModule?.("node:crypto") ?? platform.crypto)?.argon2;
  if (!argon2) {
    return platform.SubtleCrypto?.supports?.("importKey", "Argon2id") ? inWebCrypto : undefined;
  }
  return (message, salt, cost) =>
    new Promise((resolve, reject) => {
      const parameters = { ...parametersOf(salt, cost), message, tagLength: 32 };
      argon2("argon2id", parameters, (error, result) => (error ? reject(error) : resolve(result)));
    });
}

/**
 * The result is a plain array, because the `slice` of Node's `Buffer` makes no copy.
 * @internal
 */
export async function stretchWith(argon2id: Argon2id, secret: Uint8Array, salt: Uint8Array, cost: StretchingCost): Promise<Uint8Array> {
  const result = await argon2id(secret, salt, cost);
  try {
    if (result.length !== 32) {
      throw new TypeError("Argon2id should give 32 bytes");
    }
    return new Uint8Array(result);
  } finally {
    zero(result);
  }
}

async function givesKnownAnswer(argon2id: Argon2id): Promise<boolean> {
  return toHex(Uint8Array.from(await argon2id(...knownInput(), { memoryKib: 64, iterations: 3, parallelism: 2 }))) === KNOWN_ANSWER;
}

async function inWebCrypto(secret: Uint8Array, salt: Uint8Array, cost: StretchingCost): Promise<Uint8Array> {
  const key = await crypto.subtle.importKey("raw-secret" as "raw", unshared(secret), "Argon2id", false, ["deriveBits"]);
  return new Uint8Array(await crypto.subtle.deriveBits({ name: "Argon2id", ...parametersOf(salt, cost) }, key, 256));
}

function parametersOf(nonce: Uint8Array, { memoryKib, iterations, parallelism }: StretchingCost): object {
  return { nonce, memory: memoryKib, passes: iterations, parallelism };
}
