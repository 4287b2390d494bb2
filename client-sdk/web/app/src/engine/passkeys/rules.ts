/** Who may add a passkey, and how passkeys are listed. Pure. */
import type { PasskeyInput } from "@custodian/client/passkey";
import type { VaultSlot } from "@custodian/client/vault";
import type { Level } from "../../settings/levels.js";

export interface Passkey extends PasskeyInput {
  readonly name: string;
  readonly added: Date;
}

/** A passkey must never be the only way in. So the key must have come back from its level before one is added or removed. */
export function mayChangePasskeys({ level, isFromHolder }: { level: Level; isFromHolder: boolean }): boolean {
  return level !== "service" && isFromHolder;
}

/**
 * A passkey has a slot for each of its outputs. The person sees it once, with its first date and its newest name.
 * @param slots Oldest first.
 */
export function passkeysOf(slots: readonly VaultSlot[]): Passkey[] {
  const passkeys = new Map<string, Passkey>();
  for (const { credential, salt, name, added } of slots) {
    const earlier = passkeys.get(credential)?.added ?? added;
    passkeys.set(credential, { credential, salt, name, added: earlier < added ? earlier : added });
  }
  return [...passkeys.values()].sort((one, other) => one.added.getTime() - other.added.getTime());
}
