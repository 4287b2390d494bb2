/** The person picks a reader by name. So one name must never stand for two contacts, nor move to another one unnoticed. Pure. */
import type { VaultContact } from "@custodian/client/vault";

export interface Contact extends VaultContact {
  /** False after a theft, until the person has added this contact's link again. */
  readonly isConfirmed: boolean;
}

/** Why a contact was not stored. */
export type ContactObjection =
  | { readonly kind: "noLink" | "noNumber" | "numberInDoubt" | "ownLink" | "otherPerson" | "nameTaken" }
  /** The link is that of a contact with this other name. */
  | { readonly kind: "knownAs"; readonly name: string };

export function accountOf({ issuer, subject }: VaultContact): string {
  return JSON.stringify([issuer, subject]);
}

export function objectionToName(name: string, meant: VaultContact, contacts: readonly Contact[]): ContactObjection | undefined {
  const isTaken = contacts.some((other) => accountOf(other) !== accountOf(meant) && isSameName(other.name, name));
  return isTaken ? { kind: "nameTaken" } : undefined;
}

/** @param expected The contact that the person wants to confirm with this link, if any. */
export function objectionToLink(
  name: string,
  linked: VaultContact,
  contacts: readonly Contact[],
  expected?: VaultContact,
): ContactObjection | undefined {
  if (expected && accountOf(expected) !== accountOf(linked)) {
    return { kind: "otherPerson" };
  }
  // A thief may have chosen the name of an unconfirmed contact, so the person's word replaces it.
  const known = contacts.find((contact) => contact.isConfirmed && accountOf(contact) === accountOf(linked));
  return known && !isSameName(known.name, name) ? { kind: "knownAs", name: known.name } : objectionToName(name, linked, contacts);
}

function isSameName(one: string, other: string): boolean {
  const plain = (name: string): string =>
    name
      .normalize("NFKC")
      .replace(/\p{Cf}/gu, "")
      .replace(/\s+/g, " ")
      .trim()
      .toLowerCase();
  return plain(one) === plain(other);
}
