import { LockedError, WrongSecretError } from "../custody/errors.js";
import type { AccountDescription } from "../custody/results.js";
import { type Context, vaultCode } from "./context.js";
import { AccountError } from "./errors.js";
import { type AccountState, requireKnownState, type KeptStart, stateWithoutCustodians, withLoss } from "./state.js";

type Found = Omit<AccountState, "startsToChoose">;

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
  async find(): Promise<Found> {
    const { context } = this;
    const start = await context.start();
    const description = context.servers.custodians && (await context.custodians(start).describe());
    return this.#decide(start, description, () => this.#askOthers(start));
  }

  /** The same for a user who is signing up. To save a round trip, it asks the service and the vault while the custodians answer. */
  async findAtSignUp(start: number, atCustodians: Promise<AccountDescription>): Promise<Found> {
    const atOthers = this.#askOthers(start);
    // A failure of the other servers matters only if the custodians have no record.
    atOthers.catch(() => undefined);
    return this.#decide(start, await atCustodians, () => atOthers);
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

  async #decide(start: number, description: AccountDescription | undefined, askOthers: () => Promise<Found>): Promise<Found> {
    const { custodians } = this.context.servers;
    const record = description && requireKnownState(description).record;
    this.hasNoRecord = !record;
    if (record) {
      return { status: "locked", level: "custodians", description, start };
    }
    const state = await askOthers();
    return custodians && description ? { ...withLoss(state, custodians.custodians, description), start } : state;
  }

  async #askOthers(start: number): Promise<Found> {
    const { vault } = this.context.servers;
    const asksService = start === 0 && (await this.mayAskService());
    const [atService, atVault] = await Promise.all([
      asksService ? this.context.describeService() : undefined,
      vault && vaultCode().then(({ VaultClient }) => VaultClient.describe(vault)),
    ]);
    return { ...stateWithoutCustodians(atService, atVault, Date.now(), start), start };
  }
}
