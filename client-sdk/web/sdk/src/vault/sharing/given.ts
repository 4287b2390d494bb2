/** Opens the owner's copies of consents and answers. If one cannot be read, a list must still show its grant, and all others. */
import { mapInBatches } from "../../base/batches.js";
import type { GivenGrant } from "../account/device-state.js";
import { type Answer, readAnswer } from "../formats/answer.js";
import { readConsent } from "../formats/consent.js";
import { moment } from "../formats/forms.js";
import { isHybrid } from "../formats/hybrid-key.js";
import { openPadded, orNothing } from "../formats/jose.js";
import { type Keyring, withAnyOwn } from "../formats/keyring.js";
import { describeContact } from "./contact-rules.js";
import type { GivenAnswer, VaultShare } from "./results.js";
import { consentOf } from "./words.js";

export interface OpenedGrant {
  readonly share: VaultShare;
  /** Undefined if the grant answers no request, or if the vault gave no true copy of the answer. */
  readonly answer: Answer | undefined;
}

/** Newest first. */
export async function openGiven(given: readonly GivenGrant[], keyring: Keyring): Promise<OpenedGrant[]> {
  return mapInBatches(given.toReversed(), (one) => openOne(one, keyring));
}

/** Puts the grants of each answer together. The answers keep the order of their grants. */
export function answersAmong(grants: readonly OpenedGrant[]): GivenAnswer[] {
  const answers = new Map<string, GivenAnswer>();
  for (const { share, answer } of grants) {
    if (answer) {
      const { code, request: signed } = answer;
      const { domain, reference, return: address } = signed.request;
      const name = `${signed.id} ${code}`;
      const shares = [...(answers.get(name)?.shares ?? []), share].sort((one, other) => indexOf(one) - indexOf(other));
      answers.set(name, { domain, reference, code, returnAddress: address && `${address}#code=${code}`, time: share.from, shares });
    }
  }
  return [...answers.values()];
}

async function openOne({ grant, signed, withdrawn, ...sealed }: GivenGrant, keyring: Keyring): Promise<OpenedGrant> {
  const openCopy = <T>(name: string, jwe: string, read: (json: Uint8Array) => T): Promise<T | undefined> =>
    orNothing(withAnyOwn(keyring, (own) => openPadded(name, jwe, own)).then(read));
  const consent = await openCopy("consent", sealed.consent, (json) => readConsent(json, grant));
  const answer =
    consent && sealed.answer ? await openCopy("own-answer", sealed.answer, (json) => readAnswer(json, consent, grant)) : undefined;
  const request = answer?.request.request;
  const share: VaultShare = {
    id: grant.id,
    attribute: grant.attribute,
    version: grant.version,
    reader: describeContact(keyring, grant.reader),
    from: moment(grant.from),
    until: moment(grant.until),
    withdrawn: withdrawn === undefined ? undefined : moment(withdrawn),
    consent: consent && consentOf(consent),
    question: request && { domain: request.domain, reference: request.reference, index: answer.item, kind: answer.kind },
    isHybrid: isHybrid(grant.reader.key),
    signedGrant: signed,
  };
  return { share, answer };
}

function indexOf({ question }: VaultShare): number {
  return question?.index ?? 0;
}
