import type { AccountSheets } from "@custodian/client/account";
import type { SheetChange, SheetName } from "@custodian/client/sheets";
import { ProblemError } from "../../bridge/problem.js";
import type { Session } from "../account/session.js";
import { hasPresent, isLoginEnded, operatorsOf } from "./overview.js";
import type { SheetWatch } from "./watch.js";

export interface SheetChangeOutcome {
  /** The operators of the custodians that have not taken the change. */
  readonly missing: readonly string[];
  /** How long they refuse another Resume. */
  readonly retryAfterMs: number | undefined;
}

/** What a person can do with their recovery sheets once the vault is open. */
export class Sheets {
  constructor(
    private readonly session: Session,
    private readonly watch: SheetWatch,
  ) {
    // If this fails, the list has its own way to say so.
    watch.unlocked(session.key, () => void this.tidy().catch(() => undefined));
    session.onEnd(() => watch.locked());
  }

  /** Makes the vault's passes match the sheets, and shows the list. The list says what has failed. */
  async tidy(): Promise<void> {
    return this.watch.show(() => this.session.key.unlocked.sheets.list()).catch(() => this.watch.look());
  }

  async resume({ number, id }: SheetName): Promise<SheetChangeOutcome> {
    return this.#change(id, (sheets) => sheets.resume({ number, id }));
  }

  async delete({ number, id }: SheetName): Promise<SheetChangeOutcome> {
    return this.#change(id, (sheets) => sheets.delete({ number, id }));
  }

  async #change(id: string, work: (sheets: AccountSheets) => Promise<SheetChange>): Promise<SheetChangeOutcome> {
    const { account, key } = this.session;
    return account.busy(async () => {
      this.watch.endStop(id);
      const { missing, isInEffect, retryAfterMs, nodes } = await work(key.unlocked.sheets).finally(() =>
        this.tidy().catch(() => undefined),
      );
      if (isLoginEnded(nodes)) {
        throw ProblemError.of("login.ended");
      }
      // A custodian that has left may never answer.
      const custodians = account.servers.custodians?.nodes ?? [];
      return { missing: isInEffect && !hasPresent(missing, custodians) ? [] : operatorsOf(missing, custodians), retryAfterMs };
    });
  }
}
