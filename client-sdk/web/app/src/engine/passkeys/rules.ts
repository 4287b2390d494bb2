/** Who may add a passkey, and when the app asks for the secret again. Pure. */
import type { PasskeyInput } from "@custodian/client/passkey";
import type { VaultSlot } from "@custodian/client/vault";
import type { Level } from "../../settings/levels.js";

const DAY_MS = 86_400_000;
const WEEK_MS = 7 * DAY_MS;
const QUARTER_MS = 91 * DAY_MS;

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

/** All in Unix ms. */
export interface PracticeTimes {
  /** When the oldest passkey was added. */
  readonly since: number;
  /** When the right secret was typed. */
  readonly typed: readonly number[];
  /** When the person last put the question off. */
  readonly putOff?: number;
}

/** A week after the first passkey, and then three months after the secret was last typed. Putting it off gives a week. */
export function isPracticeDue({ since, typed, putOff = -Infinity }: PracticeTimes, now: number): boolean {
  // A clock that was far ahead must not silence the question for years.
  const isPast = (time: number): boolean => time <= now + DAY_MS;
  const first = isPast(since) ? since + WEEK_MS : -Infinity;
  const last = Math.max(...typed.filter(isPast));
  return now >= (last < first ? first : last + QUARTER_MS) && (now >= putOff + WEEK_MS || !isPast(putOff));
}
