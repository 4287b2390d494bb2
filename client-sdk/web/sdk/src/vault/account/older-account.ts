/**
 * Finds and brings back a vault account that a reset has set aside, and that a new account has replaced (vault.md, section 9, "Resets").
 */
import { contradiction } from "../errors.js";
import { changes } from "../formats/change.js";
import { type Account, hashOf } from "../formats/forms.js";
import { keyrings } from "../formats/keyring.js";
import { sealKeyring, type SignedChange } from "./change-draft.js";
import type { DeviceState } from "./device-state.js";
import type { OpenAnswer } from "./open-answer.js";

export interface Older {
  readonly lastChange: string;
  readonly keyring: string;
  readonly isRootChanging: boolean;
}

/** Of the accounts that resets have set aside, finds the newest that this key opens. */
export async function findOlder(answer: OpenAnswer, key: Uint8Array): Promise<Older | undefined> {
  for (const older of answer.older.toSorted((one, other) => Number(other.counter - one.counter))) {
    for (const keyring of older.keyrings.map((bytes) => new TextDecoder().decode(bytes))) {
      if (await keyrings.isUnder(keyring, key)) {
        return { lastChange: older.change, keyring, isRootChanging: older.keyrings.length > 1 };
      }
    }
  }
  return undefined;
}

/** Signs the Change that brings an account back after a reset. It follows that account's last Change, and alters no item or grant. */
export async function changeAfter(older: Older, known: DeviceState, account: Account, key: Uint8Array): Promise<SignedChange> {
  const keyring = await keyrings.open(older.keyring, key);
  const last = await changes.verify(older.lastChange, keyring.former_signing ?? keyring.signing);
  const previous = hashOf(older.lastChange);
  const isLast = last.counter === keyring.counter && [last.keyring, last.former_keyring].includes(hashOf(older.keyring));
  const isRolledBack = keyring.counter <= known.counter && previous !== known.lastChange;
  if (!isLast || isRolledBack) {
    throw contradiction("it shows an old state of your former account");
  }
  const counter = keyring.counter + 1;
  const next = await sealKeyring({ ...keyring, counter, former_signing: undefined }, key);
  const items = { put: [], remove: [], grant: [], withdraw: [] };
  const change = {
    v: 1,
    ...account,
    counter,
    previous,
    keyring: hashOf(next),
    forget_keyrings: older.isRootChanging || undefined,
    ...items,
  } as const;
  return { jws: await changes.sign(change, keyring.signing), objects: [next], keepsPause: true };
}
