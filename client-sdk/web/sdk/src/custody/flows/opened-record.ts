import { p256 } from "@noble/curves/nist.js";
import { hmac } from "@noble/hashes/hmac.js";
import { equalBytes, sha256, toHex, zero } from "../../base/bytes.js";
import { zeroPayload } from "../../cryptography/envelope.js";
import { type Header, RECORD_ID_SIZE } from "../../cryptography/header.js";
import { SigningKey } from "../../cryptography/signatures.js";
import type { SecretPayload } from "../../generated/custodian/v1/messages_pb.js";
import type { RecordId } from "../results.js";
import type { TypedSecret } from "../secrets/typed-secret.js";

export interface Owner {
  readonly recordId: Uint8Array;
  readonly key: SigningKey;
}

/** A record that a secret has decrypted, with its owner keys. The SDK never gives an app those keys unencrypted. */
export class OpenedRecord {
  /** The record's own owner key, followed by the owner keys of former records from its payload. */
  readonly owners: readonly [Owner, ...Owner[]];
  /** Earlier records that hold the same key. */
  readonly sameKey: readonly RecordId[];
  readonly #secretMac: Uint8Array;

  /** Keeps `payload` without a copy, and zeroes it on {@link dispose}. It copies the owner key. */
  constructor(
    readonly header: Header,
    readonly payload: SecretPayload,
    owner: SigningKey,
    secret: TypedSecret,
  ) {
    // Malformed entries are skipped, because an error here would keep the user from their key.
    const former = payload.formerOwners
      .filter(({ recordId, ownerPrivateKey }) => recordId.length === RECORD_ID_SIZE && p256.utils.isValidSecretKey(ownerPrivateKey))
      .map(({ recordId, ownerPrivateKey }) => ({ recordId, key: new SigningKey(ownerPrivateKey) }));
    this.owners = [{ recordId: header.recordId, key: new SigningKey(owner.privateKey.slice()) }, ...former];
    this.sameKey = payload.sameKey.filter(({ length }) => length === RECORD_ID_SIZE).map((id) => toHex(id));
    this.#secretMac = this.#macOf(secret);
  }

  get owner(): SigningKey {
    return this.owners[0].key;
  }

  ownerOf(header: Header): SigningKey | undefined {
    return this.owners.find(({ key }) => key.owns(header))?.key;
  }

  isOf(accountId: Uint8Array): boolean {
    return equalBytes(accountId, this.header.accountId);
  }

  wasOpenedBy(secret: TypedSecret): boolean {
    return equalBytes(this.#macOf(secret), this.#secretMac);
  }

  dispose(): void {
    zeroPayload(this.payload);
    zero(this.#secretMac);
    this.owner.dispose();
  }

  #macOf(secret: TypedSecret): Uint8Array {
    return hmac(sha256, this.owner.privateKey, secret.bytes);
  }
}
