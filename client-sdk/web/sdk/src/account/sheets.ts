import { deleteSheet, removePasses } from "../sheets/deletion.js";
import type { SheetDraft } from "../sheets/draft.js";
import { readSheetHistory } from "../sheets/history.js";
import { listSheets } from "../sheets/listing.js";
import type { NewSheetOptions, OwnerOptions } from "../sheets/options.js";
import type { SheetChange, SheetHistory, SheetName, TidiedSheets } from "../sheets/results.js";
import { resumeSheet, stopSheet } from "../sheets/stopping.js";
import { tidySheets } from "../sheets/tidying.js";
import type { HeldKey } from "./held-key.js";

/** The user's recovery sheets. The account keeps the vault's passes in step with them. A node that fails throws nothing. */
export class AccountSheets {
  readonly #held: HeldKey;
  /** The last tidying. They take turns, so that two of them do not add the same pass. */
  #tidying: Promise<unknown> | undefined;

  /** @internal */
  constructor(held: HeldKey) {
    this.#held = held;
  }

  /** It also repairs the passes, and deletes what is left of sheets that were never finished. Show the user its `withoutPass`. */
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
   * Draws a code. Print it, and call the draft's `finish`; nothing is stored before that.
   * @throws {SheetError | TooFewNodesError}
   */
  async begin(options: Omit<NewSheetOptions, keyof OwnerOptions>): Promise<SheetDraft> {
    const { beginSheet } = await import("../sheets/draft.js");
    return beginSheet({ ...options, ...this.#owner, vault: this.#held.vaultOrThrow });
  }

  /** Ends a claim, and refuses further ones. If the result is not complete, call this again. */
  async stop(sheet: SheetName): Promise<SheetChange> {
    const { custodians, vault } = this.#owner;
    // The user wants the sheet closed. So its pass goes, also if tidying would keep it.
    const removePass = (): Promise<void> => removePasses(vault?.passes, custodians.custodians.id, [sheet]).catch(() => undefined);
    return this.#thenTidy(stopSheet(custodians, sheet).finally(removePass));
  }

  /** Lets a stopped sheet be claimed again. */
  async resume(sheet: SheetName): Promise<SheetChange> {
    return this.#thenTidy(resumeSheet(this.#owner.custodians, sheet));
  }

  /** @throws {SheetError} `otherKey` */
  async delete(sheet: SheetName): Promise<SheetChange> {
    return this.#thenTidy(deleteSheet(this.#owner, sheet));
  }

  /**
   * Tidies, unless the app has been faster. It never rejects.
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
