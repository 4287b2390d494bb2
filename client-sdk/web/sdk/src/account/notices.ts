import type { UserServers } from "../new-key/options.js";
import { changeAddresses, readNotices, sendTestMail } from "../notices/flows.js";
import type { AddressChange, NoticeOverview } from "../notices/results.js";
import { listSheets } from "../sheets/listing.js";
import type { HeldKey } from "./held-key.js";

/**
 * The addresses to which the servers send warnings. Only a server that keeps something of the user's learns one; the others would drop it
 * after 30 days. A server that fails throws nothing: the result names it.
 */
export class AccountNotices {
  readonly #held: HeldKey;
  #hasSheets = false;

  /** @internal */
  constructor(held: HeldKey) {
    this.#held = held;
  }

  async read(): Promise<NoticeOverview> {
    return readNotices(await this.#servers());
  }

  /**
   * @param options With `isForSheet`, it also tells custodians who are about to keep the user's first sheet.
   * @throws {FieldError} An address or the language is wrong.
   */
  async change(change: AddressChange, { isForSheet = false } = {}): Promise<NoticeOverview> {
    return changeAddresses(await this.#servers(isForSheet), change);
  }

  /** Each server sends one, at most once a day. Only the mail shows that warnings arrive. */
  async sendTestMail(): Promise<NoticeOverview> {
    return sendTestMail(await this.#servers());
  }

  async #servers(isForSheet = false): Promise<UserServers> {
    const { context, level } = this.#held;
    const { custodians, service, vault } = context.servers;
    const keepsSomething = level === "custodians" || isForSheet || (await this.#keepSheets());
    return { custodians: keepsSomething ? custodians : undefined, service: level === "service" ? service : undefined, vault };
  }

  /** If no custodian answers, their last word counts. */
  async #keepSheets(): Promise<boolean> {
    const { custodians } = this.#held.context.servers;
    const list = custodians && (await listSheets(custodians));
    if (list && list.silent.length < custodians.custodians.nodes.length) {
      this.#hasSheets = list.sheets.some(({ state }) => state !== "deleted");
    }
    return this.#hasSheets;
  }
}
