/** The owner key of the custodians' record, as a vault keeps it (new-key.md, section 7). */
import { hkdf } from "@noble/hashes/hkdf.js";
import { fromBase64Url } from "../../base/base64.js";
import { labelled, sha256, zero } from "../../base/bytes.js";
import { open, orNothing, seal, SignedKind } from "./jose.js";
import { OwnerSlot } from "./slot.js";

export type { OwnerSlot };

/** The account and the record to which an owner key is bound. */
export type OwnerPlace = Pick<OwnerSlot, "vault" | "iss" | "sub" | "set" | "record">;

export const ownerSlots = new SignedKind("owner-slot", OwnerSlot);

export async function sealOwnerKey(ownerKey: Uint8Array, root: Uint8Array, place: OwnerPlace): Promise<string> {
  const key = keyOf(root, place);
  return seal("owner-key", ownerKey, key).finally(() => zero(key));
}

/** The owner key, for the caller to zero. Undefined if the slot is under another root. */
export async function openOwnerSlot(slot: OwnerSlot, root: Uint8Array): Promise<Uint8Array | undefined> {
  const key = keyOf(root, slot);
  return orNothing(open("owner-key", slot.key, key)).finally(() => zero(key));
}

function keyOf(root: Uint8Array, { vault, iss, sub, set, record }: OwnerPlace): Uint8Array {
  return hkdf(sha256, root, fromBase64Url(record), labelled("custodian/vault/v1 owner key", vault, iss, sub, set), 32);
}
