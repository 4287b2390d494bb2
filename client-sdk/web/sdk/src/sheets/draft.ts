/** Making a sheet (sheets.md, section 7). */
import { zero } from "../base/bytes.js";
import { isName } from "../base/text.js";
import { nodesOf } from "../cryptography/header.js";
import { sheetNameOf } from "../cryptography/set-names.js";
import { payloadFor } from "../custody/flows/new-record.js";
import type { CallOptions } from "../custody/options.js";
import type { NodeId } from "../custody/set.js";
import { madeFor } from "../keys/roots.js";
import { changeAddresses, readNotices } from "../notices/flows.js";
import type { NoticeOverview } from "../notices/results.js";
import { checkChange, willTell } from "../notices/rule.js";
import { SheetCode } from "./code.js";
import { deleteAt, removePasses } from "./deletion.js";
import { SheetError } from "./errors.js";
import { sheetLabelOf } from "./label.js";
import { askForSheets, type Listing } from "./listing.js";
import { NewSheet, requireAllNodes } from "./new-sheet.js";
import type { NewSheetOptions } from "./options.js";
import { keyOf } from "./owner-key.js";
import { freeNumber, ownSheet } from "./owner-view.js";
import type { OwnSheet, SheetChange, SheetKind } from "./results.js";
import { nodesIn } from "./shown-sheets.js";
import { changeOf } from "./stopping.js";
import { DEFAULT_WAIT_MS, LONGEST_WAIT_MS } from "./terms.js";
import { isSamePass, passOf } from "./tidy-rule.js";

const SHORTEST_KEY = 32;

/**
 * Begins a recovery sheet. Nothing is stored yet: print the draft's code, have the user type its last group from the paper, and finish.
 *
 * ```ts
 * const draft = await beginSheet({ custodians, key, vault, kind: "trusted" });
 * print(draft.code.format(), draft.code.link(appAddress));
 * await draft.finish(lastGroup);
 * draft.dispose();
 * ```
 * @throws {SheetError | TooFewNodesError | TokenRejectedError | VaultError} It needs every present node.
 */
export async function beginSheet(options: NewSheetOptions): Promise<SheetDraft> {
  const { custodians, vault, signal } = options;
  const waitMs = checkedWait(options);
  const label = checkedLabel(options);
  const change = checkChange(options.addresses ?? {});
  const key = await keyOf(options);
  try {
    if (key.length < SHORTEST_KEY || !(options.isKeyRandom === true || madeFor(key))) {
      throw new SheetError("keyNotRandom");
    }
    payloadFor(key, {});
    await vault?.passes.requireRoot(key);
    const [listing, notices] = await Promise.all([askForSheets(custodians, options), readNotices(serversOf(options, { signal }))]);
    const code = SheetCode.draw(numberFor(listing, waitMs));
    const keeping = notices.servers.filter(({ role, name }) => role === "custodian" && listing.set.standingOf(name) === "present");
    const notTelling = keeping.filter((server) => !willTell(server, change)).map(({ name }) => name);
    return new SheetDraft({ ...options, key }, { code, waitMs, label, notices, notTelling });
  } catch (thrown) {
    zero(key);
    throw thrown;
  }
}

/** A sheet whose page can be printed. It works only after {@link finish}. */
export class SheetDraft {
  /** {@link dispose} zeroes it. */
  readonly code: SheetCode;
  readonly number: number;
  readonly kind: SheetKind;
  readonly waitMs: number;
  /** As the sheet will keep it. Undefined if it has none. */
  readonly label: string | undefined;
  /** The date for the page. */
  readonly created = new Date();
  /** The addresses at each server, before this sheet changes them. */
  readonly notices: NoticeOverview;
  /** The nodes that will not tell the user of a claim, also with the new addresses. Warn before printing unless it is empty. */
  readonly notTelling: readonly NodeId[];
  readonly #options: NewSheetOptions;
  #sheet: NewSheet | undefined;
  #queue: Promise<unknown> = Promise.resolve();
  #end: "given up" | "disposed" | undefined;

  /**
   * Takes the key over.
   * @internal
   */
  constructor(options: NewSheetOptions, found: Pick<SheetDraft, "code" | "waitMs" | "label" | "notices" | "notTelling">) {
    this.#options = options;
    this.code = found.code;
    this.number = found.code.number;
    this.kind = options.kind;
    this.waitMs = found.waitMs;
    this.label = found.label;
    this.notices = found.notices;
    this.notTelling = found.notTelling;
  }

  /** Whether the user has typed the code's last four characters. */
  isLastGroup(typed: string): boolean {
    return this.code.hasLastGroup(typed);
  }

