import type { PasskeyTouch } from "@custodian/client/passkey";
import { ProblemError } from "../../bridge/problem.js";
import { isSameKey, keyIn } from "../account/key-file.js";
import type { Session } from "../account/session.js";
import { Passkeys } from "./passkeys.js";
import { isPracticeDue } from "./rules.js";

/**
 * `due`: the person should practise it. `renewalDue`: a renewal needs it. `lost`: no secret would bring the key back. `closed`: the same,
 * because custodians have closed. `outdatedSet`: it works, and the app cannot change or renew the key. `renewalUnchecked`: the key has not
 * come back since a renewal.
 */
export type SecretStatus = "fine" | "due" | "renewalDue" | "renewalUnchecked" | "lost" | "closed" | "outdatedSet";

/** Keeps the secret alive, above all for a person who does not type it. Each `now` is the page's time. */
export class SecretPractice {
  constructor(private readonly session: Session) {}

  /** It costs no attempt. */
  async standing(now: number): Promise<SecretStatus> {
    const { account, key, vault } = this.session;
    const { record, isFromHolder, hasSecret } = key.unlocked;
    if (record) {
      await account.device.note({ secretTyped: now });
    }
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
    const slots = isFromHolder || kinds.includes("unchecked") ? [] : await vault.slots.list();
    const since = Math.min(...slots.map(({ added }) => added.getTime()));
    return slots.length > 0 && (await this.#isDue(since, now)) ? "due" : "fine";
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

  /** The custodians' logs know when the secret was typed on other devices, or before this browser lost its notes. */
  async #isDue(since: number, now: number): Promise<boolean> {
    const { account, key } = this.session;
    const { secretTyped = 0, practicePutOff: putOff } = await account.device.read();
    if (!isPracticeDue({ since, typed: [secretTyped], putOff }, now)) {
      return false;
    }
    const { events } = await key.custody.history();
    // A few lying custodians must not be able to silence the question.
    const last = events.find(({ kind, nodes }) => kind === "recovered" && nodes.length >= key.custody.custodians.threshold)?.time.getTime();
    const isDue = isPracticeDue({ since, typed: [last ?? 0] }, now);
    if (!isDue) {
      await account.device.note({ secretTyped: last });
    }
    return isDue;
  }
}
