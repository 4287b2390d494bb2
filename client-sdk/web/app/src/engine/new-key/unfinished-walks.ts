import type { UnfinishedWalk } from "../../bridge/walk.js";
import type { Session } from "../account/session.js";

/** What the app knows about walks, outside of one. */
export class UnfinishedWalks {
  constructor(private readonly session: Session) {}

  async unfinished(): Promise<UnfinishedWalk> {
    const { hasFormerKeys, isFromBeforeNewKey, isRootChanging } = this.session.vault;
    const isTheft = await this.session.key.unlocked.isTheftUnfinished();
    const attention = isFromBeforeNewKey ? await this.session.key.attention() : [];
    const isAbandoned = attention.some(({ kind, next }) => kind === "beforeNewKey" && next === "unlockAgain");
    return { hasLastSteps: hasFormerKeys, isFromBeforeNewKey, isAbandoned, hasTwoRoots: isRootChanging, isTheft };
  }

  async noteTheft(): Promise<void> {
    return this.session.key.unlocked.noteTheft();
  }

  /** Whether the custodians keep a key, although only the person should have one. */
  async isLeftWithCustodians(): Promise<boolean> {
    const { key } = this.session;
    return key.level === "own" && (await key.attention()).some(({ kind }) => kind === "formerKey");
  }
}
