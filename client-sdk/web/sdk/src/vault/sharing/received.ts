/** Opens the grants and asks that others sent. Anybody can send one, so whatever a contact did not sign for this account is left out. */
import { toBase64Url } from "../../base/base64.js";
import { mapInBatches } from "../../base/batches.js";
import {
  GrantEventKind,
  type OpenResponse,
  type ReceivedAsk,
  type ReceivedGrant,
  type ReceivedResponse,
  Vault,
} from "../../generated/custodian/vault/v1/vault_pb.js";
import type { Session } from "../account/session.js";
import { openAsReader } from "../formats/answer.js";
import { asks } from "../formats/ask.js";
import { readConsent } from "../formats/consent.js";
import { type Account, type Hash, hashOf, isSameAccount, moment, type User } from "../formats/forms.js";
import { type Grant, grants } from "../formats/grant.js";
import { isHybrid } from "../formats/hybrid-key.js";
import { type Introduction, introductions, ownNumbers } from "../formats/introduction.js";
import type { Invitation } from "../formats/invitation.js";
import { openPadded, orNothing } from "../formats/jose.js";
import { type Contact, type Keyring, readingKeysOf, withoutFormerKeys, withOwn } from "../formats/keyring.js";
import { thumbprintOf } from "../formats/keys.js";
import { contactOf, describeContact, findContact, presentKey } from "./contact-rules.js";
import type { ReceivedShares, SharedItem, VaultAsk } from "./results.js";
import { consentOf } from "./words.js";

/** A page has about 4 MiB of grants. The first one also has the asks, and the Changes that the device lacks. */
const LONGEST_PAGE = 256 * 1024 * 1024;
const ASK_ID_LENGTH = 16;

const decoder = new TextDecoder();

/**
 * Reads all grants for the account, page by page. Newest first.
 * @param consents Gets the bytes of each consent, by the signed grant.
 */
export async function openGrants(session: Session, keyring: Keyring, consents?: Map<string, Uint8Array>): Promise<ReceivedShares> {
  const { calls, state } = session;
  const seen = new Set<Hash>();
  const all: (SharedItem | Contact | undefined)[] = [];
  for (let total = Infinity; seen.size < total;) {
    const request = { since: BigInt(state.counter), grantsAfter: seen.size };
    const page = await calls.stream(Vault.method.open, () => request, readPage, { limit: LONGEST_PAGE });
    // If a grant arrived after the last page, the others moved back by one, and one of them comes twice.
    const fresh = page.grants.filter(({ grant }) => seen.size < seen.add(hashOf(grant)).size);
    total = fresh.length > 0 ? Math.min(total, page.total) : 0;
    all.push(...(await mapInBatches(fresh, (received) => orNothing(openGrant(received, session, keyring, consents)))));
  }
  const items = all.filter((one) => one !== undefined && "consent" in one);
  return { items, unreadableFrom: [...new Set(all.filter((one) => one !== undefined && "sub" in one))].map(contactOf) };
}

/** The grants of contacts whose accounts were deleted. `Open` leaves them out, so this reads the account's events. Newest first. */
export async function openGrantsOfDeleted(session: Session, keyring: Keyring): Promise<SharedItem[]> {
  const found = new Map<string, ReceivedGrant>();
  for (let page: EventPage = { cursor: new Uint8Array(), hasMore: true, ofDeleted: [] }; page.hasMore;) {
    const { cursor } = page;
    page = await session.calls.stream(Vault.method.received, () => ({ cursor }), readEvents, { limit: LONGEST_PAGE });
    page.ofDeleted.forEach((received) => found.set(received.grant, received));
    page.hasMore &&= toBase64Url(page.cursor) !== toBase64Url(cursor);
  }
  const opened = await mapInBatches([...found.values()], (received) => orNothing(openGrant(received, session, keyring)));
  return opened.filter((one) => one !== undefined && "consent" in one).sort((one, other) => Number(other.from) - Number(one.from));
}

/** The asks of the vault's last answer, in the order of their arrival. */
export async function openAsks({ told, account }: Session, keyring: Keyring): Promise<VaultAsk[]> {
  const opened = await mapInBatches(told.asks, (received) => orNothing(openAsk(received, account, keyring)));
  return opened.filter((ask) => ask !== undefined);
}

/** Its sender has the key that `from` names. Only the number can tell who that is. */
export interface OpenedIntroduction extends Pick<Introduction, "number"> {
  readonly id: string;
  readonly from: Invitation;
}

/** The introductions among those asks, also of strangers. A thief may have a former reading key, so only the newest one counts. */
export async function openIntroductions({ told, account }: Session, keyring: Keyring): Promise<OpenedIntroduction[]> {
  const opened = await mapInBatches(told.asks, (received) => orNothing(openIntroduction(received, account, withoutFormerKeys(keyring))));
  return opened.filter((introduction) => introduction !== undefined);
}

