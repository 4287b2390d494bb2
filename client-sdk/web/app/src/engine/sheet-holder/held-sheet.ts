import { madeFor, mayBecomeRoot } from "@custodian/client/new-key";
import {
  type HeldSheet as Found,
  listSheets,
  type OpenedSheet,
  resumeSheet,
  SheetCode,
  SheetCodeError,
  SheetError,
  SheetHolder,
} from "@custodian/client/sheets";
import { VaultClient, VaultError } from "@custodian/client/vault";
import type { CodeFault, SheetStage, HeldSheetStatus } from "../../bridge/held-sheet.js";
import { ProblemError, problemOf } from "../../bridge/problem.js";
import type { Publish } from "../../bridge/topics.js";
import { type Servers, serversOf } from "../../settings/servers.js";
import type { Settings } from "../../settings/settings.js";
import type { Account } from "../account/account.js";
import { fileOf } from "../account/key-file.js";
import type { Rescue } from "../entrance/rescue.js";
import type { WaysIn } from "../entrance/ways-in.js";
import type { SheetWatch } from "../sheets/watch.js";
import { ReadOnlyVault } from "./read-only-vault.js";

/** The ways into the vault of the person who is signed in. */
export interface SignedIn {
  readonly account: Account;
  readonly rescue: Rescue;
  readonly waysIn: WaysIn;
  readonly sheetWatch: SheetWatch;
}

/** The way from the code of a recovery sheet to its key. It stores nothing in the browser, unless the owner is signed in. */
export class HeldSheet {
  readonly #servers: Servers;
  readonly #transport: { readonly attemptTimeoutMs: number };
  #holder: SheetHolder | undefined;
  #opened: OpenedSheet | undefined;
  #isOwnRoot = false;
  #reading: ReadOnlyVault | undefined;
  #turn: Promise<unknown> = Promise.resolve();

  /** @param onReading It runs before the page hears that the sheet's vault is open. */
  constructor(
    private readonly settings: Settings,
    private readonly publish: Publish,
    private readonly signedIn: SignedIn | undefined,
    private readonly onReading: (reading: ReadOnlyVault) => void,
  ) {
    this.#servers = serversOf(settings);
    this.#transport = { attemptTimeoutMs: settings.timeout_s * 1000 };
  }

  /** Asks the custodians about a code. It starts nothing, and a mistyped code reaches no server. */
  async take(typed: string): Promise<CodeFault | undefined> {
    this.forget();
    try {
      this.#holder = this.#levelOf(typed);
      await this.look();
      return undefined;
    } catch (thrown) {
      this.forget();
      if (thrown instanceof SheetCodeError) {
        return thrown.fault;
      }
      if (thrown instanceof SheetError && thrown.problem === "unknown") {
        return "unknown";
      }
      throw thrown;
    }
  }

  async look(): Promise<void> {
    return this.#inTurn(async (holder) => (this.#opened ? undefined : this.#standingOf(await holder.check())));
  }

