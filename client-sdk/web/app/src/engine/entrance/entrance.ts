import type { CustodianAccount, UnlockedAccount } from "@custodian/client/account";
import { throwIfWeak } from "@custodian/client/custody";
import { ProblemError, type ProblemKind, problemOf } from "../../bridge/problem.js";
import { type Stage, stageOf } from "../../bridge/stage.js";
import type { Account } from "../account/account.js";
import { withHints } from "../account/hints.js";
import { HeldKey, Session } from "../account/session.js";

/** The way from a login to an open vault. The SDK's account takes the steps, and this class shows where the person stands. */
export class Entrance {
  #key: HeldKey | undefined;
  #session: Session | undefined;
  /** The secret, only while the key is endangered. */
  #secret: string | undefined;

  /** @param onOpen It runs before the page hears that the key is back. The session is undefined if the app has no vault. */
  constructor(
    private readonly account: Account,
    private readonly onOpen: (key: HeldKey, session: Session | undefined) => Promise<void>,
  ) {}

  /** The key, once it is back. */
  get key(): HeldKey {
    if (!this.#key) {
      throw ProblemError.of("custody.changed");
    }
    return this.#key;
  }

  /** Forgets the key, and asks the servers where the person stands. It costs no attempt. */
  async look(): Promise<void> {
    this.forget();
    this.#show({ name: "looking" });
    this.#showUnlessBack(stageOf(await this.account.sdk.look(), Date.now()));
  }

  /** Prepares the next try, and shows the attempts and the wait as they are now. */
  async prepare(): Promise<void> {
    try {
      this.#showUnlessBack(stageOf(await this.account.sdk.prepare(), Date.now()));
    } catch {
      // The next try asks the custodians itself, and says what is wrong.
    }
  }

  /** Does what needs no secret while the person types. */
  async readAhead(): Promise<void> {
    return this.#key ? undefined : this.account.sdk.readAhead({ withFolders: true });
  }

  /** Throws if the custodians would not take this as a new secret. */
  checkSecret(secret: string): void {
    throwIfWeak(secret);
  }

  /** @param ownKey Without it, the SDK makes a root. If the person has a vault, it must be the key of that one. */
  async begin(secret: string, ownKey?: Uint8Array): Promise<void> {
    return this.#withSecret(secret, (sdk) => sdk.create(secret, ownKey), true);
  }

  /** @returns Whether the secret has opened a vault. */
  async unlock(secret: string): Promise<boolean> {
    await this.#withSecret(secret, (sdk) => sdk.unlock(secret));
    return this.#session !== undefined;
  }

  /** Goes on with the account that this way unlocks. */
  async enter(way: (sdk: CustodianAccount) => Promise<UnlockedAccount>): Promise<void> {
    const unlocked = await way(this.account.sdk).finally(() => this.account.report(undefined));
    this.forget();
    this.#key = new HeldKey(this.account, unlocked);
    void this.account.busy(() => unlocked.settlement);
    return this.#showKey();
  }

  /** Gives an endangered key to the custodians again, under the same secret. That needs no attempt, and brings all of them back. */
  async renew(): Promise<void> {
    await this.key.change((unlocked) => unlocked.renew(this.#secret ?? ""));
    return this.key.unlocked.vaultError ? this.open("openVault") : this.#showKey();
  }

  /** Opens the vault with the key that is back. If that fails, the key stays, so the person need not type the secret again. */
  async open(way: "openVault" | "undoReset" | "believeVault"): Promise<void> {
    const { account, key } = this;
    // The account keeps the failure, and the next screen shows it.
    await account.busy(async () => account.vaultOptions && key.unlocked[way]()).catch(() => undefined);
    account.report(undefined);
    return this.#showKey();
  }

  /** Zeroes the keys. */
  forget(): void {
    this.#session?.dispose();
    this.#key?.unlocked.dispose();
    this.account.newKeyFile.forget();
    this.#key = this.#session = this.#secret = undefined;
  }

  async #showKey(): Promise<void> {
    const { key } = this;
    const { isEndangered, vaultError } = key.unlocked;
    if (isEndangered) {
      this.#show({ name: "endangered" });
      return;
    }
    this.#secret = undefined;
    try {
      if (vaultError) {
        throw vaultError;
      }
      this.#session?.dispose();
      this.#session = this.account.vaultOptions && new Session(key);
      await this.onOpen(key, this.#session);
      this.#show({ name: "open" });
    } catch (thrown) {
      const problem = problemOf(thrown);
      this.#show({ name: "vaultNotOpen", problem: { ...problem, kind: troubleOf(problem.kind, key.unlocked) } });
    }
  }

  /** After a failure, the page gets the present attempts and wait. But a sign-up keeps its form if a second try can finish it. */
  async #withSecret(secret: string, way: (sdk: CustodianAccount) => Promise<UnlockedAccount>, isSignUp = false): Promise<void> {
    try {
      await withHints(
        secret,
        this.account.inTurn(() => this.enter(way)),
      );
      this.#secret = this.#key?.unlocked.isEndangered ? secret : undefined;
    } catch (thrown) {
      const { kind } = problemOf(thrown);
      if (isSignUp && kind === "custody.hasKey") {
        this.account.publish("isSetUpElsewhere", true);
      }
      if (!isSignUp || kind === "custody.hasKey" || kind === "custody.locked") {
        await (kind === "custody.lost" ? this.look() : this.prepare());
      }
      throw thrown;
    }
  }

  /** A passkey may have been faster than the custodians. */
  #showUnlessBack(stage: Stage): void {
    if (!this.#key) {
      this.#show(stage);
    }
  }

  #show(stage: Stage): void {
    this.account.publish("stage", stage);
  }
}

/** What it means for this key that the vault did not open. */
function troubleOf(kind: ProblemKind, { mayBeginVault, isSigningUp, record }: UnlockedAccount): ProblemKind {
  if (mayBeginVault) {
    // A new person's vault waits until enough custodians have confirmed the key. Unlocking asks them again.
    return kind !== "vault.notFound" ? kind : isSigningUp ? "custody.severalKeys" : "vault.missing";
  }
  return record && (kind === "vault.notFound" || kind === "vault.rootIsChanging") ? "custody.severalKeys" : kind;
}