  /**
   * Stores the sheet at every node, its pass in the vault, and the addresses. If it fails, call it again with the same page, or give up.
   * @throws {SheetError | TooFewNodesError | TokenRejectedError | VaultError}
   */
  async finish(lastGroup: string, options: CallOptions = {}): Promise<OwnSheet> {
    if (this.#end) {
      throw new TypeError(`the sheet's draft is ${this.#end}`);
    }
    if (!this.isLastGroup(lastGroup)) {
      throw new SheetError("wrongGroup");
    }
    return this.#inTurn(async () => {
      const { custodians, vault, key } = this.#options;
      // Another device may have replaced the key while the page was printed.
      await vault?.passes.requireRoot(key);
      const listing = await askForSheets(custodians, options);
      requireAllNodes(listing);
      this.#sheet ??= await NewSheet.make(listing, this.code, key, this);
      const stored = await this.#sheet.store(listing);
      // After a crash here, the next tidying adds the pass.
      await this.#addPass(this.#sheet, options);
      await this.#setAddresses(options);
      return ownSheet(stored, listing, key);
    });
  }

  /**
   * Deletes what {@link finish} has stored. The page is void. If the result is not complete, call this again.
   * @throws {VaultError} The pass may still be there. The next tidying removes it.
   */
  async giveUp(options: CallOptions = {}): Promise<SheetChange> {
    if (this.#end === "disposed") {
      throw new TypeError("the sheet's draft is disposed");
    }
    this.#end = "given up";
    return this.#inTurn(async () => {
      const { custodians, vault, key } = this.#options;
      if (!this.#sheet?.wasSent) {
        return changeOf([], new Map());
      }
      const { header } = this.#sheet;
      const change = await deleteAt(custodians.begin(options).in(header.setId), header, nodesOf(header), key);
      await removePasses(vault?.passes, header.setId, [{ number: this.number, id: header.id }]);
      return change;
    });
  }

  /** Zeroes the code and the key, once the running calls have ended. It deletes nothing. */
  dispose(): void {
    this.#end = "disposed";
    void this.#queue.then(() => {
      this.code.dispose();
      this.#sheet?.dispose();
      zero(this.#options.key);
    });
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(work);
    this.#queue = result.catch(() => undefined);
    return result;
  }

  async #addPass({ header }: NewSheet, { signal }: CallOptions): Promise<void> {
    const [passes, pass] = [this.#options.vault?.passes, passOf(header)];
    if (passes && !(await passes.list(signal)).some((held) => isSamePass(held, pass))) {
      await passes.add(pass);
    }
  }

  /** A server that has no room for an address stays so at the next try. {@link notTelling} has warned of that. */
  async #setAddresses(options: CallOptions): Promise<void> {
    const { addresses, custodians } = this.#options;
    const { failed = [] } = addresses ? await changeAddresses(serversOf(this.#options, options), addresses) : {};
    const needed = failed.filter(({ name }) => custodians.custodians.standingOf(name) !== "retired");
    const missing = needed.filter(({ problem }) => problem !== "twoAddresses" && problem !== "fourAddresses");
    if (missing.length > 0) {
      const outcomes = new Map(missing.map(({ name, outcome }) => [name, outcome]));
      throw new SheetError("notStored", outcomes, { missing: [...outcomes.keys()] });
    }
  }
}

function checkedWait({ custodians, kind, waitMs = DEFAULT_WAIT_MS[kind] }: NewSheetOptions): number {
  if (!Object.hasOwn(DEFAULT_WAIT_MS, kind)) {
    throw new RangeError("kind should be drawer or trusted");
  }
  if (!Number.isInteger(waitMs / 1000) || waitMs < 1000 || waitMs > LONGEST_WAIT_MS) {
    throw new RangeError("waitMs should be whole seconds, and at most 90 days");
  }
  if (!isName(sheetNameOf(custodians.custodians.id, 1))) {
    throw new RangeError("the set_id should have at most 55 characters");
  }
  return waitMs;
}

function checkedLabel({ label: typed = "" }: NewSheetOptions): string | undefined {
  const label = sheetLabelOf(typed);
  if (label === undefined) {
    throw new RangeError("label should have at most 48 bytes in UTF-8, and no control character");
  }
  return label || undefined;
}

function numberFor(listing: Listing, waitMs: number): number {
  requireAllNodes(listing);
  const stricter = nodesIn(listing.nodes.filter(({ shortestWaitS = 0 }) => shortestWaitS * 1000 > waitMs));
  const missing = stricter.filter((node) => listing.set.participants.some(({ id }) => id === node));
  const number = freeNumber(listing);
  if (missing.length > 0 || number === undefined) {
    throw new SheetError(missing.length > 0 ? "waitTooShort" : "noFreeNumber", listing.outcomes, { missing });
  }
  return number;
}

function serversOf({ custodians, vault }: NewSheetOptions, { signal }: CallOptions): Parameters<typeof readNotices>[0] {
  return { custodians, vault: vault?.session.calls.options, signal };
}
