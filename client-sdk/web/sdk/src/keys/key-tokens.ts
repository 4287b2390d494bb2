/** The tokens that a sheet's claim key signs for nodes, and its pass for a vault (sheets.md, section 4). */
import { p256 } from "@noble/curves/nist.js";
import { toBase64Url } from "../base/base64.js";
import { bytesOf } from "../base/bytes.js";
import type { SigningKey } from "../cryptography/signatures.js";
import type { User } from "../transport/token.js";

const LIFE_S = 300;

export class KeyTokens {
  /**
   * @param key It is disposed with this object.
   * @param owner The sheet's owner, whom the token of a pass names. A claim key's token names nobody.
   */
  constructor(
    private readonly key: SigningKey,
    private readonly owner?: User,
  ) {}

  /** @param server A `node_id` or `vault_id`. */
  tokenFor(server: string): string {
    const { key, owner } = this;
    const iat = Math.floor(Date.now() / 1000);
    const header = { alg: "ES256", typ: owner ? "custodian-pass+jwt" : "custodian-sheet+jwt", kid: toBase64Url(key.publicKey) };
    const payload = { aud: server, iat, exp: iat + LIFE_S, iss: owner?.issuer, sub: owner?.subject };
    const signed = [header, payload].map((part) => toBase64Url(bytesOf(JSON.stringify(part)))).join(".");
    return `${signed}.${toBase64Url(p256.sign(bytesOf(signed), key.privateKey, { extraEntropy: true }))}`;
  }

  dispose(): void {
    this.key.dispose();
  }
}
