/**
 * The operations of an unlocked account on its secret: confirm it, change it, renew its record, and enrol the key again under a new secret.
 */
import { equalBytes } from "../base/bytes.js";
import { chosenRecord } from "../custody/account/choice.js";
import type { CustodianClient } from "../custody/client.js";
import { RecordChangedError } from "../custody/errors.js";
import { AccountQuery } from "../custody/flows/account-query.js";
import { throwIfZeros } from "../custody/flows/new-record.js";
import type { ForgottenSecretOptions } from "../new-key/owner-key.js";
import { findOwner, type FoundOwner } from "../new-key/record-owner.js";
import { holdsOtherKey, loadOwnerKey } from "./app-owner-keys.js";
import { vaultCode } from "./context.js";
import { AccountError } from "./errors.js";
import type { HeldKey } from "./held-key.js";
import { finishOwnRecord } from "./second-try.js";

/**
 * Checks the secret by a recovery, and keeps that recovery for later changes. It throws if the recovered key differs from the account's
 * key, because another device may have stored another key under this secret.
 * @internal
 */
export async function confirm(held: HeldKey, secret: string, how = held.context.reporting): Promise<void> {
  const { context, custodians, start } = held;
  const recovered = await held.withKey((own) => custodians.recover(secret, { ...how, accept: (key) => equalBytes(key, own) }));
  await recovered.settlement;
  if (!recovered.isAccepted) {
    recovered.dispose();
    throw new RecordChangedError(recovered.nodes);
  }
  await held.keep(recovered);
  // Store the number of the enrolment in use: if the user unlocked with a passkey, no recovery has verified that number before.
  await Promise.all([context.rememberStart(start), held.ownerKeyStored]);
}

/**
 * Stores the key under a new secret, and returns whether the change is known to be finished.
 * @internal
 */
export async function changeSecret(held: HeldKey, secret: string): Promise<boolean> {
  const recovered = held.recoveredOrThrow;
  await storeOrFinish(held, secret, (custodians) => custodians.replace(recovered, held.key, secret, held.context.reporting));
  // The new secret is already valid. So a failed test recovery returns false: an error would look as if the secret were unchanged.
  return confirm(held, secret).then(
    async () => (await held.recoveredOrThrow.settlement).leftovers.every(({ isHeld }) => !isHeld),
    () => false,
  );
}

/**
 * Stores the key under the same secret in a new record at the present custodians, and tests that record by a recovery.
 * @internal
 */
export async function renew(held: HeldKey, secret: string): Promise<void> {
  if (!held.isEndangered) {
    await confirm(held, secret);
  } else if (!(await isStillExhausted(held))) {
    return confirm(held, secret);
  }
  await held.custodians.renew(held.recoveredOrThrow, secret, held.context.reporting);
  await confirm(held, secret);
}

/**
 * Whether the vault or the app has a usable owner key, which can replace the user's record without its secret.
 * @internal
 */
export async function canChangeForgottenSecret(held: HeldKey): Promise<boolean> {
  if (!held.hasSecret) {
    return false;
  }
  if (!held.context.servers.vault) {
    const owner = await ownerFromApp(held);
    owner?.key.dispose();
    return owner !== undefined;
  }
  return withOwnerKey(held, async (options) => (await vaultCode()).canChangeForgottenSecret(options));
}

/**
 * Sets a new secret without the former one. The record's owner key, which the vault or the app stores, authorises the change.
 * @internal
 */
export async function changeForgottenSecret(held: HeldKey, secret: string): Promise<void> {
  requireSecret(held);
  throwIfZeros(held.key, "key");
  const change = held.context.servers.vault ? changeWithVault : changeWithoutVault;
  const wasFinished = await storeOrFinish(held, secret, (custodians) => change(held, custodians, secret));
  if (wasFinished || !held.context.servers.vault) {
    // The new secret is already valid. If this recovery fails, the next one stores the new owner key.
    await confirm(held, secret).catch(() => undefined);
  }
}

/**
 * Enrols the same key again, under a new secret and an unused enrolment number, and returns the number. A crash before the enrolment leaves
 * nothing. After it, the new secret unlocks under that number.
 * @internal
 */
