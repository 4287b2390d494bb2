/**
 * The access tokens that a recovery sheet signs in place of a login, with one key for the nodes and another for the vault (sheets.md,
 * section 4).
 */
import { p256 } from "@noble/curves/nist.js";
import { toBase64Url } from "../base/base64.js";
import { bytesOf } from "../base/bytes.js";
import type { SigningKey } from "../cryptography/signatures.js";
import type { User } from "../transport/token.js";

/** The longest life that servers accept. Half of it lies in the past, so that the device's clock may be as far ahead as behind. */
const LIFE_S = 600;

export class KeyTokens {
  /**
   * @param key It is disposed with this object.
   * @param owner The recovery sheet's owner, whom a token for the vault names. A token for a node names nobody.
   */
  constructor(
    private readonly key: SigningKey,
    private readonly owner?: User,
  ) {}

  /** @param server A `node_id` or `vault_id`. */
  tokenFor(server: string): string {
    const { key, owner } = this;
    const iat = Math.floor(Date.now() / 1000) - LIFE_S / 2;
    const header = { alg: "ES256", typ: owner ? "custodian-pass+jwt" : "custodian-sheet+jwt", kid: toBase64Url(key.publicKey) };
    const payload = { aud: server, iat, exp: iat + LIFE_S, iss: owner?.issuer, sub: owner?.subject };
    const signed = [header, payload].map((part) => toBase64Url(bytesOf(JSON.stringify(part)))).join(".");
    return `${signed}.${toBase64Url(p256.sign(bytesOf(signed), key.privateKey, { extraEntropy: true }))}`;
  }

  dispose(): void {
    this.key.dispose();
  }
}
