import { FieldError, type VaultContact, VaultError } from "@custodian/client/vault";
import type { Session } from "../account/session.js";
import { accountOf, type Contact, type ContactObjection, objectionToLink, objectionToName } from "./naming.js";

export interface AddedContact extends VaultContact {
  /** With it, the contact can add the person in return. */
  readonly number?: string;
}

/** Every link has letters. */
const LIKE_A_NUMBER = /^\P{L}+$/u;

/** The people and businesses with whom the person can share. */
export class Contacts {
  constructor(private readonly session: Session) {}

  async invitation(): Promise<string> {
    return this.session.vault.contacts.invitation();
  }

  /** In the order of their names. */
  async list(): Promise<Contact[]> {
    const { contacts } = this.session.vault;
    const [all, unconfirmed] = await Promise.all([contacts.list(), contacts.unconfirmed()]);
    const inDoubt = new Set(unconfirmed.map(accountOf));
    return all
      .map((contact) => ({ ...contact, isConfirmed: !inDoubt.has(accountOf(contact)) }))
      .sort((one, other) => one.name.localeCompare(other.name));
  }

  /**
   * Adds or confirms a contact, and introduces the person to them.
   * @param typed A text with the contact's link, or the number of their introduction.
   * @param expected The contact who it must be.
   */
  async add(name: string, typed: string, expected?: VaultContact): Promise<AddedContact | ContactObjection> {
    return this.session.change(async (vault) => {
      const text = LIKE_A_NUMBER.test(typed) ? await vault.contacts.invitationOf(typed).catch(objectionToNumber) : typed;
      if (typeof text !== "string") {
        return text;
      }
      const linked = await vault.contacts.identify(text).catch(objectionOf);
      if ("kind" in linked) {
        return linked;
      }
      await vault.refresh();
      const added = objectionToLink(name, linked, await this.list(), expected) ?? (await vault.contacts.add(name.trim(), text));
      // The contact is stored by now. Without a number, the screen asks the person to send their link.
      return "kind" in added ? added : { ...added, number: await vault.contacts.introduce(added).catch(() => undefined) };
    });
  }

  async rename(contact: VaultContact, name: string): Promise<VaultContact | ContactObjection> {
    return this.session.change(async (vault) => {
      await vault.refresh();
      return objectionToName(name, contact, await this.list()) ?? vault.contacts.rename(contact, name.trim());
    });
  }

  async remove(contact: VaultContact): Promise<void> {
    return this.session.change(({ contacts }) => contacts.remove(contact));
  }

  /** False if nothing shows that the contact has added the person. */
  async isKnownTo(contact: VaultContact): Promise<boolean> {
    return this.session.vault.contacts.isKnownTo(contact);
  }
}

function objectionOf(thrown: unknown): ContactObjection {
  if (thrown instanceof FieldError) {
    return { kind: thrown.expected.includes("your own") ? "ownLink" : "noLink" };
  }
  throw thrown;
}

function objectionToNumber(thrown: unknown): ContactObjection {
  if (thrown instanceof FieldError) {
    return { kind: "noNumber" };
  }
  if (thrown instanceof VaultError && thrown.failure === "unconfirmed") {
    return { kind: "numberInDoubt" };
  }
  throw thrown;
}
