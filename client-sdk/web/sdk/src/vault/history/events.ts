/** Says what the entries of a vault's log are about. They have only hashes and rows; the device's own grants give them names. */
import type { VaultEntry } from "../../log/entry.js";
import { type DeviceState, type GivenGrant, nameOf } from "../account/device-state.js";
import { itemOf } from "../flows/listing.js";
import type { Hash, User } from "../formats/forms.js";
import type { VaultContact } from "../results.js";
import type { GrantId } from "../sharing/results.js";
import type { VaultSlot } from "../slots/results.js";
import type { OperatorAct, VaultEvent, VaultHistoryEvent } from "./results.js";

/** By the `event` and the `version` of an entry without an item (accounts.md, section 4). */
const ACTS = new Map<string, OperatorAct>([
  ["keyringChanged 1", "suspended"],
  ["keyringChanged 2", "resumed"],
  ["keyringChanged 3", "shown"],
  ["deleted 4", "destroyed"],
]);

/**
 * @param entries Newest first, as the result.
 * @param slots By the hashes of their JWS.
 * @param sheets The numbers of recovery sheets, by the hashes of their passes' JWS and public keys.
 */
export function describeEntries(
  entries: readonly VaultEntry[],
  isCutOff: boolean,
  state: Pick<DeviceState, "given" | "versions">,
  contactOf: (user: User) => VaultContact,
  slots: ReadonlyMap<Hash, VaultSlot> = new Map(),
  sheets: ReadonlyMap<Hash, number | undefined> = new Map(),
): VaultHistoryEvent[] {
  const versions = new Map(state.versions.map((held) => [nameOf(held), held]));
  const grants = new GrantsOverTime(state.given);
  const others = new Map<string, VaultContact>();
  for (const entry of entries) {
    const given = others.has(entry.other) ? undefined : grants.namedBy(entry);
    if (given) {
      others.set(entry.other, contactOf(given.grant.reader));
    }
  }

  const events = entries.toReversed().map((entry): VaultHistoryEvent => {
    const about = grants.follow(entry);
    // Only a sheet's pass reads without another account.
    const isBySheet = entry.event === "read" && entry.other === "";
    // Both sides of a reading get the same entry. Only the owner's chain has a grant before it.
    const isUnexplained = entry.event === "read" && !about && !isBySheet;
    const held = isUnexplained ? undefined : versions.get(nameOf(entry));
    return {
      time: new Date(entry.ms),
      event: entry.event as VaultEvent,
      attribute: entry.attribute || undefined,
      version: entry.attribute ? entry.version : 0,
      item: held && itemOf(held),
      other: others.get(entry.other),
      grants: about?.map(({ grant }) => grant.id) ?? [],
      slot: entry.event === "keyringChanged" ? slots.get(entry.signed) : undefined,
      sheet: isBySheet || (entry.event === "keyringChanged" && sheets.has(entry.signed)) ? { number: sheets.get(entry.signed) } : undefined,
      operatorAct: entry.attribute ? undefined : ACTS.get(`${entry.event} ${entry.version}`),
      isOwnReading: entry.event !== "read" || (isUnexplained && isCutOff) ? undefined : isUnexplained,
    };
  });
  return events.reverse();
}

/** @param events Newest first. */
export function lastReadings(events: readonly VaultHistoryEvent[]): Map<GrantId, Date> {
  const readings = events.filter(({ event }) => event === "read").reverse();
  return new Map(readings.flatMap(({ grants, time }) => grants.map((grant) => [grant, time] as const)));
}

/** Follows which grants are in force, while the entries are read from the oldest to the newest. */
class GrantsOverTime {
  readonly #byHash = new Map<string, GivenGrant>();
  /** By reader and version. */
  readonly #inForce = new Map<string, Set<GivenGrant>>();

  constructor(given: readonly GivenGrant[]) {
    for (const one of given) {
      this.#byHash.set(`granted ${one.item.grant}`, one);
      if (one.withdrawal) {
        this.#byHash.set(`withdrawn ${one.withdrawal}`, one);
      }
    }
  }

  namedBy({ event, signed }: VaultEntry): GivenGrant | undefined {
    return this.#byHash.get(`${event} ${signed}`);
  }

  /** The grants that the next entry is about. Undefined if the entries so far have no grant of its version to its other side. */
  follow(entry: VaultEntry): GivenGrant[] | undefined {
    const [share, named] = [`${entry.other} ${nameOf(entry)}`, this.namedBy(entry)];
    if (entry.event === "granted" && !this.#inForce.has(share)) {
      this.#inForce.set(share, new Set());
    }
    const inForce = this.#inForce.get(share);
    if (named) {
      inForce?.[entry.event === "granted" ? "add" : "delete"](named);
      return [named];
    }
    return inForce && [...(entry.event === "read" ? inForce : [])].filter(({ grant }) => entry.ms < grant.until);
  }
}
