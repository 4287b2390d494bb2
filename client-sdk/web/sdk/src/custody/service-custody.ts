import { CHEAPEST, MOST_ATTEMPTS } from "../cryptography/header.js";
import { CustodianClient } from "./client.js";
import type { AccountHistory } from "./history/results.js";
import type { CallOptions, CustodianClientOptions, RecoverOptions } from "./options.js";
import type { RecoverResult } from "./recover-result.js";
import type { AccountDescription, EnrollResult, RecordId, RemovalResult } from "./results.js";
import { PUBLIC_SECRET } from "./secrets/advice.js";
import type { CustodianSet } from "./set.js";

export type ServiceCustodyOptions = Omit<CustodianClientOptions, "stretching" | "maxAttempts" | "allowWeakSecret">;

/**
 * Keeps one user's key with a service's own nodes, where a login is enough. **The service, and anybody who signs in as the user, can get
 * the key.** Say that to the user.
 *
 * No method takes a secret: the service could guess it without limit. Never pass a set of custodians, because each call would cost the
 * user an attempt there.
 */
export class ServiceCustody {
  /** @internal */
  readonly client: CustodianClient;

  constructor(
    /** The service's nodes. */
    readonly custodians: CustodianSet,
    options: ServiceCustodyOptions,
  ) {
    this.client = new CustodianClient(custodians, { ...options, stretching: CHEAPEST, maxAttempts: MOST_ATTEMPTS, allowWeakSecret: true });
  }

  async describe(options: CallOptions = {}): Promise<AccountDescription> {
    return this.client.describe(options);
  }

  /** Lists the user's events from the logs of the service's nodes. They include every recovery of the key. */
  async history(options: CallOptions = {}): Promise<AccountHistory> {
    return this.client.history(options);
  }

  /** @throws {AlreadyEnrolledError} */
  async enroll(key: Uint8Array, options: CallOptions = {}): Promise<EnrollResult> {
    return this.client.enroll(key, PUBLIC_SECRET, options);
  }

  /** @throws {RecordNotFoundError | TooFewNodesError | LockedError} */
  async recover(options: Omit<RecoverOptions, "tryOlderRecords"> = {}): Promise<RecoverResult> {
    return this.client.recover(PUBLIC_SECRET, { ...options, tryOlderRecords: true });
  }

  /** Stores the same key in a new record, so that nodes that lack the present record get a key share. */
  async renew(recovered: RecoverResult, options: CallOptions = {}): Promise<EnrollResult> {
    return this.client.renew(recovered, PUBLIC_SECRET, options);
  }

  /** Stores a new key, and keeps the recovered key until {@link retireOthers}. Any other keys of the user are destroyed. */
  async add(recovered: RecoverResult, key: Uint8Array, options: CallOptions = {}): Promise<EnrollResult> {
    const giveUp = await othersBeside(recovered);
    return this.client.replace(recovered, key, PUBLIC_SECRET, { ...options, keepFormerRecord: true, giveUp });
  }

  /** Destroys the user's other records that existed at the time of this recovery. The recovered key stays. */
  async retireOthers(recovered: RecoverResult, options: CallOptions = {}): Promise<RemovalResult> {
    return this.client.retire(recovered, await othersBeside(recovered), options);
  }

  /**
   * Destroys every key of the user, for good.
   * @throws {RecordNotFoundError} If the service keeps no key of the user.
   */
  async delete(options: CallOptions = {}): Promise<RemovalResult> {
    const newest = await this.recover(options);
    try {
      return await this.client.delete(newest, { ...options, giveUp: await othersBeside(newest) });
    } finally {
      newest.dispose();
    }
  }
}

async function othersBeside({ settlement }: RecoverResult): Promise<RecordId[]> {
  return (await settlement).leftovers.map(({ record }) => record.id);
}
