import { Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import type { ChangeDraft } from "../account/change-draft.js";
import type { DeviceState } from "../account/device-state.js";
import type { Session } from "../account/session.js";
import { withTries } from "../account/tries.js";
import { fromVault, isFailure, VaultError } from "../errors.js";
import { drawCode, writeAnswer } from "../formats/answer.js";
import { isSameUser, moment } from "../formats/forms.js";
import type { Invitation } from "../formats/invitation.js";
import { accountKeys, type Contact, type Keyring } from "../formats/keyring.js";
import { publicOf } from "../formats/keys.js";
import { checkAsker, checkUsable, findRequest, requestRefused } from "../formats/request-link.js";
import type { Request, SignedRequest } from "../formats/request.js";
import { askSite } from "./asker-site.js";
import { findUnconfirmed, keepConfirmed, standingOf, withKeys } from "./contact-rules.js";
import { keysOf } from "./contacts.js";
import { answersAmong, openGiven } from "./given.js";
import { findVersionToShare, type VersionToShare, give } from "./giving.js";
import { readingKeyOf } from "./reading-key.js";
import type { ChosenItem, GivenAnswer, OpenedRequest, RequestWarning } from "./results.js";
import { consentOf } from "./words.js";

/** The person's side of a business's request (consent.md). A refusal is a `VaultError` with the failure `requestRefused`, and a cause. */
export class Requests {
  readonly #session: Session;

  /** @internal */
  constructor(session: Session) {
    this.#session = session;
  }

  /**
   * Checks a request against the website that it names. It changes nothing.
   * @param link The page's address, or a whole message with the link in it.
   */
  async open(link: string): Promise<OpenedRequest> {
    const session = this.#session;
    const signed = findRequest(link);
    // This brings the vault's time, and the answers of other devices.
    await session.refresh();
    const asker = await confirmAsker(session, signed);
    const { warnings, earlierAnswers } = await judge(signed, asker, session.state, await session.openKeyring());
    const { domain, reference, items, terms, read_for, expires } = signed.request;
    return {
      domain,
      reference,
      questions: items.map(({ kind, optional = false }) => ({ kind, isOptional: optional })),
      terms: consentOf(terms),
      readForMs: read_for,
      expires: moment(expires),
      warnings,
      earlierAnswers,
      signedRequest: signed.jws,
    };
  }

  /**
   * Checks the request once more, and grants all items with one Change. After a crash or a lost reply, the vault has either nothing, or the
   * grants with their code. A repeated call returns that answer, and so does {@link findAnswers}.
   * @param items One for each question; undefined or null leaves an optional one out. Store a missing fact or file first.
   * @param confirmed The request's warnings that the user has confirmed. It must have all of them.
   */
  async answer(
    opened: OpenedRequest,
    items: readonly (ChosenItem | undefined | null)[],
    confirmed: readonly RequestWarning[] = [],
  ): Promise<GivenAnswer> {
    const session = this.#session;
    const signed = findRequest(opened.signedRequest);
    const chosen = requireWhole(signed.request, items);
    const open = opened.warnings.filter((warning) => !confirmed.includes(warning));
    if (open.length > 0) {
      throw new VaultError("unconfirmed", `nothing is shared: the user has not confirmed the warning ${open.join(", ")}`);
    }
    const call = ["answer", signed.id, opened.earlierAnswers.length, chosen.map(([index, { id, version }]) => [index, id, version])];
    const answer = await withTries(session, call, async (codes: string[]) => {
      const findOwn = async (): Promise<GivenAnswer | undefined> =>
        (await answersTo(signed, session.state, await session.openKeyring())).find(({ code }) => codes.includes(code));
      if (!(await findOwn())) {
        const code = drawCode();
        codes.push(code);
        await this.#send(opened, signed, chosen, code);
      }
      return findOwn();
    });
    if (!answer) {
      throw new VaultError("untrustworthy", "the items are shared, but the vault has lost your copy of the answer", {
        mayHaveChanged: true,
      });
    }
    return answer;
  }

  /** The user's answers to all requests, from all devices, newest first. */
  async answers(): Promise<GivenAnswer[]> {
    const answering = this.#session.state.given.filter(({ answer }) => answer !== undefined);
    return answersAmong(await openGiven(answering, await this.#session.openKeyring()));
  }

  /** The {@link answers} to the request in a link. It asks no server, so the user gets the code again after the link has expired. */
  async findAnswers(link: string): Promise<GivenAnswer[]> {
    return answersTo(findRequest(link), this.#session.state, await this.#session.openKeyring());
  }

  async #send(opened: OpenedRequest, signed: SignedRequest, chosen: readonly [number, ChosenItem][], code: string): Promise<void> {
    const session = this.#session;
    const asker = await confirmAsker(session, signed);
    const gifts = new Map<number, VersionToShare>();
    try {
      for (const [index, item] of chosen) {
        gifts.set(index, await findVersionToShare(session, item));
      }
      await session.change(async (draft) => this.#draw(draft, signed, await requireAsSeen(draft, opened, signed, asker), gifts, code));
    } finally {
      gifts.forEach(({ key }) => key.dispose());
    }
  }

  async #draw(
    draft: ChangeDraft,
    request: SignedRequest,
    contact: Contact,
    gifts: ReadonlyMap<number, VersionToShare>,
    code: string,
  ): Promise<void> {
    const { calls } = this.#session;
    const keys = await keysOf(calls, contact);
    const reading = await readingKeyOf(this.#session, contact, keys);
    await keepConfirmed(draft, withKeys(contact, keys));
    const holder = this.#session.isOfService ? "platform" : (calls.options.holder ?? "user");
    const shared = { request, items: [...gifts.keys()], signing: publicOf(draft.signing), code, holder };
    for (const [item, gift] of gifts) {
      await give(draft, gift, keys, reading, writeAnswer({ ...shared, item }, draft.now), draft.now + request.request.read_for);
    }
  }
}

/** The contact file of the request's domain, if that domain's key signed the request. */
async function confirmAsker({ calls, account }: Session, signed: SignedRequest): Promise<Invitation> {
  const { asker, domain } = signed.request;
  checkUsable(signed.request, account.vault, calls.now, calls.options.allowLocalRequests === true);
  if (isSameUser(asker, account)) {
    throw requestRefused("other", "this request is your own; only another account can answer it");
  }
  const { keys: jws } = await calls.unary(Vault.method.getKeys, asker).catch((thrown: unknown) => {
    throw isFailure(thrown, "notFound")
      ? requestRefused("domainMismatch", "the vault does not have the account that the request names")
      : thrown;
  });
  const keys = await fromVault(() => accountKeys.verify(jws, accountKeys.readUnverified(jws).signing));
  return checkAsker(signed, await askSite(domain, calls.options), keys);
}

/** What an account knows of a request and of its asker. */
async function judge(
  signed: SignedRequest,
  asker: Invitation,
  state: DeviceState,
  keyring: Keyring,
): Promise<Pick<OpenedRequest, "warnings" | "earlierAnswers"> & { contact: Contact }> {
  const { contact, warnings } = standingOf(signed.request.domain, asker, keyring, await findUnconfirmed(keyring, state.confirmations));
  const earlierAnswers = await answersTo(signed, state, keyring);
  return { contact, earlierAnswers, warnings: earlierAnswers.length > 0 ? ["answeredBefore", ...warnings] : warnings };
}

/** While the user read the request, it may have expired, or another device may have acted. Gives the asker as a contact. */
async function requireAsSeen(draft: ChangeDraft, seen: OpenedRequest, signed: SignedRequest, asker: Invitation): Promise<Contact> {
  checkUsable(signed.request, draft.account.vault, draft.now, true);
  const { contact, warnings, earlierAnswers } = await judge(signed, asker, draft.state, draft.keyring);
  if (earlierAnswers.length > seen.earlierAnswers.length) {
    throw new VaultError("outdated", "nothing more is shared: the request was answered after you opened it");
  }
  if (!warnings.every((warning) => seen.warnings.includes(warning))) {
    throw new VaultError("outdated", `nothing is shared: your contact ${signed.request.domain} changed while you read this`);
  }
  return contact;
}

async function answersTo({ id, request }: SignedRequest, { given }: DeviceState, keyring: Keyring): Promise<GivenAnswer[]> {
  const toAsker = given.filter(({ grant }) => isSameUser(grant.reader, request.asker));
  return answersAmong((await openGiven(toAsker, keyring)).filter(({ answer }) => answer?.request.id === id));
}

/** The chosen items by the indexes of their questions. */
function requireWhole({ items: questions }: Request, items: readonly (ChosenItem | undefined | null)[]): [number, ChosenItem][] {
  if (items.length !== questions.length) {
    throw new RangeError(`items should have one entry for each of the ${questions.length} questions`);
  }
  const missing = questions.findIndex(({ optional }, index) => !optional && !items[index]);
  if (missing >= 0) {
    throw new RangeError(`items[${missing}] should be given: its question is not optional`);
  }
  const chosen = items.flatMap<[number, ChosenItem]>((item, index) => (item ? [[index, item]] : []));
  if (chosen.length === 0) {
    throw new RangeError("items should have at least one item");
  }
  return chosen;
}
