/** One version of an item: its key, its card and its manifest (vault.md, section 6). */
import { expand } from "@noble/hashes/hkdf.js";
import * as v from "valibot";
import { fromBase64Url, toBase64Url } from "../../base/base64.js";
import { bytesOf, randomBytes, sha256, zero } from "../../base/bytes.js";
import { FieldError, wholeNumber } from "../../base/json.js";
import { ACCOUNT, binary, Hash, Id, Time, Version, words } from "./forms.js";
import { open, type OpeningKey, readJson, seal, SealedKind, type SealingKey, SignedKind } from "./jose.js";

export const CardText = words(1000);

export const Card = v.strictObject({ name: CardText, type: CardText, file: v.optional(CardText), size: wholeNumber(), changed: Time });
const Manifest = v.strictObject({
  v: v.literal(1),
  ...ACCOUNT,
  attribute: Id,
  version: Version,
  commitment: Hash,
  content: Hash,
  card: Hash,
  time: Time,
});
const WrappedKey = v.strictObject({ dek: binary(32) });

export type Card = v.InferOutput<typeof Card>;
export type Manifest = v.InferOutput<typeof Manifest>;

export const manifests = new SignedKind("manifest", Manifest);

const cards = new SealedKind("card", Card);

/** The `dek` of one version. */
export class ItemKey {
  /** @param bytes The key takes them over, and zeroes them. */
  constructor(readonly bytes: Uint8Array = randomBytes(32)) {}

  get commitment(): Hash {
    return toBase64Url(this.#derive("commitment"));
  }

  /**
   * Without the check of the commitment, the vault could have a device hand out the key of another item.
   * @param manifest It is checked already.
   * @throws {FieldError}
   */
  static async unwrap(jwe: string, under: OpeningKey, manifest: Pick<Manifest, "commitment">, grant?: Hash): Promise<ItemKey> {
    const json = await open("key", jwe, under, grant);
    try {
      const key = new ItemKey(fromBase64Url(readJson(WrappedKey, json, "key").dek));
      if (key.commitment !== manifest.commitment) {
        key.dispose();
        throw new FieldError("key", "the one that the manifest commits to");
      }
      return key;
    } finally {
      zero(json);
    }
  }

  /** @param grant For a reader's key, the hash of the grant. */
  async wrap(under: SealingKey, grant?: Hash): Promise<string> {
    const json = bytesOf(JSON.stringify({ dek: toBase64Url(this.bytes) }));
    return seal("key", json, under, grant).finally(() => zero(json));
  }

  async sealCard(card: Card): Promise<string> {
    const key = this.#derive("card");
    return cards.seal(card, key).finally(() => zero(key));
  }

  /** @throws {FieldError} */
  async openCard(jwe: string): Promise<Card> {
    const key = this.#derive("card");
    return cards.open(jwe, key).finally(() => zero(key));
  }

  dispose(): void {
    zero(this.bytes);
  }

  #derive(purpose: string): Uint8Array {
    return expand(sha256, this.bytes, bytesOf(`custodian/vault/v1 ${purpose}`), 32);
  }
}
