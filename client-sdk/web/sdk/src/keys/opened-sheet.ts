import { zero } from "../base/bytes.js";
import { SigningKey } from "../cryptography/signatures.js";
import { KeyTokens } from "./key-tokens.js";

/** What a recovery sheet gave back. Anybody can make a sheet, so ask `mayBecomeRoot` before you store anything under its key. */
export class OpenedSheet {
  /** {@link dispose} zeroes these bytes. */
  readonly key: Uint8Array<ArrayBuffer>;
  readonly number: number;
  /** The identity provider of the sheet's owner. Together with `subject`, it identifies the owner. */
  readonly issuer: string;
  readonly subject: string;
  /** Whether the recovery sheet's owner is the user who is logged in. */
  readonly isOwn: boolean;
  #pass: SigningKey | undefined;

  /**
   * Keeps the user's key and the sheet's signing key for the vault without a copy, and zeroes both on {@link dispose}.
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
   * Returns a signer of tokens for the vault. It has its own copy of the recovery sheet's signing key, so the caller must dispose it.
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
