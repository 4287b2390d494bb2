/** Lets a repeated call finish the record that its first try has left. It replaces no record of another device. */
import { equalBytes } from "../base/bytes.js";
import { using } from "../base/disposing.js";
import type { CustodianClient } from "../custody/client.js";
import { WrongSecretError } from "../custody/errors.js";
import type { CallOptions } from "../custody/options.js";
import { AccountError } from "./errors.js";
import { requireKnownState } from "./state.js";

/**
 * The newest record that the nodes hold; undefined unless it is among `own`. It throws if too few nodes answer to tell.
 * @internal
 */
export async function findOwnRecord(custodians: CustodianClient, own: string[], { signal }: CallOptions): Promise<string | undefined> {
  const { record, leftovers } = requireKnownState(await custodians.patient().describe({ signal }));
  const newer = leftovers.find(({ isNewer, isHeld }) => isNewer && isHeld);
  return own.find((id) => id === (newer?.record ?? record)?.id);
}

/**
 * Puts this device's own record into effect. It returns false if there is nothing to finish, and the caller then begins as usual.
 * @param own The records that earlier tries may have left. Undefined if none got as far as a Deposit.
 * @param key The key that the record must hold. Undefined if the SDK has generated it.
 * @internal
 */
export async function finishOwnRecord(
  custodians: CustodianClient,
  own: string[] | undefined,
  secret: string,
  key: Uint8Array | undefined,
  options: CallOptions,
): Promise<boolean> {
  // The record may never have arrived, or another device may have stored its own since.
  const record = own && (await findOwnRecord(custodians, own, options));
  if (record === undefined) {
    return false;
  }
  const accept = (found: Uint8Array): boolean => !key || equalBytes(found, key);
  const recovered = await custodians.recover(secret, { ...options, record, accept }).catch((thrown: unknown) => {
    throw thrown instanceof WrongSecretError ? new AccountError("earlierSecret", thrown) : thrown;
  });
  return using(recovered, async ({ settlement, isAccepted }) => {
    // The Confirms activate the record. If it is at fewer nodes than a first try needs, a renewal stores it at enough, or throws.
    if ((await settlement).confirmed.length < custodians.begin(options).needed && isAccepted) {
      await custodians.renew(recovered, secret, options);
    }
    return isAccepted;
  });
}
