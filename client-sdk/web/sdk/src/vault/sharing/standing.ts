/** Judges by what a contact has sent whether they have added the user (introductions.md). Pure. */
import type { VaultContact } from "../results.js";
import type { SharedItem } from "./results.js";

/** Whether a contact can see what the user shares, as far as a device can know. Nothing tells it that a contact has removed the user. */
export interface ContactStanding {
  readonly contact: VaultContact;
  /** `gone`: the vault no longer has their account. `newKeys`: they have replaced their keys, or have begun another account. */
  readonly account: "same" | "gone" | "newKeys";
  /** As `Contacts.isKnownTo`. */
  readonly isKnown: boolean;
  /** The number that the user still has to tell the contact, and when it was drawn. */
  readonly waiting: { readonly number: string; readonly since: Date } | undefined;
}

/**
 * A contact may have removed the user, so older signs do not answer a new number. A grant in force does, because a removal withdraws it.
 * @param arrivals When the contact's introductions and asks arrived, in Unix ms.
 */
export function hasAnswered(since: Date, arrivals: number[], grants: Pick<SharedItem, "from" | "isWithdrawn">[]): boolean {
  return arrivals.some((ms) => ms > since.getTime()) || grants.some(({ from, isWithdrawn }) => !isWithdrawn || from > since);
}