/** The numbers that the user's devices have sent, oldest first. */
export async function openOwnNumbers(
  { told }: Session,
  keyring: Keyring,
): Promise<{ id: string; to: User; number: string; since: Date }[]> {
  const opened = await mapInBatches(told.asks, async ({ askId, ask, timeMs }) => {
    const copy = await orNothing(withOwn(keyring, (own) => ownNumbers.open(ask, own)));
    return copy && askId.length === ASK_ID_LENGTH ? [{ ...copy, id: toBase64Url(askId), since: moment(Number(timeMs)) }] : [];
  });
  return opened.flat();
}

/**
 * Undefined unless a contact gave this grant to the account. When contacts replace their keys, their grants end and stay as proof. So only
 * a withdrawn grant counts under a former key.
 * @throws {FieldError}
 */
export async function verifyGrant(jws: string, isWithdrawn: boolean, account: Account, keyring: Keyring): Promise<Grant | undefined> {
  const grant = grants.readUnverified(jws);
  const owner = findContact(keyring, grant.owner);
  if (!owner || !isSameAccount({ vault: grant.vault, ...grant.reader }, account)) {
    return undefined;
  }
  for (const key of isWithdrawn ? (owner.keys ?? []) : [presentKey(owner)]) {
    if (key && (await grants.isSignedBy(jws, key))) {
      return grant;
    }
  }
  return undefined;
}

async function readPage(messages: AsyncIterable<OpenResponse>): Promise<{ total: number; grants: ReceivedGrant[] }> {
  const page = { total: 0, grants: new Array<ReceivedGrant>() };
  for await (const { part } of messages) {
    if (part.case === "state") {
      page.total = Number(part.value.grants);
    } else if (part.case === "grant") {
      page.grants.push(part.value);
    }
  }
  return page;
}

interface EventPage {
  cursor: Uint8Array;
  hasMore: boolean;
  readonly ofDeleted: ReceivedGrant[];
}

async function readEvents(messages: AsyncIterable<ReceivedResponse>): Promise<EventPage> {
  const page: EventPage = { cursor: new Uint8Array(), hasMore: false, ofDeleted: [] };
  for await (const { part } of messages) {
    if (part.case === "start") {
      page.hasMore = part.value.more;
    } else if (part.case === "cursor") {
      page.cursor = part.value;
    } else if (part.case === "event" && part.value.kind === GrantEventKind.OWNER_DELETED && part.value.grant) {
      page.ofDeleted.push(part.value.grant);
    }
  }
  return page;
}

/** If a grant is in force and does not open, the result is its owner. */
async function openGrant(
  received: ReceivedGrant,
  { account, calls }: Session,
  keyring: Keyring,
  consents?: Map<string, Uint8Array>,
): Promise<SharedItem | Contact | undefined> {
  const isWithdrawn = received.withdrawal !== "" || received.deletedMs !== 0n;
  const grant = await verifyGrant(received.grant, isWithdrawn, account, keyring);
  if (!grant) {
    return undefined;
  }
  const opening = openAsReader(decoder.decode(received.consent), readingKeysOf(keyring, account.vault));
  const consent = await orNothing(opening.then(({ consent: bytes }) => ({ bytes, words: readConsent(bytes, grant) })));
  if (!consent) {
    return !isWithdrawn && grant.until > calls.now ? findContact(keyring, grant.owner) : undefined;
  }
  consents?.set(received.grant, consent.bytes);
  return {
    id: grant.id,
    owner: describeContact(keyring, grant.owner),
    attribute: grant.attribute,
    version: grant.version,
    from: moment(grant.from),
    until: moment(grant.until),
    isWithdrawn,
    consent: consentOf(consent.words),
    isHybrid: isHybrid(grant.reader.key),
    signedGrant: received.grant,
  };
}

async function openAsk({ askId, ask: jwe }: ReceivedAsk, account: Account, keyring: Keyring): Promise<VaultAsk | undefined> {
  const jws = decoder.decode(await openPadded("ask", jwe, readingKeysOf(keyring, account.vault)));
  const asker = findContact(keyring, asks.readUnverified(jws).asker);
  const key = asker && presentKey(asker);
  if (!key || askId.length !== ASK_ID_LENGTH) {
    return undefined;
  }
  const { vault, owner, kind, consent, time } = await asks.verify(jws, key);
  return isSameAccount({ vault, ...owner }, account)
    ? { id: toBase64Url(askId), from: contactOf(asker), kind, consent: consentOf(consent), time: moment(time) }
    : undefined;
}

async function openIntroduction(
  { askId, ask: jwe }: ReceivedAsk,
  account: Account,
  keyring: Keyring,
): Promise<OpenedIntroduction | undefined> {
  const jws = decoder.decode(await openPadded("ask", jwe, readingKeysOf(keyring, account.vault)));
  const { vault, iss, sub, signing, to, number } = await introductions.verify(jws, introductions.readUnverified(jws).signing);
  return isSameAccount({ vault, ...to }, account) && askId.length === ASK_ID_LENGTH
    ? { id: toBase64Url(askId), from: { vault, iss, sub, signing: thumbprintOf(signing) }, number }
    : undefined;
}
