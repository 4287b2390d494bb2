/**
 * The automatic renewal, which stores the key in a new record at the present nodes. It runs in the background after a recovery. If the tab
 * closes at any step, nothing is lost, and the next unlock continues.
 */
import type { RecoverResult } from "../custody/recover-result.js";
import { vaultCode } from "./context.js";
import type { HeldKey } from "./held-key.js";
import { confirm } from "./secrets.js";

interface Reason {
  readonly sawDepositFail: boolean;
}

/**
 * Runs automatic renewals, and makes sure that none overlaps with a change of the key that the user has asked for.
 * @internal
 */
export class Renewals {
  /** Whether a renewal is about to begin or is running. Undefined once it has ended. */
  isPlanned: Promise<boolean> | undefined;
  #running: Promise<unknown> | undefined;
  #changes = 0;

  constructor(private readonly held: HeldKey) {}

  /** After a recovery, stores the key in a new record under the same secret if that is due, such as after a change of the nodes. */
  async after(secret: string, isNewRecord = false): Promise<void> {
    const { held } = this;
    const recovered = held.recoveredOrThrow;
    const planning = reasonToRenew(held, recovered, isNewRecord).catch(() => undefined);
    const isPlanned = planning.then((reason) => reason !== undefined);
    this.isPlanned = isPlanned;
    try {
      const reason = await planning;
      if (reason) {
        await held.context.inTurn(() => this.#startOrSkip(recovered, secret, reason));
      }
    } finally {
      if (this.isPlanned === isPlanned) {
        this.isPlanned = undefined;
      }
    }
  }

  /** Runs a change that the user has asked for. It first waits for a running renewal, and no renewal starts until the change has ended. */
  async runChange<T>(change: () => Promise<T>): Promise<T> {
    this.#changes++;
    try {
      await this.#running;
      return await change();
    } finally {
      this.#changes--;
    }
  }

  /**
   * Starts the renewal, or skips it if the user is changing the key or has recovered again. Waiting could deadlock: the renewal holds the
   * app's lock, and the user's change may be waiting for that lock.
   */
  async #startOrSkip(recovered: RecoverResult, secret: string, reason: Reason): Promise<void> {
    if (this.#changes === 0 && this.held.recovered === recovered) {
      const renewal = renew(this.held, recovered, secret, reason);
      this.#running = renewal.catch(() => undefined);
      await renewal;
    }
  }
}

async function reasonToRenew(held: HeldKey, recovered: RecoverResult, isNewRecord: boolean): Promise<Reason | undefined> {
  const { vault, vaultError } = held;
  // Do not renew during a key replacement. Nor renew if the vault failed to open: it could not store the new owner key, and might be in the
  // middle of a replacement.
  if (vaultError || vault?.isRootChanging || vault?.hasFormerKeys || vault?.isFromBeforeNewKey) {
    return undefined;
  }
  const { isRenewalDue } = await recovered.settlement;
  const sawDepositFail = !isNewRecord && (await shouldRenewForMissedNodes(held, recovered));
  if (!isRenewalDue && !sawDepositFail) {
    return undefined;
  }
  if (await held.isTheftUnfinished()) {
    return undefined;
  }
  return { sawDepositFail };
}

/**
 * Whether to renew now for nodes that failed to store this device's record. The device tries that only once, so it waits for an unlock at
 * which every present node answers.
 */
async function shouldRenewForMissedNodes({ context, custodians }: HeldKey, { record }: RecoverResult): Promise<boolean> {
  const { missed } = await context.notes.read();
  if (missed?.record !== record.id || missed.isTried) {
    return false;
  }
  const { nodes } = await custodians.describe();
  return custodians.custodians.participants.every(({ id }) => nodes.get(id)?.condition === "answered");
}

async function renew(held: HeldKey, recovered: RecoverResult, secret: string, unasked: Reason): Promise<void> {
  const quietly = { signal: held.context.reporting.signal };
  // Keep the recovery's report, because the new record will not show the attempts from other devices and faulty nodes that it found.
  held.beforeRenewal = await recovered.settlement;
  // Wait until the former owner key is stored, so that it cannot overwrite the new owner key.
  await held.ownerKeyStored;
  const { missed } = await held.context.notes.read();
  if (missed && unasked.sawDepositFail && !held.isDisposed) {
    await held.context.note({ missed: { ...missed, isTried: true } });
  }
  const { record } = await held.custodians.with({ allowPartial: true, unasked }).renew(recovered, secret, quietly);
  // Recover the new record. If that fails, drop the former recovery, whose record is destroyed. A later change then asks for the secret.
  await confirm(held, secret, quietly).catch(() => {
    recovered.dispose();
    if (held.recovered === recovered) {
      held.recovered = undefined;
    }
  });
  // If the app has locked the account meanwhile, still store the new owner key. Without it, nobody could change a forgotten secret.
  const { vault } = held.context.servers;
  if (held.isDisposed && vault) {
    const servers = { custodians: held.custodians, vault: { ...vault, store: undefined } };
    const renewed = await (await vaultCode()).recoverForOwnerKey(servers, secret, record.id);
    renewed?.dispose();
  } else if (held.isDisposed && held.context.options.ownerKeyStore) {
    const renewed = await held.custodians.recover(secret, { record: record.id });
    await held.giveOwnerKeyToApp(renewed);
    renewed.dispose();
  }
}
