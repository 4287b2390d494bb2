/** Chooses the key for which to encrypt (hybrid.md, section 5). */
import { FieldError } from "../../base/json.js";
import { fromVault, VaultError } from "../errors.js";
import { isSameAccount } from "../formats/forms.js";
import type { PublicReadingKey } from "../formats/jose.js";
import { type AccountKeys, hybridKeys } from "../formats/keyring.js";
import type { VaultOptions } from "../options.js";

/** A contact's keys, checked against their invitation. */
export interface ContactKeys extends AccountKeys {
  /** The slot that the vault sent beside them, not checked. Empty if it sent none. */
  readonly hybridSlot: string;
}

/**
 * The hybrid key, if the contact has published it. A bad hybrid key causes no fallback.
 * @throws {VaultError} The hybrid key is bad, or the options demand one and there is none.
 */
export async function readingKeyOf(keys: ContactKeys, { requireHybridKey }: VaultOptions): Promise<PublicReadingKey> {
  if (keys.hybridSlot) {
    return fromVault(() => hybridKeyOf(keys));
  }
  const [newest] = keys.reading;
  if (requireHybridKey || !newest) {
    const message = "nothing was sent: the vault shows no hybrid key of the reader, so a quantum computer could read it later";
    throw new VaultError("refused", message, { cause: "noHybridKey" });
  }
  return newest;
}

async function hybridKeyOf(keys: ContactKeys): Promise<PublicReadingKey> {
  const slot = await hybridKeys.verify(keys.hybridSlot, keys.signing);
  if (!isSameAccount(slot, keys)) {
    throw new FieldError("hybrid-key.sub", "the reader's account");
  }
  return { kty: "hybrid", key: slot.key };
}
