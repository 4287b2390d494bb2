import { createHash } from "node:crypto";
import { SEED } from "./effort.js";

/** Values that look random, and are the same on every run with the same TESTS_SEED. */
export class Draws {
  #count = 0;

  constructor(private readonly name: string) {}

  bytes(length: number): Uint8Array {
    const seed = `${SEED} ${this.name} ${this.#count++}`;
    return new Uint8Array(createHash("shake256", { outputLength: length }).update(seed).digest());
  }

  below(limit: number): number {
    return new DataView(this.bytes(4).buffer).getUint32(0) % limit;
  }

  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)]!;
  }

  /** A copy with one byte changed, added or removed. */
  mutate(bytes: Uint8Array): Uint8Array {
    const at = this.below(bytes.length);
    const middle = this.pick([[bytes[at]! ^ (1 << this.below(8))], [this.below(256), bytes[at]!], []]);
    return Uint8Array.from([...bytes.subarray(0, at), ...middle, ...bytes.subarray(at + 1)]);
  }
}
