import { deleteSheet, removePasses } from "../sheets/deletion.js";
import type { SheetDraft } from "../sheets/draft.js";
import { readSheetHistory } from "../sheets/history.js";
import { listSheets } from "../sheets/listing.js";
import type { NewSheetOptions, OwnerOptions } from "../sheets/options.js";
import type { SheetChange, SheetHistory, SheetName, TidiedSheets } from "../sheets/results.js";
import { resumeSheet, stopSheet } from "../sheets/stopping.js";
import { tidySheets } from "../sheets/tidying.js";
import type { HeldKey } from "./held-key.js";
import { keepLateDeletes, sendLateDeletes } from "./late-deletes.js";

/**
 * The user's recovery sheets. The account also updates their permissions to read the vault without a login. If a node fails, the result
 * names it.
 */
export class AccountSheets {
  readonly #held: HeldKey;
  /**
   * The last queued repair of the recovery sheets and their permissions to read the vault. Repairs run one at a time, so that two of them
   * do not add the same permission.
   */
  #tidying: Promise<unknown> | undefined;

  /**
   * Manages the recovery sheets of this unlocked account.
   * @internal
   */
  constructor(held: HeldKey) {
    this.#held = held;
  }

  /**
   * Lists the recovery sheets. It also repairs their permissions to read the vault, and deletes the remains of sheets whose making or
   * deletion was not finished. Warn the user of the sheets in `withoutPass`, which cannot open the vault.
   */
  async list(): Promise<TidiedSheets> {
    const listing = Promise.resolve(this.#tidying).then(async () => {
      const list = await this.#tidy();
      return (await sendLateDeletes(this.#held.context, list)) ? this.#tidy() : list;
    });
    this.#tidying = listing.catch(() => undefined);
    return listing;
  }

  /** What has happened to the recovery sheets, also to deleted ones. */
  async history(): Promise<SheetHistory> {
    return readSheetHistory(this.#owner.custodians);
  }

  /**
   * Generates the code of a new recovery sheet. Print it, and call the draft's `finish`; nothing is stored before that.
   * @throws {SheetError | TooFewNodesError}
   */
  async begin(options: Omit<NewSheetOptions, keyof OwnerOptions>): Promise<SheetDraft> {
    const { beginSheet } = await import("../sheets/draft.js");
    return beginSheet({ ...options, ...this.#owner, vault: this.#held.vaultOrThrow });
  }

  /**
   * Blocks a recovery sheet: it cancels a running waiting time, and lets nobody start another. If the result is not complete, call this
   * again.
   */
  async stop(sheet: SheetName): Promise<SheetChange> {
    const { custodians, vault } = this.#owner;
    // The user wants the recovery sheet blocked. So always remove its permission to read the vault, even if the usual repair would keep it.
    const removePass = (): Promise<void> => removePasses(vault?.passes, custodians.custodians.id, [sheet]).catch(() => undefined);
    return this.#thenTidy(stopSheet(custodians, sheet).finally(removePass));
  }

  /** Unblocks a stopped recovery sheet, so that whoever has its code can start its waiting time again. */
  async resume(sheet: SheetName): Promise<SheetChange> {
    return this.#thenTidy(resumeSheet(this.#owner.custodians, sheet));
  }

  /**
   * Deletes a recovery sheet for good.
   * @throws {SheetError} `otherKey`: the sheet holds another key, and only that key can delete it.
   */
  async delete(sheet: SheetName): Promise<SheetChange> {
    return this.#thenTidy(deleteSheet(this.#owner, sheet));
  }

  /**
   * Repairs the recovery sheets and their permissions to read the vault, unless a call of {@link list} has already begun that. It never
   * rejects.
   * @internal
   */
  async tidyOnce(): Promise<unknown> {
    return this.#tidying ?? this.list().catch(() => undefined);
  }

  get #owner(): OwnerOptions {
    const { context, key, vault } = this.#held;
    return { custodians: context.custodians(0), key, vault, keepLateDeletes: (deletes) => keepLateDeletes(context, deletes) };
  }

  async #tidy(): Promise<TidiedSheets> {
    const { vaultError } = this.#held;
    if (vaultError) {
      return { ...(await listSheets(this.#owner.custodians, this.#owner)), vaultError, withoutPass: [] };
    }
    return tidySheets({ isWalking: await this.#held.isTheftUnfinished(), ...this.#owner });
  }

  async #thenTidy(change: Promise<SheetChange>): Promise<SheetChange> {
    return change.finally(() => this.list().catch(() => undefined));
  }
}
