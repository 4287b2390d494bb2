/** Puts grants into a Change. */
import { fromBase64Url } from "../../base/base64.js";
import { type ReadResponse, type ReadStart, Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import type { ChangeDraft } from "../account/change-draft.js";
import { heldVersion } from "../account/device-state.js";
import type { Session } from "../account/session.js";
import { openKey } from "../account/synchronisation.js";
import { contradiction } from "../errors.js";
import { type Agreement, sealForReader } from "../formats/answer.js";
import type { ItemKey } from "../formats/item.js";
import { ciphertextSize } from "../formats/content.js";
import { drawId, type Hash, hashOf, type User, userOf } from "../formats/forms.js";
import { type Grant, grants } from "../formats/grant.js";
import { kidOf } from "../formats/hybrid-key.js";
import { type PublicReadingKey, sealPadded } from "../formats/jose.js";
import { withOwn } from "../formats/keyring.js";
import type { ChosenItem } from "./results.js";

/** One version of the owner's, with its key. */
export interface VersionToShare extends ChosenItem {
  readonly manifest: Hash;
  /** The caller zeroes it. */
  readonly key: ItemKey;
}

/** The device keeps no item's key. So it reads the start of the version, without its content. */
export async function findVersionToShare(session: Session, { id, version }: ChosenItem): Promise<VersionToShare> {
  return session.withNewest(async () => {
    const held = heldVersion(session.state, id, version);
    const keyring = await session.openKeyring();
    const request = { attribute: fromBase64Url(id), version: held.version, offset: BigInt(ciphertextSize(held.about?.size ?? 0)) };
    const start = await session.calls.stream(Vault.method.read, () => request, startOf);
    const key = await withOwn(keyring, (own) => openKey(held, start.manifest, new TextDecoder().decode(start.key), own));
    return { id, version: held.version, manifest: held.manifest, key };
  });
}

/**
 * Signs a grant that begins now, and adds it with the objects that belong to it.
 * @param reading Checked against the contact's invitation.
 * @returns The hash of the grant.
 */
export async function give(
  draft: ChangeDraft,
  gift: VersionToShare,
  reader: User,
  reading: PublicReadingKey,
  agreement: Agreement,
  until: number,
): Promise<Hash> {
  const { account, keyring } = draft;
  // Another device may have removed the version meanwhile.
  heldVersion(draft.state, gift.id, gift.version);
  const grant: Grant = {
    v: 1,
    id: drawId(),
    vault: account.vault,
    owner: userOf(account),
    reader: { ...userOf(reader), key: kidOf(reading) },
    attribute: gift.id,
    version: gift.version,
    manifest: gift.manifest,
    from: draft.now,
    until,
    consent: hashOf(agreement.consent),
  };
  const hash = draft.add(await grants.sign(grant, draft.signing));
  const item = {
    grant: hash,
    key: draft.add(await gift.key.wrap(reading, hash)),
    consent: draft.add(await sealForReader(agreement, reading)),
    own_consent: draft.add(await withOwn(keyring, (own) => sealPadded("consent", agreement.consent, own))),
  };
  draft.grants.push({ item, grant });
  const { answer } = agreement;
  if (answer) {
    draft.answers.set(hash, await withOwn(keyring, (own) => sealPadded("own-answer", answer, own)));
  }
  return hash;
}

async function startOf(messages: AsyncIterable<ReadResponse>): Promise<ReadStart> {
  for await (const { part } of messages) {
    if (part.case === "start") {
      return part.value;
    }
  }
  throw contradiction("its answer has no manifest");
}
