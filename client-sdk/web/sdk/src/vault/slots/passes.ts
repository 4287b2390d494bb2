import { equalBytes, zero } from "../../base/bytes.js";
import { rootIsChanging, type Session } from "../account/session.js";
import { VaultError } from "../errors.js";
import { keyOfRoot } from "../formats/keyring.js";
import { SHORTEST_ROOT } from "../formats/root.js";
import type { HeldPass, Pass } from "../formats/slot.js";
import { putSigned, removeSigned, signedPasses, verifiedSlots } from "./slots.js";

/** A pass and the sheet that it belongs to. */
export type SheetPass = Pick<Pass, "set" | "record" | "key">;

/**
 * The passes of the account's recovery sheets (sheets.md, section 6). The entry point sheets reaches the vault only through this object,
 * so an app without a vault loads none of its code.
 */
export class Passes {
  readonly #session: Session;

  constructor(session: Session) {
    this.#session = session;
  }

  /** Whether the vault is open with exactly these bytes. */
  async isRoot(root: Uint8Array): Promise<boolean> {
    const key = root.length >= SHORTEST_ROOT ? keyOfRoot(root, this.#session.account.vault) : undefined;
    return this.#session.inTurn((turn) => Promise.resolve(key !== undefined && equalBytes(key, turn.key))).finally(() => zero(key));
  }

  /** Whether the account has one root now, and has replaced the keys that this root names. */
  async isSettled(): Promise<boolean> {
    await this.#session.refresh();
    return !this.#session.isReadOnly;
  }

  /** @throws {VaultError} A new sheet must not hold this root. */
  async requireRoot(root: Uint8Array): Promise<void> {
    if (!(await this.isSettled())) {
      throw rootIsChanging();
    }
    if (!(await this.isRoot(root))) {
      throw new VaultError("wrongRoot", "a recovery sheet takes only the root with which the vault is open");
    }
  }

  async list(signal?: AbortSignal): Promise<HeldPass[]> {
    return (await verifiedSlots(this.#session, signal)).passes;
  }

  async add(pass: SheetPass): Promise<void> {
    const session = this.#session;
    await session.inTurn((turn) =>
      putSigned(session, turn, async (place, signing) => ({
        jws: await signedPasses.sign({ ...place, ...pass, time: session.calls.now }, signing),
      })),
    );
  }

  async remove({ id }: HeldPass): Promise<void> {
    return removeSigned(this.#session, id);
  }
}
