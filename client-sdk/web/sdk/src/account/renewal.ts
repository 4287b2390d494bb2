/** The renewal that follows a recovery in the background. A tab that closes at any step loses nothing, and the next unlock goes on. */
import type { RecoverResult } from "../custody/recover-result.js";
import type { HeldKey } from "./held-key.js";
import { confirm } from "./secrets.js";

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
  async after(secret: string): Promise<void> {
    const { held } = this;
    const recovered = held.recoveredOrThrow;
    const isPlanned = (this.isPlanned = isDue(held, recovered).catch(() => false));
    try {
      if (await isPlanned) {
        await held.context.inTurn(() => this.#begin(recovered, secret));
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
  async #begin(recovered: RecoverResult, secret: string): Promise<void> {
    if (this.#changes === 0 && this.held.recovered === recovered) {
      const renewal = renew(this.held, recovered, secret);
      this.#running = renewal.catch(() => undefined);
      await renewal;
    }
  }
}

async function isDue(held: HeldKey, recovered: RecoverResult): Promise<boolean> {
  const { vault, vaultError } = held;
  // A closed vault would miss the new owner key, and could hide a walk.
  if (vaultError || vault?.isRootChanging || vault?.hasFormerKeys || vault?.isFromBeforeNewKey) {
    return false;
  }
  return (await recovered.settlement).isRenewalDue && !(await held.isTheftUnfinished());
}

async function renew(held: HeldKey, recovered: RecoverResult, secret: string): Promise<void> {
  const quietly = { signal: held.context.reporting.signal };
  // The new record knows nothing of the guesses and lies that this recovery has met.
  held.beforeRenewal = await recovered.settlement;
  // The former owner key must not arrive in the vault after the new one.
  await held.ownerKeyStored;
  await held.custodians.with({ allowPartial: true, needsEveryNode: true }).renew(recovered, secret, quietly);
  // If the next recovery fails, a change must ask for the secret: the former recovery is of a destroyed record.
  await confirm(held, secret, quietly).catch(() => {
    recovered.dispose();
    held.recovered = held.recovered === recovered ? undefined : held.recovered;
  });
}
