import type { VaultLoss } from "@custodian/client/vault";
import type { Session } from "../account/session.js";
import type { Arrivals } from "../sharing/arrivals.js";

export interface CustodyAlerts {
  /** Attempts that this browser did not make, before the last unlocking. */
  readonly foreignAttempts: number;
  /** The operators of the custodians that lied. */
  readonly liars: readonly string[];
}

export interface VaultAlerts {
  readonly resetTime: Date | undefined;
  /** The vault was restored from a backup. */
  readonly isPaused: boolean;
  /** Nobody can read the person's shares until the person confirms them. */
  readonly hasPausedShares: boolean;
  /** What this browser knew before the person accepted older data. */
  readonly lost: VaultLoss | undefined;
}

/** What the banners show. */
export class Alerts {
  #refreshes = 0;

  constructor(
    private readonly session: Session,
    private readonly arrivals: Arrivals,
  ) {}

  /** It waits for the slow custodians of the last unlocking. */
  async ofCustody(): Promise<CustodyAlerts> {
    const { account, key } = this.session;
    const all = await key.attention();
    const faulty = all.find(({ kind }) => kind === "faultyNodes")?.nodes ?? [];
    return {
      foreignAttempts: all.find(({ kind }) => kind === "unknownAttempts")?.count ?? 0,
      liars: (account.servers.custodians?.nodes ?? []).filter(({ id }) => faulty.includes(id)).map(({ operator }) => operator),
    };
  }

  async ofVault(): Promise<VaultAlerts> {
    const { resetTime, isRootChanging, isFromBeforeNewKey, lost, shares } = this.session.vault;
    // With two roots, the pause comes from locking a thief out. The walk has its own banner, also after a restore.
    const isPaused = this.session.vault.isPaused && !isRootChanging && !isFromBeforeNewKey;
    return { resetTime, isPaused, hasPausedShares: isPaused && (await shares.list()).some((share) => share.isPaused), lost };
  }

  /** Lets contacts read the paused shares again. */
  async confirmShares(): Promise<void> {
    return this.session.change(({ shares }) => shares.confirm());
  }

  /** Ends a reset that somebody has asked for. */
  async cancelReset(): Promise<void> {
    return this.session.change(() => this.session.key.unlocked.undoReset());
  }

  /** One small call. It fails if another device has signed this one out, and the page then locks. */
  async checkLogin(): Promise<void> {
    await this.session.vault.slots.list();
  }

  /** Reads the changes of other devices, and what others have sent. */
  async refresh(): Promise<void> {
    this.arrivals.expire();
    await this.session.refresh();
    this.session.account.publish("refreshes", ++this.#refreshes);
  }
}
