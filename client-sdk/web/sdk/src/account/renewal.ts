/** The renewal that follows a recovery in the background. A tab that closes at any step loses nothing, and the next unlock goes on. */
import type { RecoverResult } from "../custody/recover-result.js";
import { vaultCode } from "./context.js";
import type { HeldKey } from "./held-key.js";
import { confirm } from "./secrets.js";

interface Reason {
  readonly sawDepositFail: boolean;
}

/**
 * Keeps an unasked renewal and the user's own changes of the key apart.
 * @internal
 */
export class Renewals {
  /** Whether a renewal is about to begin or is running. Undefined once it has ended. */
  isPlanned: Promise<boolean> | undefined;
  #running: Promise<unknown> | undefined;
  #changes = 0;

  constructor(private readonly held: HeldKey) {}

  /** Renews the record that this secret has just recovered, if that is due. */
  async after(secret: string, isNewRecord = false): Promise<void> {
    const { held } = this;
    const recovered = held.recoveredOrThrow;
    const planning = reasonToRenew(held, recovered, isNewRecord).catch(() => undefined);
    const isPlanned = (this.isPlanned = planning.then((reason) => reason !== undefined));
    try {
      const reason = await planning;
      if (reason) {
        await held.context.inTurn(() => this.#begin(recovered, secret, reason));
      }
    } finally {
      this.isPlanned = this.isPlanned === isPlanned ? undefined : this.isPlanned;
    }
  }

  /** Runs a change of the user's, after a renewal that has begun. */
  async apart<T>(change: () => Promise<T>): Promise<T> {
    this.#changes++;
    try {
      await this.#running;
      return await change();
    } finally {
      this.#changes--;
    }
  }

  /** It gives way, and never waits: a change may be waiting for the app's lock, which this has. */
  async #begin(recovered: RecoverResult, secret: string, reason: Reason): Promise<void> {
    if (this.#changes === 0 && this.held.recovered === recovered) {
      const renewal = renew(this.held, recovered, secret, reason);
      this.#running = renewal.catch(() => undefined);
      await renewal;
    }
  }
}

async function reasonToRenew(held: HeldKey, recovered: RecoverResult, isNewRecord: boolean): Promise<Reason | undefined> {
  const { vault, vaultError } = held;
  // A closed vault would miss the new owner key, and could hide a walk.
  if (vaultError || vault?.isRootChanging || vault?.hasFormerKeys || vault?.isFromBeforeNewKey) {
    return undefined;
  }
  const { isRenewalDue } = await recovered.settlement;
  const sawDepositFail = !isNewRecord && (await hasTryForMissedNodes(held, recovered));
  return (isRenewalDue || sawDepositFail) && !(await held.isTheftUnfinished()) ? { sawDepositFail } : undefined;
}

/** The device that saw a Deposit fail has one try for a renewal. It keeps that try until every present node answers. */
async function hasTryForMissedNodes({ context, custodians }: HeldKey, { record }: RecoverResult): Promise<boolean> {
  const { missed } = await context.notes.read();
  if (missed?.record !== record.id || missed.isTried) {
    return false;
  }
  const { nodes } = await custodians.describe();
  return custodians.custodians.participants.every(({ id }) => nodes.get(id)?.condition === "answered");
}

async function renew(held: HeldKey, recovered: RecoverResult, secret: string, unasked: Reason): Promise<void> {
  const quietly = { signal: held.context.reporting.signal };
  // The new record knows nothing of the guesses and lies that this recovery has met.
  held.beforeRenewal = await recovered.settlement;
  // The former owner key must not arrive in the vault after the new one.
  await held.ownerKeyStored;
  const { missed } = await held.context.notes.read();
  if (missed && unasked.sawDepositFail && !held.isDisposed) {
    await held.context.note({ missed: { ...missed, isTried: true } });
  }
  const { record } = await held.custodians.with({ allowPartial: true, unasked }).renew(recovered, secret, quietly);
  // If the next recovery fails, a change must ask for the secret: the former recovery is of a destroyed record.
  await confirm(held, secret, quietly).catch(() => {
    recovered.dispose();
    held.recovered = held.recovered === recovered ? undefined : held.recovered;
  });
  // The app has locked the account meanwhile. Without the new owner key, nobody could change a forgotten secret.
  const { vault } = held.context.servers;
  if (held.isDisposed && vault) {
    const servers = { custodians: held.custodians, vault: { ...vault, store: undefined } };
    (await (await vaultCode()).recoverForOwnerKey(servers, secret, record.id))?.dispose();
  } else if (held.isDisposed && held.context.options.ownerKeyStore) {
    const renewed = await held.custodians.recover(secret, { record: record.id });
    await held.giveOwnerKeyToApp(renewed);
    renewed.dispose();
  }
}
