/** The keys of a recovery sheet (sheets.md, section 2). */
import { expand, extract, hkdf } from "@noble/hashes/hkdf.js";
import { bytesOf, labelled, sha256, toHex, zero } from "../base/bytes.js";
import { WORD } from "../cryptography/curve.js";
import { signingKey } from "../cryptography/record-keys.js";
import { ownNameOf } from "../cryptography/set-names.js";
import type { SigningKey } from "../cryptography/signatures.js";
import { TypedSecret } from "../custody/secrets/typed-secret.js";
import type { SheetCode } from "./code.js";

const LABEL = "custodian/v1 sheet";

/** All that follows from a code and the name of its set. */
export class CodeKeys {
  readonly secret: TypedSecret;
  readonly claim: SigningKey;
  readonly #passSalt: Uint8Array;

  constructor(code: SheetCode, setId: string) {
    const characters = code.toBytes();
    const material = labelled("", characters, ownNameOf(setId));
    const pseudorandom = extract(sha256, material, bytesOf(LABEL));
    const derive = (purpose: string, length: number): Uint8Array => expand(sha256, pseudorandom, bytesOf(`${LABEL} ${purpose}`), length);
    const secret = derive("secret", WORD);
    this.secret = new TypedSecret(toHex(secret));
    this.claim = signingKey(derive("claim", 48));
    this.#passSalt = derive("pass", WORD);
    zero(characters, material, pseudorandom, secret);
  }

  /** The caller disposes it. */
  passFor(key: Uint8Array): SigningKey {
    return signingKey(hkdf(sha256, key, this.#passSalt, bytesOf(`${LABEL} pass`), 48));
  }

  dispose(): void {
    this.secret.dispose();
    this.claim.dispose();
    zero(this.#passSalt);
  }
}
