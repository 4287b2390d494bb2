import { throwIfAborted } from "../../base/aborting.js";
import { toHex, zero } from "../../base/bytes.js";
import type { StretchingCost } from "../../cryptography/header.js";
import { TooLittleMemoryError } from "../errors.js";
import { type Argon2id, checkedArgon2id, knownInput, nativeArgon2id, stretchWith } from "./foreign-argon2id.js";
import { prepareWorker, stretchInWebAssembly } from "./webassembly.js";

/** The default cost of Argon2id (protocol.md, section 5). `USUAL_ANSWER` is the test vector for this cost, so change both together. */
export const USUAL_COST = { memoryKib: 65536, iterations: 3, parallelism: 4 };
const USUAL_ANSWER = "60f2483d428cb38faeac276c426369c39d90c8ddfb4aa7900725a145641153ce";

/**
 * The Argon2id functions that have passed the test vector at the default cost. {@link nativeArgon2id} stands for the platform's function.
 */
const proven = new WeakSet<object>();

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
  // Copy the inputs, because the caller may zero its bytes while this function awaits.
  const secret = typed.slice();
  const salt = kdf.salt.slice();
  try {
    const foreign = await checkedArgon2id(ofApp);
    throwIfAborted(signal);
    if (foreign) {
      // A failure is taken for a lack of memory, because the function has just passed a small test. A recovery then skips only this record,
      // so a lying node cannot block the user with a record of huge cost.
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

/**
 * Tests the app's or the platform's Argon2id once at the default cost, before it stretches a new secret. The quick test misses a function
 * that silently caps its memory or lanes. An app that has lowered the memory cost is exempt, because its device may lack the memory.
 */
export async function checkBeforeNewSecret({ memoryKib }: StretchingCost, ofApp: Argon2id | undefined): Promise<void> {
  if ((ofApp ?? nativeArgon2id()) && !proven.has(ofApp ?? nativeArgon2id) && memoryKib >= USUAL_COST.memoryKib) {
    await checkAtUsualCost(ofApp);
    proven.add(ofApp ?? nativeArgon2id);
  }
}

export async function checkAtUsualCost(ofApp: Argon2id | undefined): Promise<void> {
  const [secret, salt] = knownInput();
  if (toHex(await stretch(secret, { ...USUAL_COST, salt }, undefined, ofApp)) !== USUAL_ANSWER) {
    throw new TypeError("this Argon2id is wrong at the default cost; pass another as the option argon2id");
  }
}
