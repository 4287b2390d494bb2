import { FieldError } from "../../base/json.js";
import type { ReadStart } from "../../generated/custodian/vault/v1/vault_pb.js";
import type { ChangeDraft } from "../account/change-draft.js";
import { inForce, nameOf } from "../account/device-state.js";
import type { Session } from "../account/session.js";
import { withTries } from "../account/tries.js";
import { contradiction, VaultError } from "../errors.js";
import { download, type ExpectedDownload } from "../flows/download.js";
import { ItemKey, type Card, manifests } from "../formats/item.js";
import { writeConsent } from "../formats/consent.js";
import { ciphertextSize } from "../formats/content.js";
import { drawId, type Hash, hashOf, isSameAccount } from "../formats/forms.js";
import { type Grant, readings } from "../formats/grant.js";
import { type Contact, type Keyring, readingKeysOf } from "../formats/keyring.js";
import type { DownloadOptions } from "../options.js";
import type { VaultContact, VaultItem } from "../results.js";
import { keep, knownContact, unconfirmedIn, withKeys } from "./contact-rules.js";
import { keysOf } from "./contacts.js";
import { openGiven } from "./given.js";
import { findVersionToShare, give } from "./giving.js";
import { readingKeyOf } from "./reading-key.js";
import { openGrants, verifyGrant } from "./received.js";
import type { ChosenItem, GrantId, ReceivedShares, SharedItem, VaultConsent, VaultShare } from "./results.js";
import { termsOf } from "./words.js";

const decoder = new TextDecoder();

export interface SharedReadOptions extends DownloadOptions {
  /**
   * Gets the card, and the size in bytes, before the content comes. The contact chose that size. To leave the content alone, abort the
   * `signal` in here. The vault has logged the reading by then.
   */
  readonly onCard?: (card: VaultItem["card"], size: number) => void;
}

/** What the user shares with contacts, and they with the user. */
export class Shares {
  readonly #session: Session;

  /** @internal */
  constructor(session: Session) {
    this.#session = session;
  }

