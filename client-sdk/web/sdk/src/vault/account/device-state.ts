import { bytesOf, zero } from "../../base/bytes.js";
import { VaultError } from "../errors.js";
import type { Card } from "../formats/item.js";
import type { GrantItem, PutItem } from "../formats/change.js";
import { type Hash, quickHashOf } from "../formats/forms.js";
import type { Grant } from "../formats/grant.js";
import { open, orNothing, seal } from "../formats/jose.js";
import type { AttributeId } from "../results.js";

export interface HeldVersion extends PutItem {
  /**
   * The version's decrypted card, with metadata such as its name. Undefined if it is malformed, so that one bad card does not lock the
   * vault.
   */
  readonly about: Card | undefined;
}

/** A grant that the owner gave, in force or not. */
export interface GivenGrant {
  readonly item: GrantItem;
  readonly signed: string;
  readonly grant: Grant;
  /** The owner's copy of the consent, encrypted under the keyring's key `own`. */
  readonly consent: string;
  /**
   * The owner's copy of their answer to a request, encrypted under `own`. It is authentic only if its hash is the consent's salt.
   */
  readonly answer?: string;
  /** When the grant was withdrawn, in Unix ms. */
  readonly withdrawn?: number;
  /** The hash by which the vault's log names the withdrawal. */
  readonly withdrawal?: Hash;
}

/** A device's verified copy of the state of its vault account. It is immutable, so a wrong answer cannot leave it half updated. */
export interface DeviceState {
  /** The counter of the account's last Change; 0 before the first Change. */
  readonly counter: number;
  readonly lastChange?: Hash;
  /** The keyring, encrypted as the vault stores it. Empty if there is no account. */
  readonly keyring: string;
  readonly isRootChanging: boolean;
  readonly versions: readonly HeldVersion[];
  readonly given: readonly GivenGrant[];
  /** Grants that this device saw withdrawn before it discarded its state. If a restored backup revives them, it withdraws them again. */
  readonly ended: readonly Hash[];
  /** The encrypted list of confirmed contacts; empty if there is none. */
  readonly confirmations: string;
}

export const NO_ACCOUNT: DeviceState = {
  counter: 0,
  keyring: "",
  isRootChanging: false,
  versions: [],
  given: [],
  ended: [],
  confirmations: "",
};

/**
 * The format name of a saved {@link DeviceState}. Change it whenever that format changes. A device then ignores its saved state, and reads
 * the whole account again, without being able to notice a rollback that one time.
 */
const SAVED = "browser-state-1";

/**
 * Empties a state before the device reads the whole account again. It keeps what a restored vault may have lost: the confirmed contacts,
 * and which grants were withdrawn.
 */
export function discard({ confirmations, ended, given }: DeviceState): DeviceState {
  const withdrawn = given.filter(({ withdrawn }) => withdrawn !== undefined).map(({ item }) => item.grant);
  return { ...NO_ACCOUNT, confirmations, ended: [...new Set([...ended, ...withdrawn])] };
}

/** The grants that were not withdrawn, expired ones included. */
export function inForce({ given }: Pick<DeviceState, "given">): GivenGrant[] {
  return given.filter(({ withdrawn }) => withdrawn === undefined);
}

/** The withdrawn grants that a restored backup has made valid again. The next Change withdraws them again. */
export function broughtBack(state: DeviceState): GivenGrant[] {
  const ended = new Set(state.ended);
  return inForce(state).filter(({ item }) => ended.has(item.grant));
}

export function nameOf({ attribute, version }: Pick<PutItem, "attribute" | "version">): string {
  return `${attribute} ${version}`;
}

/** The `state` of a keyring: the hash of all that the account holds (vault.md, section 4). */
export async function hashOfHoldings(versions: Iterable<PutItem>, grants: readonly Pick<GivenGrant, "item" | "grant">[]): Promise<Hash> {
  const lines = [
    ...Array.from(versions, (put) => `attribute ${nameOf(put)} ${put.manifest}\n`),
    ...grants.map(({ grant, item }) => `grant ${grant.id} ${item.grant}\n`),
  ];
  return quickHashOf(lines.sort().join(""));
}

/** The number of an item's newest version, or 0 if the account has no such item. */
export function newestVersion({ versions }: DeviceState, id: AttributeId): number {
  return versions.reduce((newest, { attribute, version }) => (attribute === id ? Math.max(newest, version) : newest), 0);
}

/** @throws {VaultError} */
export function heldVersion(state: DeviceState, id: AttributeId, version = newestVersion(state, id)): HeldVersion {
  const held = state.versions.find((put) => put.attribute === id && put.version === version);
  if (!held) {
    throw new VaultError("notFound", "the vault has no such item or version");
  }
  return held;
}

/** Encrypts a state for the device's own storage. */
export async function sealState(state: DeviceState, key: Uint8Array): Promise<string> {
  const json = bytesOf(JSON.stringify(state));
  return seal(SAVED, json, key).finally(() => zero(json));
}

/**
 * Decrypts the device's saved state. Undefined if this key opens none.
 * @param saved One encrypted state on each line.
 */
export async function openState(saved: string, key: Uint8Array): Promise<DeviceState | undefined> {
  for (const line of saved.split("\n")) {
    const json = await orNothing(open(SAVED, line, key));
    if (json) {
      const text = new TextDecoder().decode(json);
      zero(json);
      // The JSON needs no validation, because only somebody with the root can have encrypted it.
      return JSON.parse(text) as DeviceState;
    }
  }
  return undefined;
}
