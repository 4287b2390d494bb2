/** Makes the receipt of a grant, for its owner or its reader. Checks it as a third party would, before anybody relies on it. */
import type { MessageInitShape } from "@bufbuild/protobuf";
import { fromBase64Url, toBase64Url } from "../../base/base64.js";
import { FieldError, read } from "../../base/json.js";
import {
  type GetGrantRequestSchema,
  type GetGrantResponse,
  type ProvenEntry,
  type ReceivedGrant,
  Vault,
} from "../../generated/custodian/vault/v1/vault_pb.js";
import type { Session } from "../account/session.js";
import { fromVault, isFailure, VaultError } from "../errors.js";
import { type Agreement, openAsReader, readAnswer } from "../formats/answer.js";
import { readConsent } from "../formats/consent.js";
import { hashOf, Id, isSameUser } from "../formats/forms.js";
import { type Grant, grants, withdrawals } from "../formats/grant.js";
import { openPadded } from "../formats/jose.js";
import { accountKeys, type Keyring, readingKeysOf, withAnyOwn } from "../formats/keyring.js";
import { publicOf, type PublicPoint } from "../formats/keys.js";
import { findContact } from "../sharing/contact-rules.js";
import type { GrantId } from "../sharing/results.js";
import { openReceipt, type VaultReceipt } from "./receipt.js";
import type { EntryProof, Receipt } from "./rule.js";
import { possibleSigners } from "./signer.js";

type GrantName = MessageInitShape<typeof GetGrantRequestSchema>["name"];

/** In bytes. The longest consent fits. */
const LONGEST_ANSWER = 4 * 1024 * 1024;

const decoder = new TextDecoder();

/** For a grant that the user gave, or else the oldest one with this id that the user got. */
export async function receiptById(session: Session, id: GrantId): Promise<VaultReceipt> {
  const own = session.state.given.find(({ grant }) => grant.id === id);
  return own
    ? receiptOfSigned(session, own.signed)
    : make(session, { case: "id", value: fromBase64Url(read(Id, id, "grant")) }, (jws) => grants.readUnverified(jws).id === id);
}

export async function receiptOfSigned(session: Session, signed: string): Promise<VaultReceipt> {
  return make(session, { case: "hash", value: fromBase64Url(hashOf(signed)) }, (jws) => jws === signed);
}

async function make(session: Session, name: GrantName, isAskedFor: (jws: string) => boolean): Promise<VaultReceipt> {
  // Taken before the call: a withdrawal that comes later need not be in the answer.
  const { calls, state } = session;
  const response = await calls.unary(Vault.method.getGrant, { name, withLog: true }, { limit: LONGEST_ANSWER }).catch((thrown: unknown) => {
    throw isFailure(thrown, "grantEnded") ? new VaultError("notFound", "the vault has no such grant by you or for you") : thrown;
  });
  return fromVault(async () => {
    const { grant: held, granted } = response;
    if (!held || !granted || !isAskedFor(held.grant)) {
      throw new FieldError("grant", "the one that was asked for, with its entry of the log");
    }
    if (!held.withdrawal && state.given.some(({ signed, withdrawn }) => signed === held.grant && withdrawn !== undefined)) {
      throw new FieldError("withdrawal", "given, because the user has withdrawn this grant");
    }
    const receipt = await assemble(session, response, held, granted);
    return openReceipt(JSON.stringify(receipt), () => calls.options.logKeys?.of(session.account.vault) ?? []);
  });
}

async function assemble(session: Session, response: GetGrantResponse, held: ReceivedGrant, granted: ProvenEntry): Promise<Receipt> {
  const [grant, keyring] = [grants.readUnverified(held.grant), await session.openKeyring()];
  const isOwn = isSameUser(grant.owner, session.account);
  if (grant.vault !== session.account.vault || !(isOwn || isSameUser(grant.reader, session.account))) {
    throw new FieldError("grant", "by the user or for the user");
  }
  const { consent, answer } = await (isOwn
    ? openAsOwner(response, keyring)
    : openAsReader(decoder.decode(held.consent), readingKeysOf(keyring, grant.vault)));
  return {
    v: 1,
    grant: held.grant,
    consent: toBase64Url(consent),
    signing: publicOf(
      answer ? readAnswer(answer, readConsent(consent, grant), grant).signing : await findSigning(session, held, grant, keyring),
    ),
    answer: answer && toBase64Url(answer),
    withdrawal: held.withdrawal || undefined,
    granted: proofOf(granted),
    withdrawn: response.withdrawn && proofOf(response.withdrawn),
    checkpoint: response.checkpoint,
  };
}

async function openAsOwner({ ownConsent, ownAnswer }: GetGrantResponse, keyring: Keyring): Promise<Agreement> {
  const open = (name: string, jwe: string): Promise<Uint8Array> => withAnyOwn(keyring, (own) => openPadded(name, jwe, own));
  return {
    consent: await open("consent", decoder.decode(ownConsent)),
    answer: ownAnswer ? await open("own-answer", ownAnswer) : undefined,
  };
}

/** Finds the key that signed a grant without an answer. Any source will do, because the signature shows whether it is right. */
async function findSigning({ calls }: Session, held: ReceivedGrant, { owner }: Grant, keyring: Keyring): Promise<PublicPoint> {
  for (const key of [keyring.signing, ...(findContact(keyring, owner)?.keys ?? [])]) {
    if (await grants.isSignedBy(held.grant, key)) {
      return key;
    }
  }
  // The Change that replaces a key withdraws its grants, and the former key signs these withdrawals.
  for (const key of held.withdrawal ? possibleSigners(held.grant) : []) {
    if (await withdrawals.isSignedBy(held.withdrawal, key)) {
      return key;
    }
  }
  const { keys } = await calls.unary(Vault.method.getKeys, owner).catch((thrown: unknown) => {
    throw isFailure(thrown, "notFound")
      ? new VaultError("notFound", "the key that signed this grant is no longer known: its owner is no contact, and has no account")
      : thrown;
  });
  return accountKeys.readUnverified(keys).signing;
}

function proofOf({ index, entry, proof }: ProvenEntry): EntryProof {
  return { index: Number(index), entry: toBase64Url(entry), proof: proof.map(toBase64Url) };
}
