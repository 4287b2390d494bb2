import { Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import type { Session } from "../account/session.js";
import { isSameAccount, userOf } from "../formats/forms.js";
import { hybridKeys } from "../formats/keyring.js";
import { readHybridKeySlot } from "../formats/slot.js";
import { putSigned, removeSigned } from "./slots.js";

/** The user's hybrid key. Once it is published, others share with the user so that a quantum computer cannot read it later. */
export class HybridKey {
  readonly #session: Session;

  /** @internal */
  constructor(session: Session) {
    this.#session = session;
  }

  /** Asks the vault whether others get the user's own key. A foreign one, which a thief of the user's keys can sign, does not count. */
  async isPublished(): Promise<boolean> {
    const slot = await this.findSlot();
    return slot !== undefined && isSameAccount(slot, this.#session.account) && slot.key === (await this.#ownKey());
  }

  /** Replaces any other key. A new account has one by default. */
  async publish(): Promise<void> {
    await this.#put(false);
  }

  /** Has others encrypt for the classical key again. The user still reads what was shared for the hybrid key. */
  async remove(): Promise<void> {
    await this.#session.refresh();
    const id = (await this.findSlot())?.id;
    if (id) {
      await removeSigned(this.#session, id);
    }
  }

  /**
   * Also replaces a foreign key. The caller's own work matters more, so a failure throws nothing.
   * @param isNewAccount The session has just created the account, which therefore has no hybrid key.
   * @internal
   */
  async publishIfMissing(isNewAccount = false): Promise<void> {
    try {
      if (!this.#session.isReadOnly && (isNewAccount || !(await this.isPublished()))) {
        await this.#put(isNewAccount);
      }
    } catch {
      // Others share with the classical key meanwhile.
    }
  }

  /** @internal The slot that the vault shows, if the account's present key has signed it. */
  async findSlot(): Promise<ReturnType<typeof readHybridKeySlot>> {
    const { calls, account } = this.#session;
    const { hybridKey } = await calls.unary(Vault.method.getKeys, userOf(account));
    const isSigned = await hybridKeys.isSignedBy(hybridKey, (await this.#session.openKeyring()).signing);
    return isSigned ? readHybridKeySlot(hybridKey) : undefined;
  }

  async #put(isFresh: boolean): Promise<void> {
    const session = this.#session;
    const sign: Parameters<typeof putSigned>[2] = async (place, signing) => ({
      jws: await hybridKeys.sign({ ...place, key: await this.#ownKey(), time: session.calls.now }, signing),
    });
    await session.inTurn((turn) => putSigned(session, turn, sign, isFresh));
  }

  async #ownKey(): Promise<string> {
    const { publicKeyOf } = await import("../formats/hybrid-jwe.js");
    return publicKeyOf({ kty: "hybrid", own: (await this.#session.openKeyring()).own, vault: this.#session.account.vault }).key;
  }
}
