/** Lets a repeated call finish the record that its first try has left. It only recovers that record, and so cannot replace another. */
import { equalBytes } from "../base/bytes.js";
import type { CustodianClient } from "../custody/client.js";
import { WrongSecretError } from "../custody/errors.js";
import type { CallOptions } from "../custody/options.js";
import { AccountError } from "./errors.js";
import { requireKnownState } from "./state.js";

/**
 * Whether the nodes hold this record, and none that is newer. It throws if too few nodes answer to tell.
 * @internal
 */
export async function isNewestRecord(custodians: CustodianClient, id: string, { signal }: CallOptions): Promise<boolean> {
  const { record, leftovers } = requireKnownState(await custodians.patient().describe({ signal }));
  const newer = leftovers.find(({ isNewer, isHeld }) => isNewer && isHeld);
  return (newer?.record ?? record)?.id === id;
}

/**
 * Puts this device's own record into effect. It returns false if there is nothing to finish, and the caller then begins as usual.
 * @param record The record of the first try, if that try got as far as a Deposit.
 * @param key The key that the record must hold. Undefined if the SDK has generated it.
 * @internal
 */
export async function finishOwnRecord(
  custodians: CustodianClient,
  record: string | undefined,
  secret: string,
  key: Uint8Array | undefined,
  options: CallOptions,
): Promise<boolean> {
  // The record may never have arrived, or another device may have stored its own since.
  if (record === undefined || !(await isNewestRecord(custodians, record, options))) {
    return false;
  }
  const accept = (found: Uint8Array): boolean => !key || equalBytes(found, key);
  const recovered = await custodians.recover(secret, { ...options, record, accept }).catch((thrown: unknown) => {
    throw thrown instanceof WrongSecretError ? new AccountError("earlierSecret", thrown) : thrown;
  });
  // The Confirms activate the record. If they are lost too, the next recovery sends them again.
  await recovered.settlement;
  recovered.dispose();
  return recovered.isAccepted;
}
