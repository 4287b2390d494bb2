import { numberToBytesBE } from "@noble/curves/utils.js";
import { expand, extract } from "@noble/hashes/hkdf.js";
import { bytesOf, equalBytes, sha256, zero } from "../base/bytes.js";
import { scalarFrom, WORD } from "./curve.js";
import type { Header } from "./header.js";
import { SigningKey } from "./signatures.js";

/** The keys that follow from a record's recovery key (protocol.md, section 7). */
export class RecordKeys {
  readonly envelopeKey: Uint8Array;
  readonly commitment: Uint8Array;
  readonly owner: SigningKey;
  readonly confirm: SigningKey;

  constructor(recoveryKey: Uint8Array, recordId: Uint8Array) {
    this.envelopeKey = derive(recoveryKey, recordId, "envelope", WORD);
    this.commitment = derive(recoveryKey, recordId, "commitment", WORD);
    this.owner = signingKey(derive(recoveryKey, recordId, "owner", 48));
    this.confirm = signingKey(derive(recoveryKey, recordId, "confirm", 48));
  }

  /** The keys, if this is the header's recovery key. The commitment comes first, because most candidates fail it. */
  static of(header: Header, candidate: Uint8Array): RecordKeys | undefined {
    if (!equalBytes(derive(candidate, header.recordId, "commitment", WORD), header.commitment)) {
      return undefined;
    }
    const keys = new RecordKeys(candidate, header.recordId);
    if (keys.owner.owns(header) && equalBytes(keys.confirm.publicKey, header.confirmPublicKey)) {
      return keys;
    }
    keys.dispose();
    return undefined;
  }

  dispose(): void {
    zero(this.envelopeKey);
    this.owner.dispose();
    this.confirm.dispose();
  }
}

function derive(recoveryKey: Uint8Array, recordId: Uint8Array, purpose: string, length: number): Uint8Array {
  const pseudorandom = extract(sha256, recoveryKey, recordId);
  const derived = expand(sha256, pseudorandom, bytesOf(`custodian/v1 ${purpose}`), length);
  zero(pseudorandom);
  return derived;
}

/** Takes 48 uniform bytes, and zeroes them. */
export function signingKey(uniform: Uint8Array): SigningKey {
  const key = new SigningKey(numberToBytesBE(scalarFrom(uniform), WORD));
  zero(uniform);
  return key;
}
