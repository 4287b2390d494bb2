import type { PasskeyTouch } from "@custodian/client/passkey";
import { ProblemError } from "../../bridge/problem.js";
import { isSameKey, keyIn } from "../account/key-file.js";
import type { Session } from "../account/session.js";
import { Passkeys } from "./passkeys.js";

/**
 * `due`: the person should practise it. `fewAttempts`: the same, but they cannot afford a miss. `renewalDue`: a renewal needs it. `lost`: no
 * secret would bring the key back. `closed`: the same, because custodians have closed. `outdatedSet`: it works, and the app cannot change
 * or renew the key. `renewalUnchecked`: the key has not come back since a renewal.
 */
export type SecretStatus = "fine" | "due" | "fewAttempts" | "renewalDue" | "renewalUnchecked" | "lost" | "closed" | "outdatedSet";

/** Keeps the secret alive, above all for a person who does not type it. Each `now` is the page's time. */
export class SecretPractice {
  constructor(private readonly session: Session) {}

  /** It costs no attempt. */
  async standing(now: number): Promise<SecretStatus> {
    const { account, key, vault } = this.session;
    const { isFromHolder, hasSecret } = key.unlocked;
    if (!hasSecret) {
      return "fine";
    }
    const kinds = (await key.attention()).map(({ kind }) => kind);
    if (kinds.includes("keyNotKept")) {
      return this.#whyNotKept();
    }
    if (kinds.includes("outdatedSet")) {
      return "outdatedSet";
    }
    if (kinds.includes("renewalUnchecked")) {
      return "renewalUnchecked";
    }
    // An interrupted renewal leaves two records. The secret finishes it.
    if (kinds.includes("renewalDue") || (kinds.includes("leftover") && !isFromHolder)) {
      return "renewalDue";
    }
    if (isFromHolder || kinds.includes("unchecked") || (await vault.slots.list()).length === 0) {
      return "fine";
    }
    const { practicePutOff = 0 } = await account.device.read();
    const { status, hasAttemptsToSpare } = await key.unlocked.practice({ putOff: new Date(practicePutOff), now: new Date(now) });
    return status !== "due" ? "fine" : hasAttemptsToSpare ? "due" : "fewAttempts";
  }

  /** Whether the person can afford a wrong secret. An outage is an error, so that nobody is sent to a new secret because of it. */
  async hasAttemptsToSpare(): Promise<boolean> {
    const { status, hasAttemptsToSpare } = await this.session.key.unlocked.practice();
    if (status === "unknown" && !hasAttemptsToSpare) {
      throw ProblemError.of("custody.tooFew");
    }
    return hasAttemptsToSpare;
  }

  async putOff(now: number): Promise<void> {
    return this.session.account.device.note({ practicePutOff: now });
  }

  /** Whether a new secret can take the forgotten one's place. Otherwise the person needs a fresh start. */
  async canChangeSecret(): Promise<boolean> {
    return this.session.key.unlocked.canChangeForgottenSecret();
  }

  /** Throws unless the file has the key. */
  async checkSpare(file: Blob): Promise<void> {
    const shown = await keyIn(file);
    const isSame = isSameKey(shown, this.session.key.root);
    shown.fill(0);
    if (!isSame) {
      throw ProblemError.of("key.other");
    }
  }

  /**
   * @param proof A passkey, or the spare key. With a secret of their own, anybody at an open tab could replace or destroy the key.
   * @param number That of a fresh start, if the person needs one.
   */
  async replaceSecret(proof: PasskeyTouch | Blob, secret: string, number: number | undefined): Promise<void> {
    await (proof instanceof Blob ? this.checkSpare(proof) : new Passkeys(this.session).confirm(proof));
    await this.session.key.change<unknown>((unlocked) =>
      number === undefined ? unlocked.changeForgottenSecret(secret) : unlocked.freshStart(secret, number),
    );
  }

  async #whyNotKept(): Promise<SecretStatus> {
    const { custody, level, unlocked } = this.session.key;
    if (custody.custodians.gone.length > 0 && !(await custody.describe()).record) {
      return "closed";
    }
    // This person has chosen a key file over the custodians.
    return level === "own" && unlocked.isFromHolder ? "fine" : "lost";
  }
}
