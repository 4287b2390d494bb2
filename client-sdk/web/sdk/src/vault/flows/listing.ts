/** Turns a device's state into what apps see. */
import type { Quota } from "../../generated/custodian/vault/v1/vault_pb.js";
import type { DeviceState, HeldVersion } from "../account/device-state.js";
import type { Card } from "../formats/item.js";
import { ciphertextSize } from "../formats/content.js";
import { moment } from "../formats/forms.js";
import type { VaultItem, VaultQuota } from "../results.js";

export const UNKNOWN_TYPE = "application/octet-stream";

export function itemOf({ attribute, version, about }: HeldVersion): VaultItem {
  return { id: attribute, version, ...describedBy(about) };
}

export function describedBy(about: Card | undefined): Pick<VaultItem, "card" | "size" | "changed"> {
  const { name = "", type = UNKNOWN_TYPE, file, size = 0, changed = 0 } = about ?? {};
  return { card: { name, type, ...(file ? { file } : {}) }, size, changed: moment(changed) };
}

/** The newest version of each item, in the order of their names. */
export function newestItems(state: DeviceState): VaultItem[] {
  const { compare } = new Intl.Collator();
  return [...newestOf(state).values()].map(itemOf).sort((one, other) => compare(one.card.name, other.card.name));
}

/** The versions that have a newer one. */
export function oldItems(state: DeviceState): VaultItem[] {
  const newest = newestOf(state);
  return state.versions.filter((held) => newest.get(held.attribute) !== held).map(itemOf);
}

export function quotaOf(told: Quota | undefined, state: DeviceState): VaultQuota | undefined {
  const oldVersions = oldItems(state).reduce((sum, { size }) => sum + ciphertextSize(size), 0);
  return told && { used: Number(told.usedBytes), limit: Number(told.accountBytes), oldVersions };
}

/** A time of the vault. Undefined for 0. */
export function dateOf(ms: bigint): Date | undefined {
  return ms > 0n ? moment(Number(ms)) : undefined;
}

function newestOf({ versions }: DeviceState): Map<string, HeldVersion> {
  return new Map(versions.toSorted((one, other) => one.version - other.version).map((held) => [held.attribute, held]));
}
