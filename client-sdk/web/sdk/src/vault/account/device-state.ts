import { bytesOf, zero } from "../../base/bytes.js";
import { VaultError } from "../errors.js";
import type { Card } from "../formats/item.js";
import type { GrantItem, PutItem } from "../formats/change.js";
import { type Hash, quickHashOf } from "../formats/forms.js";
import type { Grant } from "../formats/grant.js";
import { open, orNothing, seal } from "../formats/jose.js";
import type { AttributeId } from "../results.js";

export interface HeldVersion extends PutItem {
  /** Undefined if the card breaks the format. One bad card must not lock the owner out. */
  readonly about: Card | undefined;
}

/** A grant that the owner gave, in force or not. */
export interface GivenGrant {
  readonly item: GrantItem;
  readonly signed: string;
  readonly grant: Grant;
  /** The owner's copy of the consent, under `own`. */
  readonly consent: string;
  /** The owner's copy of the answer, under `own`. Only the consent's salt shows that it is true. */
  readonly answer?: string;
  /** In Unix ms. */
  readonly withdrawn?: number;
  /** The hash by which the vault's log names the withdrawal. */
  readonly withdrawal?: Hash;
}

/** What a device knows of its account. All of it was checked. It never changes, so a wrong answer cannot leave it half made. */
export interface DeviceState {
  /** Of the last Change; 0 before the first. */
  readonly counter: number;
  readonly lastChange?: Hash;
  /** Encrypted, as the vault stores it. Empty if there is no account. */
  readonly keyring: string;
  readonly isRootChanging: boolean;
  readonly versions: readonly HeldVersion[];
  readonly given: readonly GivenGrant[];
  /** Grants that the device saw withdrawn, in a state that it has discarded. A restored backup may have them in force. */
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

/** Give a new form of {@link DeviceState} a new name. A device then reads its whole account again, and takes the vault's word once. */
const SAVED = "browser-state-1";

/** The part of a state that the vault cannot give back. A device keeps it when it reads the whole account again. */
export function discard({ confirmations, ended, given }: DeviceState): DeviceState {
  const withdrawn = given.filter(({ withdrawn }) => withdrawn !== undefined).map(({ item }) => item.grant);
  return { ...NO_ACCOUNT, confirmations, ended: [...new Set([...ended, ...withdrawn])] };
}

/** The grants that were not withdrawn, expired ones included. */
export function inForce({ given }: Pick<DeviceState, "given">): GivenGrant[] {
  return given.filter(({ withdrawn }) => withdrawn === undefined);
}

/** The grants that a backup brought back. The next Change ends them again. */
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

/** 0 if the account has no such item. */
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

/** @param saved One sealed state on each line. Undefined if none is under this key. */
export async function openState(saved: string, key: Uint8Array): Promise<DeviceState | undefined> {
  for (const line of saved.split("\n")) {
    const json = await orNothing(open(SAVED, line, key));
    if (json) {
      // Only somebody with the root can have written it.
      return JSON.parse(new TextDecoder().decode(json)) as DeviceState;
    }
  }
  return undefined;
}
