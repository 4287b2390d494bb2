import { madeFor } from "@custodian/client/new-key";
import { hasChores, hasSpareKey, isHidden, type SafetyStatus } from "../../bridge/safety.js";
import type { Session } from "../account/session.js";

/** The part of a person's standing that their vault shows. The custodians know of sheets and addresses. */
export class Safety {
  constructor(private readonly session: Session) {}

  async read(): Promise<SafetyStatus & { canHaveSheet: boolean }> {
    const { account, key, vault } = this.session;
    const passkey = key.level === "service" ? undefined : (await vault.slots.list()).length > 0;
    const chores = hasChores(await account.device.read(), Date.now()) && (await this.#chores());
    return { ...chores, passkey, canHaveSheet: madeFor(key.root) !== undefined };
  }

  /** The card waits until there is something to lose. */
  async isCardDue(): Promise<boolean> {
    const { account, vault } = this.session;
    return vault.list().length > 0 && !isHidden(await account.device.read(), Date.now());
  }

  async hideCard(): Promise<void> {
    return this.session.account.device.note({ safetyHidden: Date.now() });
  }

  /** Whoever came in by another way may have forgotten the secret. */
  isOpenWithoutSecret(): boolean {
    const { level, unlocked } = this.session.key;
    return level === "custodians" && !unlocked.isFromHolder;
  }

  async hasSpareKey(): Promise<boolean> {
    return hasSpareKey(await this.session.account.device.read());
  }

  async noteSpareKey(): Promise<void> {
    return this.session.account.device.note({ spareKeySaved: Date.now() });
  }

  async #chores(): Promise<SafetyStatus> {
    const { contacts, shares, now } = this.session.vault;
    const given = await shares.list();
    return {
      contacts: (await contacts.list()).length > 0 ? (await contacts.unconfirmed()).length === 0 : undefined,
      shares: given.length > 0 ? given.some(({ withdrawn, until }) => !withdrawn && until > now) : undefined,
    };
  }
}
