/** Joins the histories of custodians and vault into one list. Pure. */
import type { HistoryEvent, HistoryEventKind } from "@custodian/client/custody";
import type { SheetEvent, SheetEventKind } from "@custodian/client/sheets";
import type { OperatorAct, VaultEvent, VaultHistoryEvent } from "@custodian/client/vault";
import type { Names } from "./names.js";

/** These change nothing that a person could notice. */
const UNTOLD = ["stored", "removed", "resealed"] as const;

/** These have no secret in them if the service keeps the key. */
const OF_SERVICE = ["enrolled", "attempt", "recovered"] as const;

/** The steps of one renewal lie within this time, also by the clocks of different custodians. */
const RENEWAL_MS = 5 * 60_000;

/** A device recovers a key within this time after it has stored it, to check that the key comes back. */
const TRIAL_MS = 60_000;

export type EntryKind =
  | `key.${Exclude<HistoryEventKind, (typeof UNTOLD)[number]>}`
  | "key.storedAgain"
  | "key.checked"
  | `vault.${Exclude<VaultEvent, "keyringChanged">}`
  | "vault.created"
  | "vault.readByMe"
  | "vault.passkey"
  | `operator.${OperatorAct}`
  | `sheet.${SheetEventKind | "opened" | "read"}`
  | `service.${(typeof OF_SERVICE)[number]}`;

export interface Entry extends Names {
  readonly time: Date;
  readonly kind: EntryKind;
  /** The item's name, if the vault still has it. */
  readonly item?: string;
  /** The number of the recovery sheet, if the servers still know it. */
  readonly sheet?: number;
  readonly label?: string | undefined;
  readonly isNewVersion?: boolean;
  /** Undefined if the entry is no attempt, or if the logs do not tell. */
  readonly device?: "thisDevice" | "otherDevice" | "unknownDevice";
  /** How many custodians report it. */
  readonly custodians?: number;
}

/** Adds the custodians' word about the recovery sheets. The newest first. */
export function withSheets(entries: readonly Entry[], events: readonly SheetEvent[], labels: ReadonlyMap<string, string>): Entry[] {
  const ofSheets = events.map(({ time, kind, number, id, nodes }): Entry => ({
    time,
    kind: `sheet.${kind}`,
    sheet: number,
    label: labels.get(id),
    custodians: nodes.length,
  }));
  return [...entries, ...ofSheets].sort((a, b) => b.time.getTime() - a.time.getTime());
}

/**
 * The newest first.
 * @param isVaultWhole Whether the vault's history reaches back to its first event.
 */
export function entriesOf(
  key: readonly HistoryEvent[],
  vault: readonly VaultHistoryEvent[],
  names: ReadonlyMap<VaultHistoryEvent, Names>,
  isOfService = false,
  isVaultWhole = false,
): Entry[] {
  const firstOwn = key.reduce((first, { time, isFromThisDevice }) => (isFromThisDevice ? Math.min(first, Number(time)) : first), Infinity);
  const creation = isVaultWhole && vault.at(-1)?.event === "keysChanged" ? vault.at(-1) : undefined;
  return [
    ...key.flatMap((event) => ofKey(event, kindOf(event, key, deviceOf(event, firstOwn)), deviceOf(event, firstOwn), isOfService)),
    ...withoutWrapping(vault).flatMap((event): Entry[] =>
      event === creation ? [{ time: event.time, kind: "vault.created" }] : ofVault(event, names.get(event)),
    ),
  ].sort((a, b) => b.time.getTime() - a.time.getTime());
}

/** When an account gets new keys, each version is put again with its former content. The person has stored nothing then. */
function withoutWrapping(newestFirst: readonly VaultHistoryEvent[]): VaultHistoryEvent[] {
  const nameOf = ({ attribute = "", version }: VaultHistoryEvent): string => `${attribute} ${version}`;
  const firstPuts = new Map(newestFirst.filter(({ event }) => event === "put").map((put) => [nameOf(put), put]));
  return newestFirst.filter((one) => one.event !== "put" || firstPuts.get(nameOf(one)) === one);
}

/** @param firstOwn The time of the oldest attempt that this browser remembers. It may have made earlier ones, and lost its storage. */
function deviceOf({ time, isFromThisDevice }: HistoryEvent, firstOwn: number): Entry["device"] {
  if (isFromThisDevice === undefined) {
    return undefined;
  }
  if (isFromThisDevice) {
    return "thisDevice";
  }
  return Number(time) > firstOwn ? "otherDevice" : "unknownDevice";
}

/**
 * A renewal must not look like an attack. It stores the key again, and deletes the former parts at retired custodians. If it fails, it
 * deletes the parts that it has just stored.
 * @param all The newest first.
 */
function kindOf(event: HistoryEvent, all: readonly HistoryEvent[], device: Entry["device"]): HistoryEventKind | "storedAgain" | "checked" {
  const { kind, nodes, time } = event;
  const older = all.slice(all.indexOf(event) + 1);
  if (kind === "deleted") {
    const renewals = all.filter((other) => other.kind === "enrolled" && Math.abs(Number(other.time) - Number(time)) < RENEWAL_MS);
    const isLeftOut = (node: string): boolean => renewals.some((renewal) => !renewal.nodes.includes(node));
    const isJustStored = (node: string): boolean => older.find((other) => other.nodes.includes(node))?.kind === "stored";
    return nodes.every((node) => isLeftOut(node) || isJustStored(node)) ? "removed" : kind;
  }
  const [before] = older;
  if (kind === "recovered" && device !== "otherDevice" && before?.kind === "enrolled" && Number(time) - Number(before.time) < TRIAL_MS) {
    return "checked";
  }
  const isAgain = kind === "enrolled" && older.find((other) => other.kind !== "stored")?.kind === "recovered";
  return isAgain ? "storedAgain" : kind;
}

function ofKey(
  { time, nodes, kind: logged }: HistoryEvent,
  kind: ReturnType<typeof kindOf>,
  device: Entry["device"],
  isOfService: boolean,
): Entry[] {
  const name = isOfService && OF_SERVICE.some((own) => own === logged) ? `service.${logged}` : `key.${kind}`;
  return UNTOLD.some((untold) => untold === kind) ? [] : [{ time, kind: name as EntryKind, device, custodians: nodes.length }];
}

function ofVault(
  { time, event, attribute, item, version, slot, sheet, operatorAct, isOwnReading }: VaultHistoryEvent,
  names: Names | undefined,
): Entry[] {
  if (operatorAct) {
    return [{ time, kind: `operator.${operatorAct}` }];
  }
  // The custodians tell that a sheet was made. The vault forgets that with the sheet's pass.
  if (sheet && event === "read") {
    return [{ time, kind: attribute ? "sheet.read" : "sheet.opened", item: item?.card.name || undefined, sheet: sheet.number }];
  }
  if (event === "keyringChanged") {
    return slot ? [{ time, kind: "vault.passkey", item: slot.name }] : [];
  }
  const kind = isOwnReading ? "vault.readByMe" : (`vault.${event}` as const);
  return [{ time, kind, item: item?.card.name || undefined, ...names, isNewVersion: version > 1 }];
}
