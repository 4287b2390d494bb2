/** What owner, confirm and claim keys sign (protocol.md, section 10; sheets.md, section 3). */
import { p256 } from "@noble/curves/nist.js";
import { concat, equalBytes, labelled, sha256, u8, u64, zero } from "../base/bytes.js";
import type { Header } from "./header.js";

/** One signed statement about one record, for one node. */
export type Statement = { readonly node: string; readonly header: Header } & (
  | { readonly purpose: "replace" | "activate" | "retire" }
  | { readonly purpose: "deposit" | "sheet"; readonly maskedShare: Uint8Array }
  | { readonly purpose: "evaluate"; readonly attemptId: Uint8Array; readonly blinded: Uint8Array }
  | { readonly purpose: "confirm"; readonly attemptId: Uint8Array; readonly sequence: bigint }
  | { readonly purpose: "delete"; readonly state: number }
);

export class SigningKey {
  readonly publicKey: Uint8Array;

  /**
   * @param privateKey The key takes it over, and zeroes it.
   * @throws {Error} The bytes are no private key.
   */
  constructor(readonly privateKey: Uint8Array) {
    this.publicKey = p256.getPublicKey(privateKey);
  }

  /** Compares public keys, because a lying node can show a real header under another record_id. */
  owns(header: Header): boolean {
    return equalBytes(this.publicKey, header.ownerPublicKey);
  }

  sign(statement: Statement): Uint8Array {
    return p256.sign(messageOf(statement), this.privateKey, { extraEntropy: true });
  }

  dispose(): void {
    zero(this.privateKey);
  }
}

export function isSigned(statement: Statement, signature: Uint8Array, publicKey: Uint8Array): boolean {
  // Other implementations do not normalise s.
  return signature.length === 64 && p256.verify(signature, messageOf(statement), publicKey, { lowS: false });
}

export function messageOf(statement: Statement): Uint8Array {
  const { purpose, node, header } = statement;
  return labelled("custodian/v1 signature", purpose, node, header.accountId, header.recordId, bodyOf(statement));
}

function bodyOf(statement: Statement): Uint8Array {
  switch (statement.purpose) {
    case "deposit":
    case "sheet":
      return concat(statement.header.hash, sha256(statement.maskedShare));
    case "evaluate":
      return concat(statement.attemptId, statement.blinded);
    case "confirm":
      return concat(statement.attemptId, u64(statement.sequence));
    case "delete":
      return concat(u8(statement.state), statement.header.hash);
    default:
      return statement.header.hash;
  }
}
