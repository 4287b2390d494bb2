import type { DeviceState } from "../account/device-state.js";
import { isSameUser } from "../formats/forms.js";
import { type Contact, keyrings } from "../formats/keyring.js";
import type { VaultLoss } from "../results.js";
import { contactOf } from "../sharing/contact-rules.js";
import { itemOf } from "./listing.js";

/**
 * Lists the items and contacts that an account had `before` and lacks `now`, as after a restore. Undefined if nothing is missing.
 * @param keys The key of each state's keyring.
 */
export async function findLoss(
  before: DeviceState,
  now: DeviceState,
  keys: Record<"before" | "now", Uint8Array>,
): Promise<VaultLoss | undefined> {
  const contents = new Set(now.versions.map(({ content }) => content));
  const items = before.versions.filter(({ content }) => !contents.has(content)).map(itemOf);
  items.sort((one, other) => one.card.name.localeCompare(other.card.name) || one.version - other.version);
  const known = await contactsIn(before, keys.before);
  const remaining = await contactsIn(now, keys.now);
  const contacts = known.filter((contact) => !remaining.some((other) => isSameUser(contact, other))).map(contactOf);
  return items.length + contacts.length > 0 ? { items, contacts } : undefined;
}

async function contactsIn({ keyring }: DeviceState, key: Uint8Array): Promise<readonly Contact[]> {
  return keyring ? (await keyrings.open(keyring, key)).contacts : [];
}
