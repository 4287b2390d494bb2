import { equalBytes, zero } from "../../base/bytes.js";
import { FieldError } from "../../base/json.js";
import { Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import type { PasskeyTouch } from "../../passkey/ceremonies.js";
import { rootIsChanging, type Session, type Turn } from "../account/session.js";
import { withTries } from "../account/tries.js";
import { isFailure, VaultError, withDoubt } from "../errors.js";
import { type Account, moment } from "../formats/forms.js";
import { SignedKind } from "../formats/jose.js";
import { keyOfRoot } from "../formats/keyring.js";
import type { PrivatePoint } from "../formats/keys.js";
import { type HeldPass, type HeldSlot, LONGEST_SLOT, Pass, readSlot, Slot, SlotRemoval } from "../formats/slot.js";
import { fetchSlots } from "./finding.js";
import type { VaultSlot } from "./results.js";
import { sealRoot } from "./sealing.js";

const MOST_ROUNDS = 20;

/** @internal */
export const signedSlots = new SignedKind("slot", Slot);
/** @internal */
export const signedPasses = new SignedKind("pass", Pass);
/** @internal */
export const slotRemovals = new SignedKind("slot-removal", SlotRemoval);

type Content = Pick<Slot, "credential" | "salt" | "root" | "name" | "time">;

/**
 * The account's root under the user's passkeys. The vault keeps 16 slots, and gives them to the login. So whoever has a passkey and the
 * login needs no custodians. A change of the root deletes all slots.
 */
export class Slots {
  readonly #session: Session;

  /** @internal */
  constructor(session: Session) {
    this.#session = session;
  }

  /** Oldest first. It has only slots that the account's key has signed. The vault can leave one out, or show one that was removed. */
  async list(): Promise<VaultSlot[]> {
    return (await verifiedSlots(this.#session)).slots.map(slotOf);
  }

  /**
   * Stores the root under a passkey, and zeroes the touch's output. Do that only after the root has come back from its level once.
   * @param root The one with which the vault is open.
   * @param name 1 to 100 characters. The vault's operator can read it.
   */
  async add(root: Uint8Array, touch: PasskeyTouch, name: string): Promise<VaultSlot> {
    const session = this.#session;
    const sealed = await sealRoot(root, touch, session.account);
    const key = keyOfRoot(root, session.account.vault);
    const put = (turn: Turn): Promise<VaultSlot> => {
      if (!equalBytes(key, turn.key)) {
        throw new VaultError("wrongRoot", "a slot takes only the root with which the vault is open");
      }
      // After a move, the operator could show such a slot again, and with it the account whose keys it knows.
      if (session.isOfService) {
        throw new RangeError("root should be one that no service keeps");
      }
      return this.#put(turn, () => Promise.resolve({ ...sealed, name, time: session.calls.now }));
    };
    const adding = withTries(session, ["slot", sealed.credential, sealed.salt, name], async (tries: string[]) => {
      const stored = tries.length > 0 ? (await this.list()).find((slot) => tries.includes(slot.root)) : undefined;
      tries.push(sealed.root);
      return stored ?? session.inTurn(put);
    });
    return adding.finally(() => zero(key));
  }

  /** Stores a copy with the new name, and then removes the slot. So it needs room for one more. After a crash in between, repeat it. */
  async rename(id: string, name: string): Promise<VaultSlot> {
    const contentOf = async (): Promise<Content> => {
      const slot = (await verifiedSlots(this.#session)).slots.find((held) => held.id === id);
      if (!slot) {
        throw new VaultError("notFound", "the vault has no such slot");
      }
      // The vault never takes a removed slot again. With the next millisecond, a former name still makes a new slot.
      return { credential: slot.credential, salt: slot.salt, root: slot.root, name, time: slot.time + 1 };
    };
    const slots = await this.list();
    const root = slots.find((slot) => slot.id === id)?.root;
    const copy = slots.find((slot) => slot.id !== id && slot.root === root && slot.name === name);
    const renamed = copy ?? (await this.#session.inTurn((turn) => this.#put(turn, contentOf)));
    await this.remove(id);
    return renamed;
  }

  /** The vault no longer gives the slot out. A copy of it still opens with the passkey, until the root changes. */
  async remove(id: string): Promise<void> {
    return removeSigned(this.#session, id);
  }

  async #put(turn: Turn, contentOf: () => Promise<Content>): Promise<VaultSlot> {
    const put = await putSigned(this.#session, turn, async (place, signing) => {
      const slot = readSlot(await signedSlots.sign({ ...place, ...(await contentOf()) }, signing));
      if (!slot) {
        throw new FieldError("slot", `at most ${LONGEST_SLOT} bytes, with its root`);
      }
      return slot;
    });
    return slotOf(put);
  }
}

/**
 * Stores a slot or a pass. It names the last Change, so it is signed again if another device was faster.
 * @param isFresh The session has just read the account, so the first try needs no refresh.
 * @internal
 */
export async function putSigned<T extends { jws: string }>(
  session: Session,
  turn: Turn,
  sign: (place: Account & Pick<Slot, "v" | "change">, signing: PrivatePoint) => Promise<T>,
  isFresh = false,
): Promise<T> {
  for (let round = 0; round < MOST_ROUNDS; round++) {
    if (round > 0 || !isFresh) {
      await turn.refresh();
    }
    if (session.isReadOnly) {
      throw rootIsChanging();
    }
    const { signing } = await session.openKeyring();
    const signed = await sign({ v: 1, ...session.account, change: session.state.lastChange ?? "" }, signing);
    try {
      await session.calls.unary(Vault.method.putSlot, { slot: signed.jws });
      return signed;
    } catch (thrown) {
      if (!isFailure(thrown, "contended")) {
        withDoubt(thrown);
      }
    }
  }
  throw new VaultError("contended", `other devices changed the account ${MOST_ROUNDS} times in a row; try again`);
}

/** @internal */
export async function removeSigned(session: Session, id: string): Promise<void> {
  await session.refresh();
  const removal = await slotRemovals.sign({ v: 1, ...session.account, slot: id }, (await session.openKeyring()).signing);
  await session.calls.unary(Vault.method.removeSlot, { removal }).catch(withDoubt);
}

/**
 * The slots and passes that the account's present key has signed.
 * @internal
 */
export async function verifiedSlots(session: Session, signal?: AbortSignal): Promise<{ slots: HeldSlot[]; passes: HeldPass[] }> {
  const { slots, passes } = await fetchSlots(session.calls, signal);
  const { signing } = await session.openKeyring();
  const signedOf = async <T extends { jws: string }>(all: T[], kind: Pick<SignedKind<unknown>, "isSignedBy">): Promise<T[]> => {
    const areSigned = await Promise.all(all.map(({ jws }) => kind.isSignedBy(jws, signing)));
    return all.filter((_, at) => areSigned[at]);
  };
  return { slots: await signedOf(slots, signedSlots), passes: await signedOf(passes, signedPasses) };
}

/** @internal */
export function slotOf({ id, credential, salt, root, name, time }: HeldSlot): VaultSlot {
  return { id, credential, salt, root, name, added: moment(time) };
}
