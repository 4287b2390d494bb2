import { toBase64Url } from "../../base/base64.js";
import { bytesOf } from "../../base/bytes.js";
import { Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import type { Session } from "../account/session.js";
import { VaultError } from "../errors.js";
import { asks, dismissals, MOST_DISMISSED } from "../formats/ask.js";
import { userOf } from "../formats/forms.js";
import { sealPadded } from "../formats/jose.js";
import { keep, knownContact, withKeys } from "./contact-rules.js";
import { keysOf } from "./contacts.js";
import { readingKeyOf } from "./reading-key.js";
import { openAsks } from "./received.js";
import type { VaultContact } from "../results.js";
import type { ChosenItem, VaultAsk, VaultConsent, VaultShare } from "./results.js";
import { Shares } from "./shares.js";
import { termsOf } from "./words.js";

/** Asks between contacts. */
export class Asks {
  readonly #session: Session;
  /** The ids of the asks that this client has answered or declined. */
  readonly #settled = new Set<string>();

  /** @internal */
  constructor(session: Session) {
    this.#session = session;
  }

  /** The open asks of contacts in the order of their arrival, as of the last `refresh`. */
  async list(): Promise<VaultAsk[]> {
    return (await openAsks(this.#session, await this.#session.openKeyring())).filter(({ id }) => !this.#settled.has(id));
  }

  /**
   * Asks a contact for an item, and proposes the words of the consent.
   * @param kind Such as `passport`.
   */
  async ask(owner: VaultContact, kind: string, consent: VaultConsent): Promise<void> {
    const { calls, account } = this.#session;
    const keyring = await this.#session.openKeyring();
    const contact = knownContact(keyring, owner);
    const time = calls.now;
    const users = { vault: account.vault, asker: userOf(account), owner: userOf(contact) };
    const jws = await asks.sign({ v: 1, ...users, kind, consent: { ...termsOf(consent), time }, time }, keyring.signing);
    const keys = await keysOf(calls, contact);
    const reading = await readingKeyOf(this.#session, contact, keys);
    if (keys.counter > contact.counter && !this.#session.isReadOnly) {
      await this.#session.change((draft) => {
        const known = knownContact(draft.keyring, owner);
        keep(draft, known.signing === contact.signing ? withKeys(known, keys) : known);
      });
    }
    await calls.unary(Vault.method.ask, { ...userOf(contact), ask: await sealPadded("ask", bytesOf(jws), reading) });
  }

  /** Shares an item under the words that the contact proposed, and removes the ask for all devices. */
  async answer(ask: VaultAsk, item: ChosenItem, until: Date): Promise<VaultShare> {
    const share = await new Shares(this.#session).share(item, ask.from, ask.consent, until);
    this.#settled.add(ask.id);
    await this.#dismiss(ask).catch((thrown: unknown) => {
      // That must not look as if the grant had failed. Other devices show the ask until this client's next dismissal.
      if (!(thrown instanceof VaultError)) {
        throw thrown;
      }
    });
    return share;
  }

  /** Removes an ask for all devices, without sharing anything. The contact is not told. */
  async decline(ask: VaultAsk): Promise<void> {
    await this.#dismiss(ask);
    this.#settled.add(ask.id);
  }

  /** Also removes the settled asks that the vault still had in its last answer. */
  async #dismiss(ask: VaultAsk): Promise<void> {
    const { calls, account, told } = this.#session;
    const left = told.asks.map(({ askId }) => toBase64Url(askId)).filter((id) => id !== ask.id && this.#settled.has(id));
    const ids = [ask.id, ...left].slice(0, MOST_DISMISSED);
    const { signing } = await this.#session.openKeyring();
    await calls.unary(Vault.method.dismiss, {
      dismissal: await dismissals.sign({ v: 1, ...account, asks: ids.map((id) => ({ id })) }, signing),
    });
  }
}
