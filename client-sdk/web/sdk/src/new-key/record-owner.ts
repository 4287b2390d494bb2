/** Checks whether a stored owner key may replace the custodians' record now (new-key.md, section 7). */
import { p256 } from "@noble/curves/nist.js";
import { zero } from "../base/bytes.js";
import type { Header } from "../cryptography/header.js";
import { SigningKey } from "../cryptography/signatures.js";
import { chosenRecord } from "../custody/account/choice.js";
import { obstacles } from "../custody/account/destroying.js";
import type { CustodianClient } from "../custody/client.js";
import { RecordChangedError } from "../custody/errors.js";
import { AccountQuery } from "../custody/flows/account-query.js";
import { requireNodes } from "../custody/flows/usual-state.js";
import type { CallOptions } from "../custody/options.js";

/**
 * The result of looking for the stored owner key, which can replace the user's present record.
 * @internal
 */
export interface FoundOwner {
  /** The present record and its owner key, if that key may be used. The caller disposes the key. */
  readonly owner?: { header: Header; key: SigningKey };
  /** The error to throw if the caller needs `owner`, and it is undefined. */
  readonly refusal: Error;
}

/**
 * Finds the present record and its stored owner key, which can replace it. It returns no owner while a second record could hold another
 * key, because a change would destroy that record.
 * @param read Decrypts the stored owner key, if it belongs to the record with this header.
 * @throws {TooFewNodesError}
 * @internal
 */
export async function findOwner(
  custodians: CustodianClient,
  options: CallOptions,
  read: (header: Header) => Promise<SigningKey | undefined>,
): Promise<FoundOwner> {
  const operation = custodians.begin(options);
  const view = await new AccountQuery(operation).whole();
  requireNodes(operation, view);
  const header = chosenRecord(view)?.header;
  const isAlone = header && obstacles({ view, present: header, dispensable: [] }, operation.settings.allowPartial).length === 0;
  const key = isAlone ? await read(header) : undefined;
  return { owner: header && key && { header, key }, refusal: new RecordChangedError(operation.outcomes) };
}

/**
 * Returns the bytes as a signing key, which then owns them, if they are the record's owner key. Otherwise it zeroes them.
 * @internal
 */
export function ownerOf(header: Header, bytes: Uint8Array | undefined): SigningKey | undefined {
  const key = bytes && p256.utils.isValidSecretKey(bytes) ? new SigningKey(bytes) : undefined;
  if (key?.owns(header)) {
    return key;
  }
  zero(bytes);
  return undefined;
}
