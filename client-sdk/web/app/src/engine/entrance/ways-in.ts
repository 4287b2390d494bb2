import { AccountError, type CustodianAccount, type UnlockedAccount } from "@custodian/client/account";
import { madeFor, makeRoot } from "@custodian/client/new-key";
import { ProblemError, problemOf } from "../../bridge/problem.js";
import type { Account } from "../account/account.js";
import { keyIn, type KeySource, withKeyIn } from "../account/key-file.js";
import type { Entrance } from "./entrance.js";

/** The ways into a vault that need no secret: the service's key, and a key file. */
export class WaysIn {
  constructor(
    private readonly account: Account,
    private readonly entrance: Entrance,
  ) {}

  async beginWithService(): Promise<void> {
    return this.#begin((sdk) => sdk.createWithService());
  }

  async openWithService(): Promise<void> {
    return this.account
      .inTurn(() => this.entrance.enter((sdk) => sdk.unlockWithService()))
      .catch((thrown: unknown) => {
        // Another device has moved up since the screen was drawn.
        return thrown instanceof AccountError && thrown.problem === "notAtService" ? this.entrance.look() : Promise.reject(thrown as Error);
      });
  }

  /** Only then may somebody who has a key with the custodians use the service's key. */
  async isMoveBrokenOff(): Promise<boolean> {
    return this.account.sdk.isMoveBrokenOff();
  }

  newKeyFile(): File {
    this.account.newKeyFile.hold(makeRoot("own"));
    return this.account.newKeyFile.file(this.account.owner);
  }

  /** Nothing is stored before the key has come back from its file. */
  async beginWithFile(file: Blob): Promise<void> {
    const root = await this.account.newKeyFile.takeBack(file);
    return this.#begin((sdk) => sdk.createWithKey(root)).finally(() => root.fill(0));
  }

  async openWithFile(file: KeySource): Promise<void> {
    return withKeyIn(file, (key) => this.account.busy(() => this.entrance.enter((sdk) => sdk.unlockWithKey(key))));
  }

  /** Custodians would add nothing to a key that the service knows, and would lower the level of one that only the person has. */
  async isForCustodians(file: Blob): Promise<boolean> {
    const key = await keyIn(file);
    const level = madeFor(key) ?? "custodians";
    key.fill(0);
    return level === "custodians" && this.account.firstCustody !== undefined;
  }

  async #begin(way: (sdk: CustodianAccount) => Promise<UnlockedAccount>): Promise<void> {
    try {
      await this.account.inTurn(() => this.entrance.enter(way));
    } catch (thrown) {
      if (problemOf(thrown).kind !== "custody.hasKey") {
        throw thrown;
      }
      this.account.publish("isSetUpElsewhere", true);
      await this.entrance.look();
      throw ProblemError.of("cancelled");
    }
  }
}
