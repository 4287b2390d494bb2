import { FieldError } from "../../base/json.js";
import type { CustodianLogKeys } from "../../log/log-keys.js";
import type { NoteKey } from "../../log/note-key.js";
import { moment } from "../formats/forms.js";
import { thumbprintOf } from "../formats/keys.js";
import type { AttributeId, VaultContact } from "../results.js";
import type { GrantId, VaultConsent } from "../sharing/results.js";
import { consentOf } from "../sharing/words.js";
import { type CheckedReceipt, checkReceipt, readReceipt, type Receipt } from "./rule.js";

/**
 * The proof of one consent, which anybody can check without a server. It has no private key and no content.
 *
 * It never proves that no withdrawal followed, that the reader runs a website, or what the item contains. All its texts come from others.
 */
export interface VaultReceipt {
  /** Anybody can make a key, and write any login beside it. Only {@link confirmation} shows whose key this was. */
  readonly signed: ReceiptStatement;
  /** Undefined if the log's signature was not checked. Then anybody could have made the receipt. */
  readonly confirmation: ReceiptConfirmation | undefined;
  readonly hasWithdrawal: boolean;
  /** The file to keep (consent.md, section 6). If it answers a request, it has the return code. */
  readonly json: string;
}

/** What the owner's key signed. */
export interface ReceiptStatement {
  readonly vault: string;
  readonly grant: GrantId;
  readonly owner: Omit<VaultContact, "name">;
  /** The thumbprint of the key (RFC 7638). Without a question, a second key fits too, so identify the owner by the login. */
  readonly ownerKey: string;
  readonly reader: Omit<VaultContact, "name">;
  readonly attribute: AttributeId;
  readonly version: number;
  readonly from: Date;
  readonly until: Date;
  readonly consent: VaultConsent;
  /** By the owner's device. */
  readonly agreed: Date;
  /** Undefined if the receipt names no request of a business. */
  readonly question: ReceiptQuestion | undefined;
  /** By the owner's device. Undefined if the receipt has no withdrawal, or if a newer key signed it. */
  readonly withdrawn: Date | undefined;
}

export interface ReceiptQuestion {
  /** The website that the request names. This is a claim. */
  readonly domain: string;
  readonly reference: string;
  readonly kind: string;
  /** Whether the owner's app says that a service keeps the owner's key. Then its operator could have signed. */
  readonly isKeyHeldByPlatform: boolean;
}

/** What only the vault's signed log says: that the key belonged to the owner's login, and when the vault took the objects. */
export interface ReceiptConfirmation {
  readonly granted: Date;
  readonly withdrawn: Date | undefined;
}

/** Checks the file of a receipt. The file is the same as that of C# and of `custody vault receipt`. */
export const VaultReceipt = {
  /**
   * Checks a receipt, and that the vault signed its log.
   * @param json The file's text, or its parsed JSON.
   * @param keys Take them from the vault's operator, never from whoever shows the receipt.
   * @throws {FieldError} It is no receipt, it was changed, or these are not its vault's keys.
   */
  async verify(json: string | object, keys: CustodianLogKeys): Promise<VaultReceipt> {
    return openReceipt(json, (vault) => {
      if (keys.of(vault).length === 0) {
        throw new FieldError("keys", `those of the vault ${vault}, which the receipt names`);
      }
      return keys.of(vault);
    });
  },

  /**
   * Checks that the parts of a receipt fit each other, but not who made it. The result has no confirmation.
   * @throws {FieldError}
   */
  async readUnconfirmed(json: string | object): Promise<VaultReceipt> {
    return openReceipt(json, () => []);
  },
};

/** @internal */
export async function openReceipt(json: string | object, keysOf: (vault: string) => readonly NoteKey[]): Promise<VaultReceipt> {
  const receipt = readReceipt(json);
  const checked = await checkReceipt(receipt, keysOf);
  const { grantedMs, withdrawal, isConfirmed } = checked;
  return {
    signed: statementOf(receipt, checked),
    confirmation: isConfirmed ? { granted: moment(grantedMs), withdrawn: withdrawal && moment(withdrawal.loggedMs) } : undefined,
    hasWithdrawal: withdrawal !== undefined,
    json: JSON.stringify(receipt),
  };
}

function statementOf({ signing }: Receipt, { grant, consent, answer, withdrawal }: CheckedReceipt): ReceiptStatement {
  return {
    vault: grant.vault,
    grant: grant.id,
    owner: { issuer: grant.owner.iss, subject: grant.owner.sub },
    ownerKey: thumbprintOf(signing),
    reader: { issuer: grant.reader.iss, subject: grant.reader.sub },
    attribute: grant.attribute,
    version: grant.version,
    from: moment(grant.from),
    until: moment(grant.until),
    consent: consentOf(consent),
    agreed: moment(consent.time),
    question: answer && {
      domain: answer.request.request.domain,
      reference: answer.request.request.reference,
      kind: answer.kind,
      isKeyHeldByPlatform: answer.holder === "platform",
    },
    withdrawn: withdrawal?.signedMs === undefined ? undefined : moment(withdrawal.signedMs),
  };
}
