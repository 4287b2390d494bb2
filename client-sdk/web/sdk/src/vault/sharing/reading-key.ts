/** Chooses the key for which to encrypt (hybrid.md, section 5). */
import { FieldError } from "../../base/json.js";
import type { Session } from "../account/session.js";
import { fromVault, VaultError } from "../errors.js";
import { isSameAccount, isSameUser } from "../formats/forms.js";
import { isHybrid } from "../formats/hybrid-key.js";
import type { PublicReadingKey } from "../formats/jose.js";
import { type AccountKeys, type Contact, hybridKeys } from "../formats/keyring.js";
import { contactOf } from "./contact-rules.js";

/** A contact's keys, checked against their invitation. */
export interface ContactKeys extends AccountKeys {
  /** The slot that the vault sent beside them, not checked. Empty if it sent none. */
  readonly hybridSlot: string;
}

/**
 * The hybrid key, if the contact has published it. A bad hybrid key causes no fallback.
 * @throws {VaultError} The hybrid key is bad, or the options demand one and there is none.
 */
export async function readingKeyOf(session: Session, contact: Contact, keys: ContactKeys): Promise<PublicReadingKey> {
  if (keys.hybridSlot) {
    return fromVault(() => hybridKeyOf(keys));
  }
  const [newest] = keys.reading;
  const { requireHybridKey, allowDowngrade = () => false } = session.calls.options;
  // The user's own grants show that the reader once had a hybrid key, so a new device needs no note of its own.
  const isDowngrade = session.state.given.some(({ grant }) => isSameUser(grant.reader, contact) && isHybrid(grant.reader.key));
  if (requireHybridKey || !newest || (isDowngrade && !(await allowDowngrade(contactOf(contact))))) {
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
