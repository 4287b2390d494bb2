import { type AddressChange, type AddressQuestion, FieldError, type NoticeOverview, parseAddress } from "@custodian/client/custody";
import { throwIfOffline } from "../../bridge/problem.js";
import type { HeldKey } from "../account/session.js";
import { operatorsOf } from "../sheets/overview.js";
import { type EmailView, emailViewOf, type TestMailView, testMailViewOf } from "./email-view.js";

/** The addresses to which the servers send warnings. It needs no vault. */
export class EmailAlerts {
  constructor(private readonly key: HeldKey) {}

  async read(): Promise<EmailView> {
    const overview = await this.key.unlocked.notices.read();
    throwIfOffline(overview.servers.map(({ outcome }) => outcome));
    return this.#viewOf(overview);
  }

  /** The result names the servers that did not take the change. */
  async change(change: AddressChange): Promise<EmailView> {
    return this.#viewOf(await this.key.account.busy(() => this.key.unlocked.notices.change(change)));
  }

  async sendTestMail(): Promise<TestMailView> {
    const overview = await this.key.unlocked.notices.sendTestMail();
    return testMailViewOf(overview, this.#viewOf(overview));
  }

  /** Its `nodes` name their operators. */
  async toConfirm(): Promise<AddressQuestion | undefined> {
    const question = await this.key.unlocked.notices.toConfirm();
    return question && { ...question, nodes: operatorsOf(question.nodes, this.key.account.servers.custodians?.nodes ?? []) };
  }

  async decline(): Promise<void> {
    return this.key.unlocked.notices.decline();
  }

  /** The addresses that a new recovery sheet gives to the custodians. One that only some servers have may be a thief's. */
  async forSheet(): Promise<string[]> {
    return (await this.read()).present.filter(({ missingAt }) => missingAt.length === 0).map(({ address }) => address);
  }

  /** Also tells the custodians, who are about to keep a recovery sheet. */
  async changeForSheet(change: AddressChange): Promise<void> {
    await this.key.account.busy(() => this.key.unlocked.notices.change(change, { isForSheet: true }));
  }

  /** Undefined if the text is no address. */
  parse(typed: string): string | undefined {
    try {
      return parseAddress(typed);
    } catch (thrown) {
      if (thrown instanceof FieldError) {
        return undefined;
      }
      throw thrown;
    }
  }

  #viewOf(overview: NoticeOverview): EmailView {
    const { custodians, service } = this.key.account.servers;
    return emailViewOf(overview, { custodian: custodians?.nodes, service: service?.nodes });
  }
}
