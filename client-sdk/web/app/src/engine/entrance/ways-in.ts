import { isBeingReplaced, madeFor, makeRoot } from "@custodian/client/new-key";
import { ProblemError } from "../../bridge/problem.js";
import type { New } from "../../bridge/stage.js";
import type { Account } from "../account/account.js";
import { atService, describeAt, lookAfter } from "../account/at-service.js";
import { keyIn, type KeySource } from "../account/key-file.js";
import { type Entrance, loadVaultClient, type Opening } from "./entrance.js";

/** The ways into a vault that need no secret: the service's key, and a key file. */
export class WaysIn {
  constructor(
    private readonly account: Account,
    private readonly entrance: Entrance,
  ) {}

  /** A crash before the enrolment leaves nothing. After it, the login opens as usual. */
  async beginWithService(): Promise<void> {
    const { account } = this;
    return account.inTurn(async () => {
      if (!(await this.#requireNew()).mayUseService) {
        throw ProblemError.of("serviceFails");
      }
      // This browser may remember the level of a vault that was deleted elsewhere.
      await account.device.note({ level: "service" });
      const root = makeRoot("service");
      await atService(account.serviceOrThrow().enroll(root)).finally(() => root.fill(0));
      await this.#recover({ beginsVault: true });
    });
  }

  async openWithService(): Promise<void> {
    return this.account.inTurn(async () => {
      // Another device may have moved up since the screen was drawn.
      const isAllowed = (await this.entrance.findStage()).name === "service" || (await this.isMoveBrokenOff());
      return isAllowed ? this.#recover() : this.entrance.look();
    });
  }

  /** Only then may somebody who has a key with the custodians use the service's key. The vault can only be read with it. */
  async isMoveBrokenOff(): Promise<boolean> {
    const { account } = this;
    const service = await account.serviceUnlessLeft();
    return (
      service !== undefined &&
      (await (await loadVaultClient()).describe(account.vaultOptionsOrThrow())).isRootChanging &&
      (await describeAt(service)).record !== undefined
    );
  }

  newKeyFile(): File {
    this.account.newKeyFile.hold(makeRoot("own"));
    return this.account.newKeyFile.file();
  }

  /** Nothing is stored before the key has come back from its file. */
  async beginWithFile(file: Blob): Promise<void> {
    return this.account.inTurn(async () => {
      await this.#requireNew();
      const root = await this.account.newKeyFile.takeBack(file);
      await this.entrance.hold({ root, level: "own", isFromHolder: true, mayBeginVault: true }, { beginsVault: true });
    });
  }

  async openWithFile(file: KeySource): Promise<void> {
    const root = await keyIn(file);
    try {
      if (!(await this.entrance.fitsVault(root))) {
        throw ProblemError.of("key.other");
      }
      await this.account.busy(() => this.entrance.enterWith(root, { isFile: true }));
    } finally {
      root.fill(0);
    }
  }

  /** Custodians would add nothing to a key that the service knows, and would lower the level of one that only the person has. */
  async isForCustodians(file: Blob): Promise<boolean> {
    const key = await keyIn(file);
    const level = madeFor(key) ?? "custodians";
    key.fill(0);
    return level === "custodians" && this.account.firstCustody !== undefined;
  }

  /** Another tab or device may have been faster. */
  async #requireNew(): Promise<New> {
    const stage = await this.entrance.findStage();
    if (stage.name !== "new") {
      await this.entrance.look();
      throw ProblemError.of("cancelled");
    }
    return stage;
  }

  async #recover(opening?: Opening): Promise<void> {
    const { account, entrance } = this;
    const service = account.serviceOrThrow();
    const { leftovers } = await describeAt(service);
    const choosing = leftovers.length > 0 ? { accept: (key: Uint8Array) => entrance.fitsVault(key) } : {};
    const recovered = await atService(service.recover(choosing));
    const held = { root: recovered.privateKey.slice(), mayBeginVault: !isBeingReplaced(recovered) };
    // A node that hangs must not delay the opening.
    void lookAfter(account, service, recovered);
    await entrance.hold({ ...held, level: "service", isFromHolder: true }, opening);
  }
}
