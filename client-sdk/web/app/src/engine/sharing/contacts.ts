import { FieldError, type VaultContact } from "@custodian/client/vault";
import type { Session } from "../account/session.js";
import { accountOf, type Contact, type Objection, objectionToLink, objectionToName } from "./naming.js";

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
   * Adds or confirms the contact whose link is in a text.
   * @param expected The contact whose link it must be.
   */
  async add(name: string, text: string, expected?: VaultContact): Promise<VaultContact | Objection> {
    return this.session.change(async (vault) => {
      const linked = await vault.contacts.identify(text).catch(objectionOf);
      if ("kind" in linked) {
        return linked;
      }
      await vault.refresh();
      return objectionToLink(name, linked, await this.list(), expected) ?? vault.contacts.add(name.trim(), text);
    });
  }

  async rename(contact: VaultContact, name: string): Promise<VaultContact | Objection> {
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

function objectionOf(thrown: unknown): Objection {
  if (thrown instanceof FieldError) {
    return { kind: thrown.expected.includes("your own") ? "ownLink" : "noLink" };
  }
  throw thrown;
}
