import { LockedError, WrongSecretError } from "../custody/errors.js";
import { type Context, vaultCode } from "./context.js";
import { AccountError } from "./errors.js";
import { type AccountState, requireKnownState, type KeptStart, stateWithoutCustodians, withLoss } from "./state.js";

/**
 * Asks the servers who keeps a user's key (keys.md, section 4). It costs no attempt.
 * @internal
 */
export class LevelFinder {
  /** Whether the custodians had no key when they were last asked. */
  hasNoRecord = false;

  constructor(private readonly context: Context) {}

  /**
   * Finds out whether the user is new, and who keeps their key. It asks the custodians first, because a user who has a key there must never
   * be sent to the service.
   */
  async find(number?: number): Promise<Omit<AccountState, "startsToChoose">> {
    const { context } = this;
    const { custodians, vault } = context.servers;
    const start = number ?? (await context.start());
    const description = custodians && requireKnownState(await context.custodians(start).describe());
    this.hasNoRecord = !description?.record;
    if (description?.record) {
      return { status: "locked", level: "custodians", description, start };
    }
    const asksService = start === 0 && (await this.mayAskService());
    const [atService, atVault] = await Promise.all([
      asksService ? context.describeService() : undefined,
      vault && vaultCode().then(({ VaultClient }) => VaultClient.describe(vault)),
    ]);
    const state = stateWithoutCustodians(atService, atVault, Date.now(), start);
    return { ...(description ? withLoss(state, custodians.custodians, description) : state), start };
  }

  async requireNew(): Promise<Pick<AccountState, "mayUseService">> {
    const state = await this.find();
    if (state.status !== "new") {
      throw new AccountError("notNew");
    }
    return state;
  }

  /**
   * Whether the custodians certainly keep no key of the user. It asks them only if {@link find} last found no record, so that unlocking
   * with a passkey or a key file does not wait for custodians that are down.
   */
  async lacksRecord(): Promise<boolean> {
    const { context } = this;
    if (!context.servers.custodians) {
      return true;
    }
    if (!this.hasNoRecord) {
      return false;
    }
    return (await context.custodians(await context.start()).describe()).absence?.name === "RecordNotFoundError";
  }

  /**
   * Whether the service may be asked for the key. False once this device has seen the user with custodians or a key file, because the
   * service could pretend that the user never left it.
   */
  async mayAskService(): Promise<boolean> {
    const { level = "service" } = await this.context.notes.read();
    return this.context.servers.service !== undefined && level === "service";
  }

  /**
   * Rethrows a recovery's error. For a wrong secret or a locked record, it adds the numbers of the other enrolments that the user has made
   * since their first, because the typed secret may belong to one of them.
   */
  async throwWithFreshStarts(thrown: unknown, start: number): Promise<never> {
    if (thrown instanceof WrongSecretError || thrown instanceof LockedError) {
      const found = await this.context
        .custodians(0)
        .describeRestarts(this.context.reporting)
        .catch(() => []);
      thrown.freshStarts = [...found].flatMap(([number, { record }]) => (record && number !== start ? number : []));
      if (thrown.freshStarts.length > 0) {
        thrown.message += `; if the user has made the fresh start ${thrown.freshStarts.join(" or ")}, call chooseStart`;
      }
    }
    throw thrown;
  }

  /**
   * Lists the user's enrolments after the first, if this device does not know which enrolment they use. That happens on a new device, and
   * in a browser that has cleared its storage, as Safari does.
   */
  async startsToChoose(): Promise<KeptStart[]> {
    const { restart = this.context.chosenStart, level = "custodians" } = await this.context.notes.read();
    const found = restart === undefined && level === "custodians" ? await this.context.servers.custodians?.describeRestarts() : undefined;
    return [...(found ?? [])].flatMap(([number, { record }]) => (record ? { number, created: record.created } : []));
  }
}