export async function freshStart(held: HeldKey, secret: string, number: number | undefined): Promise<number> {
  requireSecret(held);
  throwIfZeros(held.key, "key");
  const { context } = held;
  // The app may have passed a wrong key, or another device may have replaced this one.
  if ((await isOtherKey(held)) || !(await held.withKey((key) => context.fitsVault(key)))) {
    throw new AccountError("otherKey");
  }
  const start = number ?? (await context.freeStart());
  await storeOrFinish(held, secret, (custodians) => custodians.enroll(held.key, secret, context.reporting), start);
  await context.rememberStart(start);
  held.recovered?.dispose();
  held.start = start;
  held.recovered = undefined;
  held.level = "custodians";
  held.isFromHolder = false;
  // A failed test recovery is ignored: the record exists, so the user must be told its number.
  await confirm(held, secret).catch(() => undefined);
  return start;
}

/**
 * For an account without a vault: whether the custodians' record is known to hold another key than the account's.
 * @internal
 */
export async function isOtherKey(held: HeldKey): Promise<boolean> {
  const { context } = held;
  if (context.servers.vault) {
    return false;
  }
  await held.ownerKeyStored;
  const view = await new AccountQuery(held.custodians.begin({ signal: context.reporting.signal })).whole();
  const header = chosenRecord(view)?.header;
  return header !== undefined && held.withKey((key) => holdsOtherKey(context, key, header));
}

/**
 * Runs `store`, which keeps the key under a new secret, unless a failed call has left a record to finish. It returns true in that case.
 * @param freshStart The enrolment's number, if it is not the one that the account uses.
 */
async function storeOrFinish(
  held: HeldKey,
  secret: string,
  store: (custodians: CustodianClient) => Promise<unknown>,
  freshStart?: number,
): Promise<boolean> {
  const { context } = held;
  const custodians = context.custodians(freshStart ?? held.start).patient();
  const wasFinished = await held.withKey((key) => finishOwnRecord(custodians, context.unfinished?.records, secret, key, context.reporting));
  if (!wasFinished) {
    await store(custodians.with({ onDepositing: (record) => (context.unfinished = { records: [record], freshStart }) }));
  }
  context.unfinished = undefined;
  return wasFinished;
}

/**
 * Throws unless the key is meant for custodians. They cannot protect a key that the service knows, and they would weaken a key that only
 * the user has.
 */
function requireSecret({ hasSecret }: HeldKey): void {
  if (!hasSecret) {
    throw new AccountError("noSecret");
  }
}

/** Asks whether the record still has no attempts left. A Confirm or an earlier renewal may have worked although its answer was lost. */
async function isStillExhausted({ custodians }: HeldKey): Promise<boolean> {
  const { absence, isExhausted } = await custodians.describe();
  if (absence) {
    throw absence;
  }
  return isExhausted;
}

async function withOwnerKey<T>(held: HeldKey, work: (options: ForgottenSecretOptions) => Promise<T>): Promise<T> {
  await held.ownerKeyStored;
  return held.withKey((root) => work({ custodians: held.custodians, vault: held.context.vault, root }));
}

async function changeWithVault(held: HeldKey, custodians: CustodianClient, secret: string): Promise<void> {
  const recovered = await withOwnerKey(held, async (options) =>
    (await vaultCode()).changeForgottenSecret({ ...options, ...held.context.reporting, custodians }, secret),
  ).catch((thrown: unknown) => {
    throw thrown instanceof RecordChangedError ? new AccountError("needsFreshStart", thrown) : thrown;
  });
  await held.context.rememberStart(held.start);
  if (recovered) {
    await held.keep(recovered);
  }
}

async function changeWithoutVault(held: HeldKey, custodians: CustodianClient, secret: string): Promise<void> {
  const owner = await ownerFromApp(held);
  if (!owner) {
    throw new AccountError((await isOtherKey(held)) ? "otherKey" : "needsFreshStart");
  }
  await held.withKey((key) => custodians.replaceAsOwner(owner, key, secret, held.context.reporting)).finally(() => owner.key.dispose());
}

/** Loads the owner key, which can replace the user's record, from the app's store. */
async function ownerFromApp(held: HeldKey): Promise<FoundOwner["owner"]> {
  const { context } = held;
  if (!context.options.ownerKeyStore) {
    return undefined;
  }
  await held.ownerKeyStored;
  const { owner } = await held.withKey((key) =>
    findOwner(held.custodians, context.reporting, (header) => loadOwnerKey(context, key, header)),
  );
  return owner;
}