  /** Everything that the user has shared, in force or not, newest first. */
  async list(): Promise<VaultShare[]> {
    const { state, told, calls } = this.#session;
    return (await openGiven(state.given, await this.#session.openKeyring())).map(({ share }) =>
      told.state.paused && !share.withdrawn && share.until.getTime() > calls.now ? { ...share, isPaused: true } : share,
    );
  }

  /**
   * Lets a contact read one version of an item. Each call makes a grant, unless it repeats a failed call whose grant is in force.
   * @param until Count it from the vault's `now`: the device's clock may be wrong.
   */
  async share(item: ChosenItem, reader: VaultContact, consent: VaultConsent, until: Date): Promise<VaultShare> {
    const session = this.#session;
    const terms = termsOf(consent);
    if (!(until.getTime() > session.calls.now)) {
      throw new RangeError("until should be in the future");
    }
    const seen = knownContact(await session.openKeyring(), reader);
    const gift = await findVersionToShare(session, item);
    let hash: Hash | undefined;
    const call = ["share", gift.manifest, reader.issuer, reader.subject, terms, until];
    await withTries(session, call, (tries: Hash[]) =>
      session.change(async (draft) => {
        hash = inForce(draft.state).find(({ item }) => tries.includes(item.grant))?.item.grant;
        if (hash) {
          draft.isNeedless = true;
          return;
        }
        const contact = await requireReader(draft, reader, seen);
        const keys = await keysOf(session.calls, contact);
        const reading = await readingKeyOf(session, contact, keys);
        keep(draft, withKeys(contact, keys));
        hash = await give(draft, gift, keys, reading, { consent: writeConsent(terms, draft.now) }, until.getTime());
        tries.push(hash);
      }),
    ).finally(() => gift.key.dispose());
    const given = session.state.given.filter(({ item }) => item.grant === hash);
    const [opened] = await openGiven(given, await session.openKeyring());
    if (!opened) {
      throw contradiction("it took a grant, and does not show it");
    }
    return opened.share;
  }

  /**
   * Ends the readers' access to the versions that these grants are for, all or none. It also withdraws a reader's other grants of the same
   * version, even one that another device has just given. A reader keeps any copy that was read before.
   */
  async withdraw(...grants: GrantId[]): Promise<void> {
    const named = new Set((await this.#find(grants)).map(accessOf));
    return this.#withdraw((grant) => grants.includes(grant.id) || (named.has(accessOf(grant)) && grant.until > this.#session.calls.now));
  }

  /** The same as {@link withdraw}. */
  async endAccess(...grants: GrantId[]): Promise<void> {
    return this.withdraw(...grants);
  }

  /** Ends just these grants. If a reader has another grant of the same version, they can still read it. */
  async withdrawOnly(...grants: GrantId[]): Promise<void> {
    await this.#find(grants);
    return this.#withdraw(({ id }) => grants.includes(id));
  }

  /**
   * Makes all paused shares readable again. Call it only after the user has reviewed {@link list}, and has withdrawn the shares that they
   * no longer want. It does nothing unless this client has seen that sharing is paused.
   */
  async confirm(): Promise<void> {
    if (this.#session.told.state.paused) {
      await this.#session.change((draft) => void (draft.confirmsGrants = true));
    }
  }

  /** Reads the newest state first, because another device may have just given or withdrawn a grant. */
  async #find(ids: readonly GrantId[]): Promise<Grant[]> {
    await this.#session.refresh();
    const found = this.#session.state.given.map(({ grant }) => grant).filter(({ id }) => ids.includes(id));
    if (found.length < new Set(ids).size) {
      throw new VaultError("notFound", "the account has no such grant");
    }
    return found;
  }

  async #withdraw(isMeant: (grant: Grant) => boolean): Promise<void> {
    await this.#session.change((draft) => {
      const ending = inForce(draft.state).filter(({ grant }) => isMeant(grant));
      draft.isNeedless = ending.length === 0;
      draft.withdraw(ending);
    });
  }

  /** Asks the vault what contacts share with the user, in force or not. Newest first. */
  async sharedWithMe(): Promise<SharedItem[]> {
    return (await this.received()).items;
  }

  /** The same, and whose shares the user's keys do not open. */
  async received(): Promise<ReceivedShares> {
    await this.#session.refresh();
    return openGrants(this.#session, await this.#session.openKeyring());
  }

  /** Reads what a contact shares. The vault logs that for both sides. The contact chose the card, so display only pictures and plain text. */
  async getShared(
    { signedGrant, isWithdrawn }: SharedItem,
    options: SharedReadOptions = {},
  ): Promise<{ card: VaultItem["card"]; data: Blob }> {
    const { calls, account } = this.#session;
    const keyring = await this.#session.openKeyring();
    const grant = isWithdrawn ? undefined : await verifyGrant(signedGrant, false, account, keyring);
    if (!grant) {
      throw new VaultError("grantEnded", "the grant was withdrawn, or its owner is no contact with this key any more");
    }
    const hash = hashOf(signedGrant);
    const read = await readings.sign({ v: 1, vault: account.vault, grant: hash, read: drawId(), time: calls.now }, keyring.signing);
    let card = { name: "", type: "" };
    const accept = async (start: ReadStart): Promise<ExpectedDownload> => {
      const { about, ...expected } = await openGranted(start, grant, hash, keyring);
      card = { name: about.name, type: about.type, ...(about.file ? { file: about.file } : {}) };
      try {
        options.onCard?.(card, about.size);
        options.signal?.throwIfAborted();
        return expected;
      } catch (thrown) {
        expected.key.dispose();
        throw thrown;
      }
    };
    const data = await download(calls, { attribute: grant.attribute, version: grant.version, read }, accept, options);
    return { card, data };
  }
}

/** Two grants with the same text let the same reader read the same version. */
function accessOf(grant: Grant): string {
  return JSON.stringify([nameOf(grant), grant.reader.iss, grant.reader.sub]);
}

/** While the user read the consent, another device may have removed the contact, taken a new invitation, or replaced the account's keys. */
async function requireReader(draft: ChangeDraft, reader: VaultContact, seen: Contact): Promise<Contact> {
  const contact = knownContact(draft.keyring, reader);
  if (contact.signing !== seen.signing) {
    throw new VaultError("outdated", "nothing is shared: another device has just taken new keys of this contact");
  }
  if ((await unconfirmedIn(draft)).has(contact)) {
    throw new VaultError(
      "unconfirmed",
      "nothing is shared: the contact is not confirmed since your keys were replaced; add their invitation again",
    );
  }
  return contact;
}

/** @throws {FieldError} */
async function openGranted(start: ReadStart, grant: Grant, hash: Hash, keyring: Keyring): Promise<ExpectedDownload & { about: Card }> {
  const manifest = manifests.readUnverified(start.manifest);
  const isOfGrant = isSameAccount(manifest, { vault: grant.vault, ...grant.owner }) && manifest.attribute === grant.attribute;
  if (hashOf(start.manifest) !== grant.manifest || !isOfGrant || manifest.version !== grant.version) {
    throw new FieldError("manifest", "the one that the grant names");
  }
  if (hashOf(start.card) !== manifest.card) {
    throw new FieldError("card", "the one that the manifest names");
  }
  const key = await ItemKey.unwrap(decoder.decode(start.key), readingKeysOf(keyring, grant.vault), manifest, hash);
  try {
    const about = await key.openCard(decoder.decode(start.card));
    return { key, about, content: manifest.content, size: ciphertextSize(about.size) };
  } catch (thrown) {
    key.dispose();
    throw thrown;
  }
}
