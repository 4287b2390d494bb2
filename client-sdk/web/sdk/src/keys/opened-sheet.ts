import { zero } from "../base/bytes.js";
import { SigningKey } from "../cryptography/signatures.js";
import { KeyTokens } from "./key-tokens.js";

/** What a recovery sheet gave back. Anybody can make a sheet, so ask `mayBecomeRoot` before you store anything under its key. */
export class OpenedSheet {
  /** {@link dispose} zeroes these bytes. */
  readonly key: Uint8Array<ArrayBuffer>;
  readonly number: number;
  /** With `subject`, the owner's login. */
  readonly issuer: string;
  readonly subject: string;
  /** Whether the owner is the user who is logged in. */
  readonly isOwn: boolean;
  #pass: SigningKey | undefined;

  /**
   * Takes the key and the pass over.
   * @internal
   */
  constructor(found: Pick<OpenedSheet, "key" | "number" | "issuer" | "subject" | "isOwn">, pass: SigningKey) {
    this.key = found.key;
    this.number = found.number;
    this.issuer = found.issuer;
    this.subject = found.subject;
    this.isOwn = found.isOwn;
    this.#pass = pass;
  }

  /**
   * They have a copy of the pass, for the caller to dispose.
   * @internal
   */
  passTokens(): KeyTokens {
    if (!this.#pass) {
      throw new TypeError("the opened sheet is disposed");
    }
    return new KeyTokens(new SigningKey(this.#pass.privateKey.slice()), { issuer: this.issuer, subject: this.subject });
  }

  dispose(): void {
    zero(this.key);
    this.#pass?.dispose();
    this.#pass = undefined;
  }
}
