import { Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import type { Session } from "../account/session.js";
import { VaultError } from "../errors.js";
import { userOf } from "../formats/forms.js";
import { hybridKeys } from "../formats/keyring.js";
import { readHybridKeySlot } from "../formats/slot.js";
import { isTooOld, putSigned, removeSigned } from "./slots.js";

/** The user's hybrid key. Once it is published, others share with the user so that a quantum computer cannot read it later. */
export class HybridKey {
  readonly #session: Session;

  /** @internal */
  constructor(session: Session) {
    this.#session = session;
  }

  /** Asks the vault whether others get the key. */
  async isPublished(): Promise<boolean> {
    return (await this.#find()) !== undefined;
  }

  /** Tell the user first that their programs of version 1.4 or earlier will not show what is shared for this key. */
  async publish(): Promise<void> {
    const session = this.#session;
    const { publicKeyOf } = await import("../formats/hybrid-jwe.js");
    try {
      await session.inTurn((turn) =>
        putSigned(session, turn, async (place, signing) => {
          const { key } = publicKeyOf({ kty: "hybrid", own: (await session.openKeyring()).own, vault: place.vault });
          return { jws: await hybridKeys.sign({ ...place, key, time: session.calls.now }, signing) };
        }),
      );
    } catch (thrown) {
      throw isTooOld(thrown) ? new VaultError("refused", "the vault is too old for hybrid keys; its operator must upgrade it") : thrown;
    }
  }

  /** Has others encrypt for the classical key again. The user still reads what was shared for the hybrid key. */
  async remove(): Promise<void> {
    await this.#session.refresh();
    const id = await this.#find();
    if (id) {
      await removeSigned(this.#session, id);
    }
  }

  /**
   * The caller's own work matters more, so a failure throws nothing.
   * @internal
   */
  async publishIfMissing(): Promise<void> {
    try {
      if (!this.#session.isReadOnly && !(await this.isPublished())) {
        await this.publish();
      }
    } catch {
      // Others share with the classical key meanwhile.
    }
  }

  /** The id of the slot that the vault shows, if the account's present key has signed it. */
  async #find(): Promise<string | undefined> {
    const { calls, account } = this.#session;
    const { hybridKey } = await calls.unary(Vault.method.getKeys, userOf(account));
    const isSigned = await hybridKeys.isSignedBy(hybridKey, (await this.#session.openKeyring()).signing);
    return isSigned ? readHybridKeySlot(hybridKey)?.id : undefined;
  }
}
