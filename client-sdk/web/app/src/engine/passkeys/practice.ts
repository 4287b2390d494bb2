import { madeFor } from "@custodian/client/new-key";
import type { PasskeyTouch } from "@custodian/client/passkey";
import { ProblemError } from "../../bridge/problem.js";
import { isSameKey, keyIn } from "../account/key-file.js";
import type { Session } from "../account/session.js";
import { canChangeSecret, changeSecret } from "../entrance/rescue-calls.js";
import { Key } from "../protection/key.js";
import { Passkeys } from "./passkeys.js";
import { isPracticeDue } from "./rules.js";

/** `lost`: no secret would bring the key back. */
export type SecretStanding = "fine" | "due" | "lost";

/** Keeps the secret alive for a person who unlocks with a passkey. Each `now` is the page's time. */
export class Practice {
  constructor(private readonly session: Session) {}

  /** It costs no attempt. */
  async standing(now: number): Promise<SecretStanding> {
    const { account, key, vault } = this.session;
    if (key.lastRecovery) {
      await account.device.note({ secretTyped: now });
    }
    const slots = key.isFromHolder || !this.#hasSecret() ? [] : await vault.slots.list();
    if (slots.length === 0) {
      return "fine";
    }
    const { absence, isExhausted } = await key.custody.describe();
    if (absence) {
      return absence.name === "RecordNotFoundError" ? "lost" : "fine";
    }
    const since = Math.min(...slots.map(({ added }) => added.getTime()));
    return isExhausted ? "lost" : (await this.#isDue(since, now)) ? "due" : "fine";
  }

  async putOff(now: number): Promise<void> {
    return this.session.account.device.note({ practicePutOff: now });
  }

  /** Whether a new secret can take the forgotten one's place. Otherwise the person needs a fresh start. */
  async canChangeSecret(): Promise<boolean> {
    const { account, key } = this.session;
    return this.#hasSecret() && canChangeSecret(account, key.root);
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
    const { account, key } = this.session;
    await (proof instanceof Blob ? this.checkSpare(proof) : new Passkeys(this.session).confirm(proof));
    if (!this.#hasSecret()) {
      throw ProblemError.of("custody.changed");
    }
    if (number !== undefined) {
      return this.#startOver(secret, number);
    }
    const recovered = await changeSecret(account, key.root, secret);
    if (recovered) {
      key.keep(recovered);
    }
  }

  /** Keeps the same key under another number. A crash before the enrolment leaves nothing, and after it the new secret unlocks. */
  async #startOver(secret: string, number: number): Promise<void> {
    const { account, key } = this.session;
    await account.inTurn(async () => {
      account.chooseRestart(number);
      try {
        const custody = await account.patientCustody();
        await custody.enroll(key.root, secret, account.reporting);
        await account.rememberRestart();
        key.keep({ root: key.root.slice(), level: "custodians", isFromHolder: false, mayBeginVault: false }, custody);
      } finally {
        account.chooseRestart(undefined);
      }
    });
    await new Key(key).confirm(secret);
  }

  /** A key that was made for custodians counts also if they have lost it. */
  #hasSecret(): boolean {
    const { account, key } = this.session;
    return account.firstCustody !== undefined && (key.level === "custodians" || madeFor(key.root) === "custodians");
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
