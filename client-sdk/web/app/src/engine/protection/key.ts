import type { Attention } from "@custodian/client/account";
import { madeFor } from "@custodian/client/new-key";
import { ProblemError, throwIfOffline } from "../../bridge/problem.js";
import { type LockedStage, lockedStage } from "../../bridge/stage.js";
import { withHints } from "../account/hints.js";
import { areEnoughForChange, type CustodyStatus, custodyStatusOf } from "../account/custody-status.js";
import { fileOf } from "../account/key-file.js";
import type { HeldKey } from "../account/session.js";

/** What a person can do with their key at the custodians. It needs no vault. */
export class KeyActions {
  constructor(private readonly key: HeldKey) {}

  /** It costs no attempt. It waits for a renewal in the background, which would look like an unfinished change. */
  async custodyStatus(): Promise<CustodyStatus> {
    const { custody, unlocked } = this.key;
    await unlocked.idle();
    const description = await custody.describe();
    throwIfOffline(description.nodes.values());
    return custodyStatusOf(custody.custodians, description, unlocked.record);
  }

  /** Whether enough custodians answer to store a new secret. It costs no attempt. */
  async canChange(): Promise<boolean> {
    return areEnoughForChange(this.key.custody.custodians, (await this.custodyStatus()).custodians);
  }

  /** The warnings that name custodians. They cost no attempt. */
  async warnings(): Promise<Attention[]> {
    const all = this.key.unlocked.hasSecret ? await this.key.attention() : [];
    return all.filter(({ custodians = [] }) => custodians.length > 0);
  }

  /** The attempts and the wait as they are now. */
  async attempts(): Promise<LockedStage> {
    return lockedStage(await this.key.account.sdk.prepare(), Date.now());
  }

  hasTypedSecret(): boolean {
    return this.key.unlocked.record !== undefined;
  }

  /** False after a passkey, a spare file or a tab's record. */
  isFromHolder(): boolean {
    return this.key.unlocked.isFromHolder;
  }

  /** Only the first line of a spare file tells that the service knows its key. */
  spareOfService(): File {
    if (madeFor(this.key.root) !== "service") {
      throw ProblemError.of("key.noSpare");
    }
    return fileOf(this.key.root, this.key.account.owner);
  }

  /** Makes the person show that they know the secret. An open tab alone must not be enough to change or destroy the key. */
  async confirm(secret: string): Promise<void> {
    return this.key.change((unlocked) => withHints(secret, unlocked.confirm(secret)));
  }

  async download(secret: string): Promise<File> {
    await this.confirm(secret);
    return fileOf(this.key.root, this.key.account.owner);
  }

  /**
   * Call {@link confirm} first.
   * @returns Whether the change is known to be finished. If not, the person should keep both secrets until the new one has unlocked.
   */
  async changeSecret(next: string): Promise<boolean> {
    return this.key.change((unlocked) => unlocked.changeSecret(next));
  }

  /** After a failed change: false if the secret has certainly not changed. */
  mayHaveNewSecret(): boolean {
    return this.key.unlocked.mayHaveNewSecret;
  }

  /** Brings the key to the present custodians. */
  async renew(secret: string): Promise<void> {
    return this.key.change((unlocked) => withHints(secret, unlocked.renew(secret)));
  }
}
