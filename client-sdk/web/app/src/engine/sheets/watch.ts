import type { CustodianClient } from "@custodian/client/custody";
import { listSheets, type SheetChange, type SheetList, type SheetName, stopSheet, type TidiedSheets } from "@custodian/client/sheets";
import { throwIfOffline } from "../../bridge/problem.js";
import { isClaimed, type KnownUses } from "../../bridge/sheets.js";
import type { Account } from "../account/account.js";
import type { HeldKey } from "../account/session.js";
import { overviewOf, withoutRemains, withUnanswered } from "./overview.js";

const FIRST_PAUSE_MS = 2000;
const LONGEST_PAUSE_MS = 60_000;
const MOST_LABELS = 50;
const MOST_USES = 500;

/** Tells the page of the person's recovery sheets, and stops them. It needs only the login. */
export class SheetWatch {
  readonly #stops = new Map<string, SheetChange>();
  readonly #timers = new Map<string, ReturnType<typeof setTimeout>>();
  /** The labels that this browser has seen, by the ids of their sheets. */
  readonly labels = new Map<string, string>();
  #list: SheetList | undefined;
  #passes: Pick<TidiedSheets, "withoutPass" | "vaultError"> = { withoutPass: [], vaultError: undefined };
  #hasSheets = false;
  #knownUses: KnownUses = [];
  #key: HeldKey | undefined;
  #onStopped: (() => void) | undefined;
  #begun = 0;
  #shown = 0;

  constructor(private readonly account: Account) {}

  /** From now on, the list says which sheets hold this key. */
  unlocked(key: HeldKey, onStopped: () => void): void {
    [this.#key, this.#onStopped] = [key, onStopped];
  }

  locked(): void {
    this.#key = this.#onStopped = undefined;
  }

  /** One call to each custodian. */
  async look(): Promise<void> {
    return this.show((custodians) => listSheets(custodians, { key: this.#key?.root }));
  }

  /** Shows the list that this work gives, unless work that began later has been faster. */
  async show(read: (custodians: CustodianClient) => Promise<SheetList | TidiedSheets>): Promise<void> {
    const { firstCustody } = this.account;
    if (!firstCustody) {
      return;
    }
    const turn = ++this.#begun;
    const list = withoutRemains(await read(firstCustody));
    throwIfOffline(list.nodes.values());
    // A browser that cannot keep notes must still show a claim.
    await this.#remember(list).catch(() => undefined);
    if ("withoutPass" in list) {
      this.#passes = { withoutPass: list.withoutPass, vaultError: list.vaultError };
    }
    if (turn > this.#shown) {
      [this.#shown, this.#list] = [turn, withUnanswered(list, this.#list?.sheets ?? [])];
      // Somebody has resumed these sheets since they were stopped, and may have claimed them again.
      list.sheets
        .filter((sheet) => this.#stops.get(sheet.id)?.isComplete && (isClaimed(sheet) || sheet.stoppedAt.length === 0))
        .forEach(({ id }) => this.#stops.delete(id));
    }
    this.#publish();
  }

  /** Returns after one round. It goes on in the background until all custodians have stopped the sheet. */
  async stop({ number, id }: SheetName): Promise<void> {
    await this.account.busy(() => this.#round({ number, id }, FIRST_PAUSE_MS));
  }

  /** The person resumes or deletes the sheet, or has read that it is stopped. */
  endStop(id: string): void {
    clearTimeout(this.#timers.get(id));
    this.#timers.delete(id);
    this.#stops.delete(id);
    this.#publish();
  }

  async noteUses(ids: readonly string[]): Promise<void> {
    const { sheetUses = [] } = await this.account.device.read();
    await this.account.device.note({ sheetUses: [...new Set([...sheetUses, ...ids])].slice(-MOST_USES) });
    this.#knownUses = [...this.#knownUses, ...ids];
    this.#publish();
  }

  async #round(sheet: SheetName, pauseMs: number): Promise<void> {
    const [before, { firstCustody }] = [this.#stops.get(sheet.id), this.account];
    const change = firstCustody && (await stopSheet(firstCustody, sheet));
    if (!change || (before && !this.#stops.has(sheet.id))) {
      return;
    }
    clearTimeout(this.#timers.get(sheet.id));
    this.#stops.set(sheet.id, change);
    this.#publish();
    if (!change.isComplete) {
      const again = (): void => void this.#round(sheet, Math.min(2 * pauseMs, LONGEST_PAUSE_MS)).catch(() => undefined);
      this.#timers.set(sheet.id, setTimeout(again, pauseMs));
    }
    if (change.missing.length !== before?.missing.length) {
      // A list that was asked for before this Stop would bring the claim back.
      this.#shown = this.#begun;
      (this.#onStopped ?? (() => void this.look().catch(() => undefined)))();
    }
  }

  /** Keeps what the page needs while it lacks the key, or while the custodians refuse the login. */
  async #remember({ sheets, silent }: SheetList): Promise<void> {
    const { device } = this.account;
    const { sheetLabels = [], hasSheets = false, sheetUses = [], sheetOpenings = [] } = await device.read();
    this.#knownUses = [...sheetUses, ...sheetOpenings];
    const unnoted = sheets.flatMap(({ id, label }) =>
      label && !sheetLabels.some(([noted]) => noted === id) ? [[id, label] as const] : [],
    );
    const all = [...sheetLabels, ...unnoted];
    all.forEach(([id, label]) => this.labels.set(id, label));
    this.#hasSheets = sheets.some(({ state }) => state !== "stopped" && state !== "deleted") || (hasSheets && silent.length > 0);
    if (unnoted.length > 0 || this.#hasSheets !== hasSheets) {
      await device.note({ sheetLabels: all.slice(-MOST_LABELS), hasSheets: this.#hasSheets });
    }
  }

  #publish(): void {
    const { account, labels } = this;
    const known = { ...this.#passes, stops: this.#stops, labels, hasSheets: this.#hasSheets, knownUses: this.#knownUses };
    account.publish("sheets", this.#list && overviewOf(this.#list, known, account.servers.custodians?.nodes ?? []));
  }
}
