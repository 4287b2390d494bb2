import { isVaultInUse, type Starts, type UnlockedAccount } from "@custodian/client/account";
import type { LockOut } from "@custodian/client/new-key";
import { ProblemError } from "../../bridge/problem.js";
import type { Account } from "../account/account.js";
import { fileOf, type KeySource, withKeyIn } from "../account/key-file.js";
import type { Entrance } from "./entrance.js";

export interface VaultState {
  /** False if there is none, or if a reset has set it aside. */
  readonly isInUse: boolean;
  readonly resetTime: Date | undefined;
}

/** The ways on for a person who cannot get in. None of them loses a key or a vault. */
export class Rescue {
  constructor(
    private readonly account: Account,
    private readonly entrance: Entrance,
  ) {}

  /** It costs no attempt. */
  async keys(): Promise<Starts> {
    return this.account.sdk.starts();
  }

  /** Goes on under a number that the person has picked. */
  async choose(number: number): Promise<void> {
    this.account.sdk.chooseStart(number);
    return this.entrance.look();
  }

  /** Throws unless the file can be kept, and opens the person's vault if they have one. */
  async checkKey(file: Blob): Promise<void> {
    if (!(await withKeyIn(file, (key) => this.account.sdk.fitsVault(key)))) {
      throw ProblemError.of("key.other");
    }
  }

  /** Whether {@link changeSecret} works. Otherwise the person needs a fresh start. */
  async canChangeSecret(file: KeySource): Promise<boolean> {
    return this.account.inTurn(async () => {
      const unlocked = await this.#unlockWith(file);
      return unlocked.canChangeForgottenSecret().finally(() => unlocked.dispose());
    });
  }

  /** Gives the key in this file a new secret in place of the forgotten one, and unlocks. */
  async changeSecret(file: KeySource, secret: string): Promise<void> {
    const withNewSecret = async (): Promise<UnlockedAccount> => {
      const unlocked = await this.#unlockWith(file);
      await unlocked.changeForgottenSecret(secret).catch((thrown: unknown) => {
        unlocked.dispose();
        throw thrown;
      });
      return unlocked;
    };
    return this.account.inTurn(() => this.entrance.enter(withNewSecret));
  }

  /** Keeps the person's own key under a new secret. The keys under other numbers stay. */
  async keep(file: KeySource, secret: string, number?: number): Promise<void> {
    const { sdk } = this.account;
    if (number === undefined) {
      return withKeyIn(file, (key) => this.entrance.begin(secret, key));
    }
    sdk.chooseStart(number);
    return this.keep(file, secret).finally(() => sdk.chooseStart(undefined));
  }

  /** It needs only the login, so it works also for a person who cannot get in. */
  async signOutOthers(): Promise<LockOut> {
    return (await import("./rescue-calls.js")).lockOut(this.account.sdk.servers);
  }

  async vault(): Promise<VaultState> {
    const { vaultOptions } = this.account;
    const found = vaultOptions && (await (await import("./rescue-calls.js")).VaultClient.describe(vaultOptions));
    return { isInUse: found ? isVaultInUse(found, Date.now()) : false, resetTime: found?.resetTime };
  }

  /** Asks the vault to set the account aside after a wait, so that a new one can begin. */
  async reset(): Promise<void> {
    await (await import("./rescue-calls.js")).VaultClient.reset(this.account.vaultOptionsOrThrow());
  }

  /** The key that is back, for a person who has just typed their secret, or who needs none. */
  keyFile(): File {
    return fileOf(this.entrance.key.root, this.account.owner, this.account.vaultOptions ? "vault-key" : "private-key");
  }

  async #unlockWith(file: KeySource): Promise<UnlockedAccount> {
    return withKeyIn(file, (key) => this.account.sdk.unlockWithKey(key, { level: "custodians" }));
  }
}
