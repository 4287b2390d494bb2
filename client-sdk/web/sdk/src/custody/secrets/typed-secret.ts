import { bytesOf, toHex, zero } from "../../base/bytes.js";
import { isWellFormed } from "../../base/text.js";
import type { Header } from "../../cryptography/header.js";
import { UnsupportedSecretError } from "../errors.js";
import type { Argon2id } from "./foreign-argon2id.js";
import { stretch } from "./stretching.js";

/** The text without U+FEFF at its start, which editors write and nobody types. */
export function withoutByteOrderMark(text: string): string {
  return text.replace(/^\uFEFF+/, "");
}

/**
 * The secret in its one form on all devices (protocol.md, section 5).
 * @throws {UnsupportedSecretError}
 */
export function normalise(typed: string): string {
  const text = withoutByteOrderMark(typed);
  const problem =
    text === "" ? "empty" : !isWellFormed(text) ? "unpairedSurrogate" : /\p{Cn}/u.test(text) ? "unassignedCodePoint" : undefined;
  if (problem) {
    throw new UnsupportedSecretError(problem);
  }
  // These two steps are the definition of NFKC. On iOS, the single step does not compose the characters that it has mapped.
  return text.normalize("NFKD").normalize("NFC");
}

/** A secret that a person typed. It is stretched once for each record. */
export class TypedSecret {
  readonly bytes: Uint8Array;
  readonly #stretched = new Map<string, Promise<Uint8Array>>();

  /** @throws {UnsupportedSecretError} */
  constructor(typed: string) {
    this.bytes = bytesOf(normalise(typed));
  }

  stretchedFor(header: Header, signal?: AbortSignal, argon2id?: Argon2id): Promise<Uint8Array> {
    const stretched = this.#stretched.get(toHex(header.hash)) ?? stretch(this.bytes, header.kdf, signal, argon2id);
    this.#stretched.set(toHex(header.hash), stretched);
    // A failure is not kept, because an early run may fail where a later one works, such as for a short lack of memory.
    stretched.catch(() => this.#stretched.delete(toHex(header.hash)));
    return stretched;
  }

  dispose(): void {
    zero(this.bytes);
    for (const stretched of this.#stretched.values()) {
      stretched.then(zero, () => undefined);
    }
  }
}
