import { opensVault } from "@custodian/client/new-key";
import { deleteSheets } from "@custodian/client/sheets";
import { VaultClient } from "@custodian/client/vault";
import { ProblemError } from "../../bridge/problem.js";
import type { SheetsLeft } from "../../bridge/sheets.js";
import { deleteAt, describeAt } from "../account/at-service.js";
import { requireOnlyKey } from "../account/holders.js";
import type { Session } from "../account/session.js";
import { sheetsLeftOf } from "../sheets/news.js";
import type { Transfers } from "../things/transfers.js";

/** Deletes the recovery sheets and the vault, and then the key. The other order could leave a vault that nobody can open or delete. */
export class Deletion {
  constructor(
    private readonly session: Session,
    private readonly transfers: Transfers,
  ) {}

  /** At the custodians' level, call `key.confirm` first. After a failure, call this again: the secret may no longer open what is left of the key. */
  async run(): Promise<SheetsLeft | undefined> {
    const { account, vault } = this.session;
    return account.inTurn(async () => {
      const hasVault = account.vaultOptions && (await VaultClient.describe(account.vaultOptions)).hasAccount;
      if (hasVault) {
        await this.#requireDeletableKey();
      }
      // Only this key can delete its sheets, so they go first. Their passes go with the vault.
      const left = await this.#deleteSheets();
      if (hasVault) {
        // A browser that remembered the vault after a crash would take its absence for an attack.
        await account.vaultStore.clear();
        // An upload after the deletion would begin another vault, under the key that is about to go.
        await this.transfers.cancelAll();
        await vault.deleteAccount();
        vault.dispose();
      }
      // After a crash here, the person unlocks, begins an empty vault, and deletes that in the same way.
      await account.vaultStore.clear();
      await this.#deleteKey();
      await account.device.forget();
      return left;
    });
  }

  async #deleteSheets(): Promise<SheetsLeft | undefined> {
    const { account, key } = this.session;
    if (!account.firstCustody) {
      return undefined;
    }
    const { left, missing } = await deleteSheets({ custodians: await account.patientCustody(0), key: key.root });
    return sheetsLeftOf(left, missing, account.firstCustody.custodians.nodes);
  }

  /** The vault stays if the key's holder would refuse its part. */
  async #requireDeletableKey(): Promise<void> {
    const { account, key } = this.session;
    if (key.level === "custodians") {
      await requireOnlyKey(key.custody, key.recovered);
    } else if (key.level === "service") {
      await describeAt(account.serviceOrThrow());
    }
  }

  async #deleteKey(): Promise<void> {
    const { account, key } = this.session;
    // A reset may have set another vault aside, under the same key.
    if (key.level !== "own" && (await opensVault(key.root, account.vaultOptionsOrThrow()))) {
      throw ProblemError.of("key.stillNeeded");
    }
    if (key.level === "service") {
      await deleteAt(account.serviceOrThrow());
    } else if (key.level === "custodians" && !(await key.custody.delete(key.recovered, account.reporting)).isComplete) {
      throw ProblemError.of("custody.tooFew");
    }
  }
}
