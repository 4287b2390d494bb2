import { madeFor } from "@custodian/client/new-key";
import { ProblemError } from "../../bridge/problem.js";
import { type Locked, lockedStage } from "../../bridge/stage.js";
import { withHints } from "../account/hints.js";
import { type Holders, holdersOf } from "../account/holders.js";
import { fileOf, isSameKey } from "../account/key-file.js";
import type { HeldKey } from "../account/session.js";

/** What a person can do with their key at the custodians. It needs no vault. */
export class Key {
  constructor(private readonly key: HeldKey) {}

  /** It costs no attempt. */
  async holders(): Promise<Holders> {
    const { custody, lastRecovery } = this.key;
    return holdersOf(custody.custodians, await custody.describe(), lastRecovery?.record);
  }

  /** The attempts and the wait as they are now. */
  async attempts(): Promise<Locked> {
    const found = await (await this.key.account.custody()).describe();
    const stage = lockedStage(found, Date.now());
    if (!stage) {
      throw found.absence ?? ProblemError.of("custody.noKey");
    }
    return stage;
  }

  hasTypedSecret(): boolean {
    return this.key.lastRecovery !== undefined;
  }

  /** False after a passkey, a spare file or a tab's record. */
  isFromHolder(): boolean {
    return this.key.isFromHolder;
  }

  /** Only the first line of a spare file tells that the service knows its key. */
  spareOfService(): File {
    if (madeFor(this.key.root) !== "service") {
      throw ProblemError.of("key.noSpare");
    }
    return fileOf(this.key.root, "key");
  }

  /** Makes the person show that they know the secret. An open tab alone must not be enough to change or destroy the key. */
  async confirm(secret: string): Promise<void> {
    return this.key.account.inTurn(() => withHints(secret, this.#recover(secret)));
  }

  async download(secret: string): Promise<File> {
    await this.confirm(secret);
    return fileOf(this.key.root, "key");
  }

  /**
   * Call {@link confirm} first. After a crash, the former secret or the new one unlocks, and the new one finishes the change.
   * @returns Whether the change is known to be finished. If not, the person should keep both secrets until the new one has unlocked.
   */
  async changeSecret(next: string): Promise<boolean> {
    const { account, custody } = this.key;
    return account.inTurn(async () => {
      const { recovered } = this.key;
      await custody.replace(recovered, recovered.privateKey, next, account.reporting);
      // The new secret counts by now. So a failure here must not look as if the change had failed.
      return this.#recover(next).then(
        async () => (await this.key.recovered.settlement).leftovers.every(({ isHeld }) => !isHeld),
        () => false,
      );
    });
  }

  /** Brings the key to the custodians that lack it. Whenever this breaks off, the same secret unlocks. */
  async renew(secret: string): Promise<void> {
    const { account, custody } = this.key;
    return account.inTurn(async () => {
      await withHints(secret, this.#recover(secret));
      await custody.renew(this.key.recovered, secret, account.reporting);
      await this.#recover(secret);
    });
  }

  /** Recovers the key that this tab has. Another tab may have put it under another secret. */
  async #recover(secret: string): Promise<void> {
    const { account, custody, root } = this.key;
    const accept = (key: Uint8Array): boolean => isSameKey(key, root);
    const recovered = await custody.recover(secret, { ...account.reporting, accept });
    await recovered.settlement;
    if (!recovered.isAccepted) {
      recovered.dispose();
      throw ProblemError.of("custody.changed");
    }
    this.key.keep(recovered);
    // After a passkey, this is the first time that the number has proved right.
    await account.rememberRestart().catch(() => undefined);
  }
}
