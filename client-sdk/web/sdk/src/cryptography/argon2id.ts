import { argon2id } from "hash-wasm";
import { zero } from "../base/bytes.js";
import type { StretchingCost } from "./header.js";

export interface StretchRequest extends StretchingCost {
  /** It is zeroed. */
  readonly secret: Uint8Array;
  readonly salt: Uint8Array;
}

/** Argon2id on this thread. Undefined if the device has too little memory. */
export async function stretchHere({ secret, salt, memoryKib, iterations, parallelism }: StretchRequest): Promise<Uint8Array | undefined> {
  try {
    return await argon2id({ password: secret, salt, memorySize: memoryKib, iterations, parallelism, hashLength: 32, outputType: "binary" });
  } catch (thrown) {
    // The module cannot grow its memory, and the library then reaches past its end.
    if (thrown instanceof RangeError) {
      return undefined;
    }
    throw thrown;
  } finally {
    zero(secret);
  }
}
