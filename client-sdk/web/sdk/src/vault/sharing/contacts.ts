import { toBase64Url } from "../../base/base64.js";
import { mapInBatches } from "../../base/batches.js";
import { bytesOf } from "../../base/bytes.js";
import { FieldError, read } from "../../base/json.js";
import { Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import type { Calls } from "../account/calls.js";
import { inForce } from "../account/device-state.js";
import type { Session } from "../account/session.js";
import { withTries } from "../account/tries.js";
import { isFailure, VaultError } from "../errors.js";
import { dismissals, MOST_DISMISSED } from "../formats/ask.js";
import { CardText } from "../formats/item.js";
import { isSameAccount, isSameUser, userOf } from "../formats/forms.js";
import { drawNumber, introductions, ownNumbers, readNumber } from "../formats/introduction.js";
import { decodeFile, findInvitation, type Invitation, linkOf } from "../formats/invitation.js";
import { sealPadded } from "../formats/jose.js";
import { checkKeys, type Contact, type Keyring, withoutFormerKeys, withOwn } from "../formats/keyring.js";
import { publicOf, thumbprintOf } from "../formats/keys.js";
import {
  contactOf,
  describeContact,
  findContact,
  findUnconfirmed,
  invitedContact,
  keep,
  keepConfirmed,
  knownContact,
  unconfirmedIn,
  withKeys,
} from "./contact-rules.js";
import { type ContactKeys, readingKeyOf } from "./reading-key.js";
import { openAsks, type OpenedIntroduction, openGrants, openGrantsOfDeleted, openIntroductions, openOwnNumbers } from "./received.js";
import type { SharedItem } from "./results.js";
import { type ContactStanding, hasAnswered } from "./standing.js";
import type { VaultContact } from "../results.js";

/** Each false introduction is one guess at a number. */
const MOST_INTRODUCTIONS = 100;

/** The people and businesses that the user knows. Two people can share after each has added the other's invitation. */
export class Contacts {
  readonly #session: Session;

  /** @internal */
  constructor(session: Session) {
    this.#session = session;
  }

  /** The link with which others add the user. Give it as a QR code, or in a message that does not go through the vault. */
  async invitation(): Promise<string> {
    const { signing } = await this.#session.openKeyring();
    return linkOf({ ...this.#session.account, signing: thumbprintOf(signing) });
  }

  async list(): Promise<VaultContact[]> {
    return (await this.#session.openKeyring()).contacts.map(contactOf);
  }

  /**
   * The contacts that the user has not confirmed since `replaceKeys`. A thief may have added or changed them. So nothing can be shared with
   * them, and their asks and grants may be the thief's. To confirm one, get their invitation again, and {@link add} it.
   */
  async unconfirmed(): Promise<VaultContact[]> {
    return Array.from(await findUnconfirmed(await this.#session.openKeyring(), this.#session.state.confirmations), contactOf);
  }

  /**
   * Says whom an invitation names, and stores nothing. The name is empty unless they are a contact.
   * @throws {FieldError} As for {@link add}.
   */
  async identify(invitation: string | Uint8Array): Promise<VaultContact> {
    return describeContact(await this.#session.openKeyring(), this.#read(invitation));
  }

  /**
   * Adds a contact, or takes a new invitation of a contact. Either confirms them.
   * @param name It replaces the name of a known contact.
   * @param invitation A message with their link, also broken into lines or quoted; or their contact file, as text or bytes. It must not come
   * from the vault, nor be a web page on which others can write.
   * @throws {FieldError} The text has no invitation, a damaged one, several, or only the user's own. Or the bytes are neither UTF-8,
   * nor UTF-16 with a byte-order mark.
   */
  async add(name: string, invitation: string | Uint8Array): Promise<VaultContact> {
    const { calls } = this.#session;
    checkName(name);
    const found = this.#read(invitation);
    await this.#session.change(async (draft) => {
      const known = findContact(draft.keyring, found);
      const contact = invitedContact(name, found, known, !known || !(await unconfirmedIn(draft)).has(known));
      await keepConfirmed(draft, withKeys(contact, await keysOf(calls, contact)));
    });
    return contactOf({ name, ...found });
  }

  /**
   * Sends the user's invitation to a contact through the vault, so that the contact needs no link in return.
   * @param withNumber Draws a number even if the contact has introduced themselves, because they may have removed the user since.
   * @returns 8 digits. The user tells them to the contact by another way than the vault; see {@link invitationOf}. Undefined if the contact
   * has introduced themselves, and so needs none.
   */
  async introduce(contact: VaultContact, { withNumber = false } = {}): Promise<string | undefined> {
    const { calls, account } = this.#session;
    const keyring = await this.#session.openKeyring();
    const known = knownContact(keyring, contact);
    const hasIntroduced = (await openIntroductions(this.#session, keyring)).some((one) => isFrom(known, one));
    const number = withNumber || !hasIntroduced ? drawNumber() : undefined;
    const signing = publicOf(keyring.signing);
    const jws = await introductions.sign({ v: 1, ...account, signing, to: userOf(known), number }, keyring.signing);
    const ask = await sealPadded("ask", bytesOf(jws), await readingKeyOf(this.#session, known, await keysOf(calls, known)));
    await calls.unary(Vault.method.ask, { ...userOf(known), ask });
    if (number) {
      // After a crash here, no device shows the number, and the user adds the link again.
      const copy = await withOwn(keyring, (own) => ownNumbers.seal({ v: 1, to: userOf(known), number }, own));
      await calls.unary(Vault.method.ask, { ...userOf(account), ask: copy });
    }
    return number;
  }

  /** Ends `waiting` in the contact's {@link standings}, on all devices. That is for a contact whose program answers no introduction. */
  async forgetNumber({ issuer, subject }: VaultContact): Promise<void> {
    await this.#session.refresh();
    const copies = await openOwnNumbers(this.#session, await this.#session.openKeyring());
    await this.#dismiss(copies.filter(({ to }) => isSameUser(to, { iss: issuer, sub: subject })));
  }

  /** Asks the vault for each contact's keys, and for what they have sent. */
  async standings(): Promise<ContactStanding[]> {
    const session = this.#session;
    await session.refresh();
    const keyring = await session.openKeyring();
    const [signsOf, copies] = [await this.#signs(keyring, keyring.contacts), await openOwnNumbers(session, keyring)];
    return mapInBatches(keyring.contacts, async (known) => {
      const { arrivals, grants } = signsOf(known);
      const copy = copies.findLast(({ to }) => isSameUser(to, known));
      return {
        contact: contactOf(known),
        account: await keysOf(session.calls, known).then(() => "same" as const, accountAfter),
        isKnown: arrivals.length + grants.length > 0,
        waiting: copy && !hasAnswered(copy.since, arrivals, grants) ? { number: copy.number, since: copy.since } : undefined,
      };
    });
  }

  /** What contacts had shared before their accounts were deleted. Nobody can read it, but the vault gives its receipts for 90 days. */
  async sharedBeforeDeletion(): Promise<SharedItem[]> {
    return openGrantsOfDeleted(this.#session, await this.#session.openKeyring());
  }

  /** The ids of the introductions that wait for their number, as of the last `refresh`. Anybody can send one. */
  async introductions(): Promise<string[]> {
    const keyring = await this.#session.openKeyring();
    const unconfirmed = await findUnconfirmed(keyring, this.#session.state.confirmations);
    const confirmed = keyring.contacts.filter((known) => !unconfirmed.has(known));
    const all = await openIntroductions(this.#session, keyring);
    return all.filter((one) => one.number && !confirmed.some((known) => isFrom(known, one))).map(({ id }) => id);
  }

  /**
   * Asks the vault for the introduction with this number, and gives its sender's invitation for {@link add}. It stores nothing.
   * @param number As the user has typed it. It must come from the other person.
   * @throws {FieldError} It has no 8 digits, or no introduction has it.
   * @throws {VaultError} `unconfirmed`: two senders have the number, or too many introductions have come. Take the person's link.
   */
  async invitationOf(number: string): Promise<string> {
    const digits = readNumber(number);
    await this.#session.refresh();
    const all = (await openIntroductions(this.#session, await this.#session.openKeyring())).filter((one) => one.number);
    const [link, ...others] = new Set(all.filter((one) => one.number === digits).map(({ from }) => linkOf(from)));
    if (others.length > 0 || all.length > MOST_INTRODUCTIONS) {
      const why = others.length > 0 ? "two senders have this number" : `more than ${MOST_INTRODUCTIONS} introductions have come`;
      throw new VaultError("unconfirmed", `${why}; ask the person for their invitation`);
    }
    if (!link) {
      throw new FieldError("number", "that of an introduction; none has this one");
    }
    return link;
  }

  /** Gives a contact another name. That does not confirm them. */
  async rename(contact: VaultContact, name: string): Promise<VaultContact> {
    checkName(name);
    await this.#session.change(async (draft) => {
      const known = knownContact(draft.keyring, contact);
      const renamed = { ...known, name };
      if ((await unconfirmedIn(draft)).has(known)) {
        keep(draft, renamed);
      } else {
        await keepConfirmed(draft, renamed);
      }
    });
    return { ...contact, name };
  }

  /** Removes a contact, and ends what they may read. The user no longer sees what they share and ask. */
  async remove(contact: VaultContact): Promise<void> {
    await withTries(this.#session, ["remove", contact.issuer, contact.subject], (tries: Contact[]) =>
      this.#session.change((draft) => {
        draft.isNeedless = tries.some((removed) => !findContact(draft.keyring, removed));
        if (!draft.isNeedless) {
          const known = knownContact(draft.keyring, contact);
          tries.push(known);
          draft.keyring = { ...draft.keyring, contacts: draft.keyring.contacts.filter((one) => one !== known) };
          draft.withdraw(inForce(draft.state).filter(({ grant }) => isSameUser(grant.reader, known)));
        }
      }),
    );
    // If this fails, the contact's introduction waits for its number again, like a stranger's.
    await this.#dismissIntroductions(contact).catch((thrown: unknown) => {
      if (!(thrown instanceof VaultError)) {
        throw thrown;
      }
    });
  }

  /**
   * Whether an introduction, an ask or a grant shows that a contact has the user's present invitation. Without it, they see nothing that
   * the user shares or asks. If this is false, remind the user to send it.
   */
  async isKnownTo(contact: VaultContact): Promise<boolean> {
    const keyring = await this.#session.openKeyring();
    const known = knownContact(keyring, contact);
    const { arrivals, grants } = (await this.#signs(keyring, [known]))(known);
    return arrivals.length + grants.length > 0;
  }

  /** Gives for each of these contacts their grants, and the times at which their introductions and asks arrived. */
  async #signs(keyring: Keyring, contacts: Contact[]): Promise<(known: Contact) => { arrivals: number[]; grants: SharedItem[] }> {
    const session = this.#session;
    // Their device encrypts for the newest reading key only after it has checked that key against the invitation.
    const narrowed = { ...withoutFormerKeys(keyring), contacts };
    const times = new Map(session.told.asks.map(({ askId, timeMs }) => [toBase64Url(askId), Number(timeMs)]));
    const [introduced, asks] = await Promise.all([openIntroductions(session, keyring), openAsks(session, narrowed)]);
    const { items } = await openGrants(session, narrowed);
    return (known) => {
      const isThem = ({ issuer, subject }: VaultContact): boolean => isSameUser(known, { iss: issuer, sub: subject });
      const sent = [...introduced.filter((one) => isFrom(known, one)), ...asks.filter(({ from }) => isThem(from))];
      return { arrivals: sent.map(({ id }) => times.get(id) ?? 0), grants: items.filter(({ owner }) => isThem(owner)) };
    };
  }

  async #dismissIntroductions({ issuer, subject }: VaultContact): Promise<void> {
    const all = await openIntroductions(this.#session, await this.#session.openKeyring());
    await this.#dismiss(all.filter(({ from }) => isSameUser(from, { iss: issuer, sub: subject })));
  }

  async #dismiss(opened: readonly { id: string }[]): Promise<void> {
    const { calls, account } = this.#session;
    if (opened.length > 0) {
      const asks = opened.slice(0, MOST_DISMISSED).map(({ id }) => ({ id }));
      const { signing } = await this.#session.openKeyring();
      await calls.unary(Vault.method.dismiss, { dismissal: await dismissals.sign({ v: 1, ...account, asks }, signing) });
      await this.#session.refresh();
    }
  }

  #read(invitation: string | Uint8Array): Invitation {
    const { account } = this.#session;
    if (typeof invitation !== "string" && !ArrayBuffer.isView(invitation)) {
      throw new FieldError("invitation", "a text, or the bytes of a file as a Uint8Array");
    }
    const found = findInvitation(typeof invitation === "string" ? invitation : decodeFile(invitation), account);
    if (isSameAccount(found, account)) {
      throw new FieldError("invitation", "somebody else's; this one is your own");
    }
    if (found.vault !== account.vault) {
      throw new VaultError("refused", `this invitation is for another vault, ${found.vault}`, { cause: "otherVault" });
    }
    return found;
  }
}

/**
 * A contact's keys from the vault, checked against their invitation.
 * @throws {VaultError}
 */
export async function keysOf(calls: Calls, contact: Contact): Promise<ContactKeys> {
  try {
    const { keys, hybridKey } = await calls.unary(Vault.method.getKeys, userOf(contact));
    return { ...(await checkKeys(keys, contact)), hybridSlot: hybridKey };
  } catch (thrown) {
    if (isFailure(thrown, "notFound")) {
      throw new VaultError("notFound", "the vault has no such account: the contact has deleted it, or the invitation was changed", {
        cause: "contactGone",
      });
    }
    if (thrown instanceof FieldError) {
      const advice = "they may have replaced their keys, so ask them for a new invitation";
      throw new VaultError("untrustworthy", `the vault shows other keys than the contact's invitation (${thrown.message}); ${advice}`, {
        cause: "contactKeysDiffer",
      });
    }
    throw thrown;
  }
}

function accountAfter(thrown: unknown): ContactStanding["account"] {
  if (thrown instanceof VaultError && (thrown.cause === "contactGone" || thrown.cause === "contactKeysDiffer")) {
    return thrown.cause === "contactGone" ? "gone" : "newKeys";
  }
  throw thrown;
}

function isFrom(contact: Contact, { from }: OpenedIntroduction): boolean {
  return isSameUser(contact, from) && contact.signing === from.signing;
}

function checkName(name: string): void {
  if (read(CardText, name, "name").trim() === "") {
    throw new FieldError("name", "more than blanks");
  }
}
