import { type AddressChange, changeAddresses, FieldError, type NoticeOverview, parseAddress, readNotices } from "@custodian/client/custody";
import type { UserServers } from "@custodian/client/new-key";
import type { HeldKey } from "../account/session.js";
import { type EmailView, emailViewOf } from "./email-view.js";

/** The addresses to which the servers send warnings. It needs no vault. */
export class EmailAlerts {
  constructor(private readonly key: HeldKey) {}

  async read(): Promise<EmailView> {
    return this.#viewOf(await readNotices(this.#servers));
  }

  /** The result names the servers that did not take the change. */
  async change(change: AddressChange): Promise<EmailView> {
    return this.#viewOf(await this.key.account.busy(() => changeAddresses(this.#servers, change)));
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

  /** Only the servers that keep something of the person's learn an address. The others would drop it after 30 days. */
  get #servers(): UserServers {
    const { account, level } = this.key;
    return {
      custodians: level === "custodians" ? account.firstCustody : undefined,
      service: level === "service" ? account.service : undefined,
      vault: account.vaultOptions,
    };
  }

  #viewOf(overview: NoticeOverview): EmailView {
    const { custodians, service } = this.#servers;
    return emailViewOf(overview, (custodians ?? service)?.custodians.nodes ?? []);
  }
}