  /** Starts the wait at each custodian that has not started it. They tell the owner. */
  async claim(): Promise<void> {
    return this.#inTurn(async (holder) => {
      const found = await holder.claim();
      if (found.isOwn) {
        await this.signedIn?.sheetWatch.noteUses(holder.claimIds).catch(() => undefined);
      }
      return this.#standingOf(found);
    });
  }

  /**
   * For an owner who has stopped the sheet, and now cannot get into the vault to resume it there.
   * @returns How long the person must wait, if they have resumed it within the last day.
   */
  async resume(): Promise<number | undefined> {
    let retryAfterMs: number | undefined;
    await this.#inTurn(async (holder) => {
      const [found, custody] = [await holder.check(), this.signedIn?.account.firstCustody];
      if (!found.isOwn || !custody) {
        return this.#standingOf(found);
      }
      const sheet = (await listSheets(custody)).sheets.find(({ number, state }) => number === found.number && state !== "deleted");
      retryAfterMs = sheet && (await resumeSheet(custody, sheet)).retryAfterMs;
      const after = await holder.check();
      if (after.state === "stopped" && retryAfterMs === undefined) {
        throw ProblemError.of("custody.tooFew");
      }
      return this.#standingOf(after);
    });
    return retryAfterMs;
  }

  /** If the vault fails, the key stays. The person can save it, and another try does not ask the custodians again. */
  async open(): Promise<void> {
    return this.#inTurn(async (holder) => {
      const opened = (this.#opened ??= await holder.open());
      const vault = this.signedIn?.account.vaultOptions;
      try {
        this.#isOwnRoot = vault !== undefined && (await mayBecomeRoot(opened, vault));
        return this.#isOwnRoot ? { name: "own", level: madeFor(opened.key) ?? "custodians" } : await this.#read(opened);
      } catch (thrown) {
        return { name: "vaultFails", problem: problemOf(thrown) };
      }
    });
  }

  /** For an owner who wants to leave the secret as it is. */
  async read(): Promise<void> {
    return this.#inTurn(async () => {
      await this.#noteOpening().catch(() => undefined);
      const stage = await this.#read(this.#sheet);
      // The owner's login needs no pass.
      return stage.name === "noPass" ? this.enter().then(() => undefined) : stage;
    });
  }

  /** A sheet knows its owner only by the provider's identifier. */
  keyFile(): File {
    const { key, isOwn, subject } = this.#sheet;
    return fileOf(key, isOwn && this.signedIn ? this.signedIn.account.owner : `${this.settings.name} ${subject}`);
  }

  async canChangeSecret(): Promise<boolean> {
    return this.#owner.rescue.canChangeSecret(this.#sheet.key);
  }

  /** Gives the owner's key a new secret, and unlocks. The number is that of a fresh start. */
  async chooseSecret(secret: string, number: number | undefined): Promise<void> {
    const [{ rescue }, { key }] = [this.#owner, this.#sheet];
    await this.#noteOpening().catch(() => undefined);
    await (number === undefined ? rescue.changeSecret(key, secret) : rescue.keep(key, secret, number));
    this.forget();
  }

  /** Opens the vault of an owner who has no secret. */
  async enter(): Promise<void> {
    await this.#noteOpening().catch(() => undefined);
    await this.#owner.waysIn.openWithFile(this.#sheet.key);
    this.forget();
  }

  /** Zeroes the code and the keys. */
  forget(): void {
    this.#reading?.vault.dispose();
    this.#opened?.dispose();
    this.#holder?.dispose();
    this.#reading = this.#opened = this.#holder = undefined;
    this.#isOwnRoot = false;
  }

  get #sheet(): OpenedSheet {
    if (!this.#opened) {
      throw ProblemError.of("cancelled");
    }
    return this.#opened;
  }

  /** Anybody can make a sheet with a key of their choice. No such key may reach the account of the person who is signed in. */
  get #owner(): SignedIn {
    if (!this.#isOwnRoot || !this.signedIn) {
      throw ProblemError.of("vault.wrongRoot");
    }
    return this.signedIn;
  }

  /** The vault must not warn the owner of their own opening. If this fails, the warning stays. */
  async #noteOpening(): Promise<void> {
    const { sheetWatch } = this.#owner;
    const ids = await this.#holder?.openingIds();
    if (ids?.length) {
      await sheetWatch.noteUses(ids);
      await sheetWatch.look();
    }
  }

  #levelOf(typed: string): SheetHolder {
    const { custodians } = this.#servers;
    if (!custodians) {
      throw new TypeError("the settings name no custodians");
    }
    const code = SheetCode.parse(typed);
    try {
      return new SheetHolder(custodians, code, { ...this.#transport, login: this.signedIn?.account.firstCustody });
    } finally {
      code.dispose();
    }
  }

  /** Runs one step after the other, so that a late answer to a look cannot undo a later step on the screen. */
  async #inTurn(step: (holder: SheetHolder) => Promise<SheetStage | undefined>): Promise<void> {
    const done = this.#turn.then(async () => {
      const holder = this.#holder;
      const stage = holder && (await step(holder).catch((thrown: unknown) => this.#afterRefusal(holder, thrown)));
      if (stage) {
        this.publish("heldSheet", stage);
      }
    });
    this.#turn = done.catch(() => undefined);
    return done;
  }

  /** The owner may have stopped or deleted the sheet since the screen was drawn. */
  async #afterRefusal(holder: SheetHolder, thrown: unknown): Promise<SheetStage> {
    if (!(thrown instanceof SheetError) || thrown.problem === "unknown") {
      throw thrown;
    }
    const { problem } = thrown;
    if (problem === "deleted" || problem === "wornOut" || problem === "damaged") {
      return { name: problem };
    }
    const found = await holder.check();
    if (found.canOpen) {
      // The screen would stay as it is, and hide the refusal.
      throw thrown;
    }
    return this.#standingOf(found);
  }

  async #read(opened: OpenedSheet): Promise<SheetStage> {
    const { vault } = this.#servers;
    if (!vault) {
      return { name: "key" };
    }
    try {
      this.#reading = new ReadOnlyVault(await VaultClient.openWithSheet(opened, { vault, ...this.#transport }), this.publish);
    } catch (thrown) {
      if (thrown instanceof VaultError && thrown.cause === "passRejected") {
        return { name: "noPass", login: { issuer: opened.issuer, subject: opened.subject } };
      }
      throw thrown;
    }
    this.onReading(this.#reading);
    return { name: "reading" };
  }

  #standingOf({ state, kind, waitMs, created, until, isOwn, canOpen, unclaimed, silent, margin }: Found): HeldSheetStatus {
    const nodes = this.#servers.custodians?.nodes ?? [];
    const operators = (ids: readonly string[]): string[] => nodes.filter(({ id }) => ids.includes(id)).map(({ operator }) => operator);
    return {
      name: state,
      kind,
      waitMs,
      created,
      until,
      isOwn,
      canOpen,
      margin,
      unclaimed: operators(unclaimed),
      silent: operators(silent),
    };
  }
}
