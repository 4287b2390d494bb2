import { ProblemError } from "../../bridge/problem.js";
import { withHints } from "../account/hints.js";
import { fileOf } from "../account/key-file.js";
import type { Session } from "../account/session.js";
import { unfinishedMark } from "../theft-mark.js";
import type { TheftStep } from "./theft-rule.js";
import { type TheftChoice, TheftWalk } from "./theft-walk.js";

const FORMER_KEY = "former-key";

/** "My device was stolen". The page asks its questions between {@link look} and the steps. */
export class Theft {
  #walk: TheftWalk | undefined;

  constructor(private readonly session: Session) {}

  async isUnfinished(): Promise<boolean> {
    const { key, vault, account } = this.session;
    if (!key.lastRecovery) {
      return vault.isRootChanging;
    }
    const { contentType, record, leftovers } = key.lastRecovery;
    if (vault.isRootChanging || (await account.device.read()).stolen === record.id) {
      return true;
    }
    if (!unfinishedMark(contentType, (await key.recovered.settlement).leftovers)) {
      return false;
    }
    // The walk may have ended since that recovery.
    const now = await key.custody.describe();
    return unfinishedMark(contentType, now.record ? now.leftovers : leftovers) !== undefined;
  }

  async look(secret: string): Promise<TheftChoice> {
    const { key, vault, account } = this.session;
    this.#walk = await account.inTurn(() => withHints(secret, TheftWalk.look(key, vault, secret, account.reporting)));
    return this.#walk.choice;
  }

  /** The key that {@link begin} or a move replaces. */
  presentKey(): File {
    return fileOf(this.session.key.root, FORMER_KEY);
  }

  /** The key that {@link goOn} destroys. */
  async formerKey(secret: string): Promise<File> {
    const walk = this.#looked;
    const read = (): Promise<File> => walk.readFormer(secret, (key) => fileOf(key, FORMER_KEY));
    return this.session.account.inTurn(() => withHints(secret, read()));
  }

  async begin(newSecret: string, onStep: (step: TheftStep) => void): Promise<void> {
    const { key, account } = this.session;
    return this.#run(async (walk) => {
      // The first step leaves no trace of the walk at the servers. A browser that cannot store the note must still go on.
      await account.device.note({ stolen: key.recovered.record.id }).catch(() => undefined);
      await walk.begin(newSecret, onStep);
    });
  }

  async goOn(onStep: (step: TheftStep) => void): Promise<void> {
    return this.#run((walk) => walk.goOn(onStep));
  }

  get #looked(): TheftWalk {
    if (!this.#walk) {
      throw ProblemError.of("custody.changed");
    }
    return this.#walk;
  }

  /** What a walk has found holds for one run only. */
  async #run(work: (walk: TheftWalk) => Promise<void>): Promise<void> {
    const walk = this.#looked;
    this.#walk = undefined;
    return this.session.account.inTurn(() => this.session.change(() => work(walk)));
  }
}
