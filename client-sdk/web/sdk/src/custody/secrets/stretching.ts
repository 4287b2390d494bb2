import { throwIfAborted } from "../../base/aborting.js";
import { zero } from "../../base/bytes.js";
import type { StretchingCost } from "../../cryptography/header.js";
import { TooLittleMemoryError } from "../errors.js";
import { type Argon2id, checkedArgon2id, nativeArgon2id, stretchWith } from "./foreign-argon2id.js";
import { prepareWorker, stretchInWebAssembly } from "./webassembly.js";

/** Starts the worker for the next stretching, if that needs one. */
export function prepareStretching(ofApp?: Argon2id): void {
  if (!ofApp && !nativeArgon2id()) {
    prepareWorker();
  }
}

/**
 * Stretches a secret (protocol.md, section 5): with the app's Argon2id, or else with the platform's, or else in WebAssembly.
 * @throws {TooLittleMemoryError}
 */
export async function stretch(
  typed: Uint8Array,
  kdf: StretchingCost & { readonly salt: Uint8Array },
  signal?: AbortSignal,
  ofApp?: Argon2id,
): Promise<Uint8Array> {
  const { memoryKib, iterations, parallelism } = kdf;
  const cost = { memoryKib, iterations, parallelism };
  // The caller may zero its bytes during the first wait.
  const secret = typed.slice();
  const salt = kdf.salt.slice();
  try {
    const foreign = await checkedArgon2id(ofApp);
    throwIfAborted(signal);
    if (foreign) {
      // The function has just worked with little memory. With this error, a liar's huge record does not block the user's other records.
      return await stretchWith(foreign, secret, salt, cost).catch((cause: unknown) => {
        throw Object.assign(new TooLittleMemoryError(memoryKib), { cause });
      });
    }
    const stretched = await stretchInWebAssembly({ ...cost, secret, salt }, signal);
    if (!stretched) {
      throw new TooLittleMemoryError(memoryKib);
    }
    return stretched;
  } finally {
    // Bytes that have moved to a worker have no length here. The worker zeroes them.
    if (secret.length > 0) {
      zero(secret);
    }
  }
}
