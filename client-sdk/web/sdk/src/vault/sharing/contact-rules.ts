/** How a keyring's contacts change (vault.md, section 5). Nothing here calls the vault. */
import type { ChangeDraft } from "../account/change-draft.js";
import { VaultError } from "../errors.js";
import { isSameUser, type User } from "../formats/forms.js";
import type { Invitation } from "../formats/invitation.js";
import {
  type AccountKeys,
  confirmations,
  confirmedMarks,
  type Contact,
  type Keyring,
  markOf,
  MOST_KEYS,
  withOwn,
} from "../formats/keyring.js";
import { type PublicPoint, thumbprintOf } from "../formats/keys.js";
import type { VaultContact } from "../results.js";
import type { RequestWarning } from "./results.js";

export function findContact({ contacts }: Keyring, user: User): Contact | undefined {
  return contacts.find((known) => isSameUser(known, user));
}

/** @throws {VaultError} */
export function knownContact(keyring: Keyring, { issuer, subject }: VaultContact): Contact {
  const known = findContact(keyring, { iss: issuer, sub: subject });
  if (!known) {
    throw new VaultError("notFound", "there is no such contact; add their invitation first");
  }
  return known;
}

export function contactOf({ name, iss, sub }: User & { name: string }): VaultContact {
  return { name, issuer: iss, subject: sub };
}

export function describeContact(keyring: Keyring, user: User): VaultContact {
  return contactOf(findContact(keyring, user) ?? { ...user, name: "" });
}

/** The key that the contact's newest invitation names. A thief may have one of the former keys. */
export function presentKey({ keys = [], signing }: Contact): PublicPoint | undefined {
  return keys.find((key) => thumbprintOf(key) === signing);
}

/** The contact with these checked keys remembered. From then on, the vault cannot show older ones. */
export function withKeys(contact: Contact, { counter, signing }: AccountKeys): Contact {
  const keys = presentKey(contact) ? contact.keys : [signing, ...(contact.keys ?? [])].slice(0, MOST_KEYS);
  return { ...contact, counter: Math.max(contact.counter, counter), keys };
}

/**
 * The contact that an invitation makes.
 * @param isConfirmed If not, a thief may have raised the counter, so that the contact's true keys look outdated.
 */
export function invitedContact(name: string, invitation: Invitation, known?: Contact, isConfirmed = true): Contact {
  return { name, ...invitation, counter: isConfirmed && known?.signing === invitation.signing ? known.counter : 0, keys: known?.keys };
}

/**
 * The contacts that a thief may have added or changed. The keyring itself shows that its keys were replaced, and the list only makes
 * exceptions. So a vault that withholds the list confirms nobody.
 */
export async function findUnconfirmed(keyring: Keyring, sealedList: string): Promise<Set<Contact>> {
  if (!keyring.former?.length) {
    return new Set();
  }
  const marks = new Set(await confirmedMarks(sealedList, keyring));
  return new Set(keyring.contacts.filter((contact) => !marks.has(markOf(contact))));
}

export async function unconfirmedIn({ keyring, state }: ChangeDraft): Promise<Set<Contact>> {
  return findUnconfirmed(keyring, state.confirmations);
}

/** Adds a contact, or replaces the one of the same account. No mark changes, so that a contact stays confirmed only if it is the same. */
export function keep(draft: ChangeDraft, contact: Contact): void {
  const { contacts } = draft.keyring;
  const known = findContact(draft.keyring, contact);
  draft.keyring = { ...draft.keyring, contacts: known ? contacts.map((one) => (one === known ? contact : one)) : [...contacts, contact] };
}

/** The same, and confirms it. The other contacts stay confirmed or unconfirmed. */
export async function keepConfirmed(draft: ChangeDraft, contact: Contact): Promise<void> {
  const unconfirmed = await unconfirmedIn(draft);
  keep(draft, contact);
  if (draft.keyring.former?.length) {
    const contacts = draft.keyring.contacts.filter((one) => one === contact || !unconfirmed.has(one)).map((one) => ({ mark: markOf(one) }));
    draft.confirmations = await withOwn(draft.keyring, (own) => confirmations.seal({ v: 1, contacts }, own));
  }
}

/** Compares a domain's contact file with the user's contacts. Gives the contact after an answer, and what the user must confirm first. */
export function standingOf(
  domain: string,
  invitation: Invitation,
  keyring: Keyring,
  unconfirmed: ReadonlySet<Contact>,
): { contact: Contact; warnings: RequestWarning[] } {
  const known = findContact(keyring, invitation);
  // Whoever takes over a website can name another account as easily as another key.
  const isOtherKey = known
    ? known.signing !== invitation.signing
    : keyring.contacts.some(({ name }) => name.trim().toLowerCase() === domain);
  const warnings: RequestWarning[] = isOtherKey ? ["otherKey"] : [];
  if (known && unconfirmed.has(known)) {
    warnings.push("unconfirmedContact");
  }
  // Only the domain vouches for a contact in doubt, so it loses the user's name for it.
  return { contact: known && warnings.length === 0 ? known : invitedContact(domain, invitation, known, false), warnings };
}
