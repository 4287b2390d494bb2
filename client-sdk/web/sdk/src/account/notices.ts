import type { AddressChange, AddressQuestion, NoticeOverview } from "../notices/results.js";
import { questionOf } from "../notices/rule.js";
import { nodeServersOf } from "../notices/servers.js";
import { atEach, changing, type Step, testAt } from "../notices/steps.js";
import type { UserServers } from "../servers/user-servers.js";
import { listSheets } from "../sheets/listing.js";
import type { OwnSheet } from "../sheets/results.js";
import { vaultCode } from "./context.js";
import type { HeldKey } from "./held-key.js";

/**
 * The email addresses to which the servers send warnings. Only servers that keep data of the user are told an address; the others would
 * drop it after 30 days. If a server fails, the methods do not throw: the result names that server.
 */
export class AccountNotices {
  readonly #held: HeldKey;
  #sheets: readonly OwnSheet[] = [];

  /**
   * Manages the email addresses of this unlocked account.
   * @internal
   */
  constructor(held: HeldKey) {
    this.#held = held;
  }

  async read(): Promise<NoticeOverview> {
    return atAll(await this.#servers());
  }

  /**
   * Adds or removes email addresses at the servers.
   * @param options With `isForSheet`, it also tells custodians who are about to keep the user's first recovery sheet.
   * @throws {FieldError} An address or the language is wrong.
   */
  async change(change: AddressChange, { isForSheet = false } = {}): Promise<NoticeOverview> {
    return atAll(await this.#servers(isForSheet), changing(change));
  }

  /** Has each server send a test mail, at most once a day. Only a received mail proves that warnings arrive. */
  async sendTestMail(): Promise<NoticeOverview> {
    return atAll(await this.#servers(), testAt);
  }

  /**
   * Returns a question for the user if some custodians, such as new ones, lack the user's email addresses. If the user agrees, call
   * `change({ add: addresses })`. Otherwise call {@link decline}. Undefined if there is nothing to ask.
   */
  async toConfirm(): Promise<AddressQuestion | undefined> {
    const servers = await this.#servers();
    const { context, level } = this.#held;
    const { declinedNodes = [] } = await context.notes.read();
    // If a recovery sheet should be replaced, every present node needs the user's email address, because each will keep the new sheet.
    const willKeep = (node: string): boolean =>
      level === "custodians" || this.#sheets.some(({ nodes, shouldBeReplaced }) => shouldBeReplaced || nodes.includes(node));
    const present = servers.custodians?.custodians.participants.map(({ id }) => id) ?? [];
    const keeping = present.filter((node) => willKeep(node) && !declinedNodes.includes(node));
    return keeping.length > 0 ? questionOf((await atAll(servers)).servers, keeping) : undefined;
  }

  /**
   * Notes that the user will not give their email addresses to the custodians that {@link toConfirm} names now. This device does not ask
   * again.
   */
  async decline(): Promise<void> {
    const { nodes = [] } = (await this.toConfirm()) ?? {};
    const { context } = this.#held;
    const { declinedNodes = [] } = await context.notes.read();
    return context.note({ declinedNodes: [...declinedNodes, ...nodes] });
  }

  async #servers(isForSheet = false): Promise<UserServers> {
    const { context, level } = this.#held;
    const { custodians, service, vault } = context.servers;
    const keepsSomething = level === "custodians" || isForSheet || (await this.#custodiansKeepSheets());
    // Use the number of the user's present enrolment, because a node that has left the set is checked for a record under that number.
    const asked = custodians && keepsSomething ? context.custodians(await context.start()) : undefined;
    return { custodians: asked, service: level === "service" ? service : undefined, vault };
  }

  /** Whether the custodians keep a recovery sheet of the user. If no custodian answers, it uses the list from the previous call. */
  async #custodiansKeepSheets(): Promise<boolean> {
    const { custodians } = this.#held.context.servers;
    const list = custodians && (await listSheets(custodians));
    if (list && list.silent.length < custodians.custodians.nodes.length) {
      this.#sheets = list.sheets.filter(({ state }) => state !== "deleted");
    }
    return this.#sheets.length > 0;
  }
}

/** As in notices/flows.ts, but the vault's code loads only if there is a vault. */
async function atAll(user: UserServers, step?: Step): Promise<NoticeOverview> {
  const vault = user.vault ? [(await vaultCode()).vaultServerOf(user.vault)] : [];
  return atEach([...nodeServersOf(user), ...vault], step);
}
