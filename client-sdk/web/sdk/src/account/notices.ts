import { changeAddresses, readNotices, sendTestMail } from "../notices/flows.js";
import type { AddressChange, AddressQuestion, NoticeOverview } from "../notices/results.js";
import { questionOf } from "../notices/rule.js";
import type { UserServers } from "../servers/user-servers.js";
import { listSheets } from "../sheets/listing.js";
import type { OwnSheet } from "../sheets/results.js";
import type { HeldKey } from "./held-key.js";

/**
 * The addresses to which the servers send warnings. Only a server that keeps something of the user's learns one; the others would drop it
 * after 30 days. A server that fails throws nothing: the result names it.
 */
export class AccountNotices {
  readonly #held: HeldKey;
  #sheets: readonly OwnSheet[] = [];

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

  /**
   * A new custodian has no address. Show the user the question, and confirm it with `change({ add: addresses })`, or call {@link decline}.
   * Undefined if there is nothing to ask.
   */
  async toConfirm(): Promise<AddressQuestion | undefined> {
    const [servers, { context, level }] = [await this.#servers(), this.#held];
    const { declinedNodes = [] } = await context.notes.read();
    // The successor of a worn sheet goes to every present node.
    const willKeep = (node: string): boolean =>
      level === "custodians" || this.#sheets.some(({ nodes, shouldBeReplaced }) => shouldBeReplaced || nodes.includes(node));
    const present = servers.custodians?.custodians.participants.map(({ id }) => id) ?? [];
    const keeping = present.filter((node) => willKeep(node) && !declinedNodes.includes(node));
    return keeping.length > 0 ? questionOf((await readNotices(servers)).servers, keeping) : undefined;
  }

  /** This device does not ask again for the custodians that {@link toConfirm} names now. */
  async decline(): Promise<void> {
    const [{ nodes = [] } = {}, { context }] = [await this.toConfirm(), this.#held];
    const { declinedNodes = [] } = await context.notes.read();
    return context.note({ declinedNodes: [...declinedNodes, ...nodes] });
  }

  async #servers(isForSheet = false): Promise<UserServers> {
    const { context, level } = this.#held;
    const { custodians, service, vault } = context.servers;
    const keepsSomething = level === "custodians" || isForSheet || (await this.#keepSheets());
    // A retired node may hold the record of a fresh start.
    const asked = custodians && keepsSomething ? context.custodians(await context.start()) : undefined;
    return { custodians: asked, service: level === "service" ? service : undefined, vault };
  }

  /** If no custodian answers, their last word counts. */
  async #keepSheets(): Promise<boolean> {
    const { custodians } = this.#held.context.servers;
    const list = custodians && (await listSheets(custodians));
    if (list && list.silent.length < custodians.custodians.nodes.length) {
      this.#sheets = list.sheets.filter(({ state }) => state !== "deleted");
    }
    return this.#sheets.length > 0;
  }
}
