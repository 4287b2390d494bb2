import { Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import { Calls } from "../account/calls.js";
import { type Account, isSameAccount } from "../formats/forms.js";
import {
  type HeldPass,
  type HeldSlot,
  LONGEST_SLOT,
  MOST_SLOTS,
  type OwnerSlot,
  readOwnerSlot,
  readPass,
  readSlot,
} from "../formats/slot.js";
import type { VaultOptions } from "../options.js";
import type { FoundSlots } from "./results.js";

/** Room for the slots of 16 accounts. */
const LONGEST_ANSWER = 16 * MOST_SLOTS * LONGEST_SLOT;

/**
 * Lists the user's slots, oldest first. It needs only the login. It is no method of `VaultClient`, so that a first screen can load it alone.
 * @throws {VaultError}
 */
export async function findSlots(options: VaultOptions): Promise<FoundSlots> {
  const calls = new Calls(options);
  const { slots, older } = await fetchSlots(calls);
  const sealedOf = (held: HeldSlot[]): FoundSlots["slots"] => held.map(({ credential, salt, root }) => ({ credential, salt, root }));
  return { owner: await calls.account(), slots: sealedOf(slots), older: sealedOf(older) };
}

export interface FetchedSlots {
  readonly slots: HeldSlot[];
  readonly older: HeldSlot[];
  readonly ownerKey: OwnerSlot | undefined;
  readonly passes: HeldPass[];
}

/** Leaves out what is no slot of this account: one bad slot must not keep the others from opening. */
export async function fetchSlots(calls: Calls, signal?: AbortSignal): Promise<FetchedSlots> {
  const account = await calls.account();
  const { slots, older, ownerKey, passes } = await calls.unary(Vault.method.getSlots, {}, { limit: LONGEST_ANSWER, signal });
  const own = <T extends Account>(all: string[], read: (jws: string) => T | undefined): T[] =>
    all.flatMap((jws) => read(jws) ?? []).filter((slot) => isSameAccount(slot, account));
  return { slots: own(slots, readSlot), older: own(older, readSlot), ownerKey: readOwnerSlot(ownerKey), passes: own(passes, readPass) };
}
