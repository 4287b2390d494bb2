import { type ContactStanding, FieldError, type VaultContact, VaultError } from "@custodian/client/vault";
import type { Session } from "../account/session.js";
import { accountOf, type Contact, type ContactObjection, objectionToLink, objectionToName } from "./naming.js";
import { domainsOf } from "./record.js";

export type ListedContact = Contact & { readonly account: string };

export interface Standing extends ContactStanding {
  /** A business that has not added the person's link sees only their answers to its requests. */
  readonly takesOnlyAnswers: boolean;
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
  async list(): Promise<ListedContact[]> {
    const { contacts } = this.session.vault;
    const [all, unconfirmed] = await Promise.all([contacts.list(), contacts.unconfirmed()]);
    const inDoubt = new Set(unconfirmed.map(accountOf));
    return all
      .map((contact) => ({ ...contact, account: accountOf(contact), isConfirmed: !inDoubt.has(accountOf(contact)) }))
      .sort((one, other) => one.name.localeCompare(other.name));
  }

  /**
   * Adds or confirms a contact, and introduces the person to them.
   * @param typed A text with the contact's link, or the number of their introduction.
   * @param expected The contact who it must be.
   */
  async add(name: string, typed: string, expected?: VaultContact): Promise<VaultContact | ContactObjection> {
    return this.session.change(async (vault) => {
      const isNumber = LIKE_A_NUMBER.test(typed);
      const text = isNumber ? await vault.contacts.invitationOf(typed).catch(objectionToNumber) : typed;
      if (typeof text !== "string") {
        return text;
      }
      const linked = await vault.contacts.identify(text).catch(objectionOf);
      if ("kind" in linked) {
        return linked;
      }
      await vault.refresh();
      const waited = await vault.contacts.introductions();
      const added = objectionToLink(name, linked, await this.list(), expected) ?? (await vault.contacts.add(name.trim(), text));
      if (!("kind" in added)) {
        // Only an introduction that was waiting shows that the contact has the person now. After an older one, they may have removed them.
        const waiting = await vault.contacts.introductions();
        const withNumber = !isNumber && waited.every((id) => waiting.includes(id));
        // The contact is stored by now. Without a number, the screen asks the person to send their link.
        await vault.contacts.introduce(added, { withNumber }).catch(() => undefined);
      }
      return added;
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

  /** By the contacts' accounts. It takes a call for each contact, so no list should wait for it. */
  async standings(): Promise<Map<string, Standing>> {
    const { contacts, shares } = this.session.vault;
    const [all, domains] = [await contacts.standings(), domainsOf(await shares.list())];
    return new Map(
      all.map((one) => [accountOf(one.contact), { ...one, takesOnlyAnswers: domains.has(accountOf(one.contact)) && !one.isKnown }]),
    );
  }

  async forgetNumber(contact: VaultContact): Promise<void> {
    return this.session.change(({ contacts }) => contacts.forgetNumber(contact));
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
