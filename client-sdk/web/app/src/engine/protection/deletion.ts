import type { SheetsLeft } from "../../bridge/sheets.js";
import type { Session } from "../account/session.js";
import { sheetsLeftOf } from "../sheets/overview.js";
import type { Transfers } from "../items/transfers.js";

/** Deletes the recovery sheets, the vault and the key. */
export class Deletion {
  constructor(
    private readonly session: Session,
    private readonly transfers: Transfers,
  ) {}

  /** At the custodians' level, call `key.confirm` first. After a failure, call this again: the secret may no longer open what is left. */
  async run(): Promise<SheetsLeft | undefined> {
    const { account, key } = this.session;
    // An upload after the deletion would begin another vault.
    await this.transfers.cancelAll();
    const { left, missing } = await key.change((unlocked) => unlocked.deleteEverything());
    const { custodians } = account.servers;
    return custodians && sheetsLeftOf(left, missing, custodians.nodes);
  }

  /** False if no try has deleted anything since the unlocking. */
  hasBegun(): boolean {
    return this.session.key.unlocked.hasDeletionBegun;
  }
}
