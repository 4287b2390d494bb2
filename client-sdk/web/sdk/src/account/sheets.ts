import { deleteSheet, removePasses } from "../sheets/deletion.js";
import type { SheetDraft } from "../sheets/draft.js";
import { readSheetHistory } from "../sheets/history.js";
import { listSheets } from "../sheets/listing.js";
import type { NewSheetOptions, OwnerOptions } from "../sheets/options.js";
import type { SheetChange, SheetHistory, SheetName, TidiedSheets } from "../sheets/results.js";
import { resumeSheet, stopSheet } from "../sheets/stopping.js";
import { tidySheets } from "../sheets/tidying.js";
import type { HeldKey } from "./held-key.js";

/**
 * The user's recovery sheets. The account also updates their passes, which let a sheet read the vault without a login. If a node fails, the
 * result names it.
 */
export class AccountSheets {
  readonly #held: HeldKey;
  /** The last queued repair of sheets and passes. Repairs run one at a time, so that two of them do not add the same pass. */
  #tidying: Promise<unknown> | undefined;

  /** @internal */
  constructor(held: HeldKey) {
    this.#held = held;
  }

  /**
   * Lists the recovery sheets. It also repairs their passes, and deletes the remains of sheets that were never finished. Warn the user of
   * the sheets in `withoutPass`, which cannot open the vault.
   */
  async list(): Promise<TidiedSheets> {
    const listing = Promise.resolve(this.#tidying).then(() => this.#tidy());
    this.#tidying = listing.catch(() => undefined);
    return listing;
  }

  /** What has happened to the sheets, also to deleted ones. */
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

  /** Blocks a recovery sheet: it cancels a running claim, and refuses new claims. If the result is not complete, call this again. */
  async stop(sheet: SheetName): Promise<SheetChange> {
    const { custodians, vault } = this.#owner;
    // The user wants the sheet blocked. So remove its pass for the vault in any case, also where the usual repair would keep the pass.
    const removePass = (): Promise<void> => removePasses(vault?.passes, custodians.custodians.id, [sheet]).catch(() => undefined);
    return this.#thenTidy(stopSheet(custodians, sheet).finally(removePass));
  }

  /** Lets a stopped sheet be claimed again. */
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
   * Repairs the sheets and their passes, unless a call of {@link list} has already begun that. It never rejects.
   * @internal
   */
  async tidyOnce(): Promise<unknown> {
    return this.#tidying ?? this.list().catch(() => undefined);
  }

  get #owner(): OwnerOptions {
    const { context, key, vault } = this.#held;
    return { custodians: context.custodians(0), key, vault };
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
