/** What a user who has their key can do about its secret. */
import { equalBytes } from "../base/bytes.js";
import { RecordChangedError } from "../custody/errors.js";
import type { ForgottenSecretOptions } from "../new-key/owner-key.js";
import { findOwner, type FoundOwner, ownerOf } from "../new-key/record-owner.js";
import { openFromApp } from "../new-key/sealed-owner-key.js";
import { vaultCode } from "./context.js";
import { AccountError } from "./errors.js";
import type { HeldKey } from "./held-key.js";

/**
 * Recovers the key that this device has. Another device may have put another key under this secret.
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
  // After a passkey, this is the first time that the number has proved right.
  await Promise.all([context.rememberStart(start), held.ownerKeyStored]);
}

/** @internal */
export async function changeSecret(held: HeldKey, secret: string): Promise<boolean> {
  await held.custodians.replace(held.recoveredOrThrow, held.key, secret, held.context.reporting);
  // The new secret counts by now. So a failure here must not look as if the change had failed.
  return confirm(held, secret).then(
    async () => (await held.recoveredOrThrow.settlement).leftovers.every(({ isHeld }) => !isHeld),
    () => false,
  );
}

/** @internal */
export async function renew(held: HeldKey, secret: string): Promise<void> {
  if (!held.isEndangered) {
    await confirm(held, secret);
  } else if (!(await isStillExhausted(held))) {
    return confirm(held, secret);
  }
  await held.custodians.renew(held.recoveredOrThrow, secret, held.context.reporting);
  await confirm(held, secret);
}

/** @internal */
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

/** @internal */
export async function changeForgottenSecret(held: HeldKey, secret: string): Promise<void> {
  requireSecret(held);
  if (!held.context.servers.vault) {
    return changeWithoutVault(held, secret);
  }
  const recovered = await withOwnerKey(held, async (options) =>
    (await vaultCode()).changeForgottenSecret({ ...options, ...held.context.reporting }, secret),
  ).catch((thrown: unknown) => {
    throw thrown instanceof RecordChangedError ? new AccountError("needsFreshStart", thrown) : thrown;
  });
  await held.context.rememberStart(held.start);
  if (recovered) {
    await held.keep(recovered);
  }
}

/**
 * A crash before the enrolment leaves nothing. After it, the new secret unlocks under that number.
 * @internal
 */
export async function freshStart(held: HeldKey, secret: string, number: number | undefined): Promise<number> {
  requireSecret(held);
  const { context } = held;
  // Another device may have replaced this key.
  if (!(await held.withKey((key) => context.fitsVault(key)))) {
    throw new AccountError("otherKey");
  }
  const start = number ?? (await context.freeStart());
  await context.custodians(start).enroll(held.key, secret, context.reporting);
  await context.rememberStart(start);
  held.recovered?.dispose();
  [held.start, held.recovered, held.level, held.isFromHolder] = [start, undefined, "custodians", false];
  // The user needs the number by now, also if this fails.
  await confirm(held, secret).catch(() => undefined);
  return start;
}

/** Custodians would add nothing to a key that the service knows, and would lower the level of one that only the user has. */
function requireSecret({ hasSecret }: HeldKey): void {
  if (!hasSecret) {
    throw new AccountError("noSecret");
  }
}

/** A Confirm may have arrived although its answer was lost, and so may an earlier renewal. */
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

async function changeWithoutVault(held: HeldKey, secret: string): Promise<void> {
  const owner = await ownerFromApp(held);
  if (!owner) {
    throw new AccountError("needsFreshStart");
  }
  await held
    .withKey((key) => held.custodians.replaceAsOwner(owner, key, secret, held.context.reporting))
    .finally(() => owner.key.dispose());
  // The new secret counts by now. If this recovery fails, the next one gives the app the new owner key.
  await confirm(held, secret).catch(() => undefined);
}

/** The text opens only under the key that its record holds. So a wrong key cannot take the place of the user's. */
async function ownerFromApp(held: HeldKey): Promise<FoundOwner["owner"]> {
  const { options, reporting } = held.context;
  await held.ownerKeyStored;
  const sealed = await options.ownerKeyStore?.load();
  if (!sealed) {
    return undefined;
  }
  return (await findOwner(held.custodians, reporting, async (header) => ownerOf(header, await openFromApp(sealed, held.key, header))))
    .owner;
}
