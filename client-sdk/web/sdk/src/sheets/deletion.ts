/** Deleting needs the key that the sheet holds. A login alone destroys nothing. */
import { fromBase64Url } from "../base/base64.js";
import { toHex, zero } from "../base/bytes.js";
import type { Header } from "../cryptography/header.js";
import { sheetNameOf } from "../cryptography/set-names.js";
import type { Operation } from "../custody/flows/operation.js";
import type { NodeId } from "../custody/set.js";
import { Custody } from "../generated/custodian/v1/custody_pb.js";
import { RecordState } from "../generated/custodian/v1/messages_pb.js";
import type { Passes } from "../vault/slots/passes.js";
import { SheetError } from "./errors.js";
import { signLateDeletes } from "./late-deletes.js";
import { askForSheets, type Listing } from "./listing.js";
import type { OwnerOptions } from "./options.js";
import { keyOf } from "./owner-key.js";
import { ownSheet } from "./owner-view.js";
import { holdsKey, recordKeysOf } from "./recovery-key.js";
import type { LateDelete, SheetChange, SheetName, SheetsDeletion } from "./results.js";
import { nodesIn, type ShownSheet, shownIn, silentIn } from "./shown-sheets.js";
import { changeOf, checkName, lacksSheet } from "./stopping.js";

/**
 * Destroys a sheet for good, and removes its pass. Its page is void when the result is complete.
 * @throws {SheetError} `otherKey`. Nothing was changed.
 * @throws {VaultError} The pass may still be there. Call this again, or `tidySheets`.
 */
export async function deleteSheet(owner: OwnerOptions, sheet: SheetName): Promise<SheetChange> {
  checkName(sheet);
  return withListing(owner, async (listing, key) => {
    const named = shownIn(listing).filter(({ number, header }) => number === sheet.number && header.id === sheet.id);
    const own = named.filter(({ header }) => holdsKey(header, key));
    if (named.length > 0 && own.length === 0) {
      throw new SheetError("otherKey", listing.outcomes);
    }
    const { change, late } = await deleteShown(listing, own, key);
    // If the sheet still works, the user may decide to keep it.
    if (change.isInEffect) {
      await owner.keepLateDeletes?.(late);
    }
    await removePasses(owner.vault?.passes, listing.set.id, [sheet]);
    return change;
  });
}

/**
 * Destroys all sheets that hold the key, at the nodes that answer, and removes their passes. Call it before you delete the key itself:
 * nothing else can delete them.
 * @throws {VaultError} Their passes may still be there.
 */
export async function deleteSheets(owner: OwnerOptions): Promise<SheetsDeletion> {
  const { deletion, sheets } = await deleteAtNodes(owner);
  await removePasses(owner.vault?.passes, owner.custodians.custodians.id, sheets);
  return deletion;
}

/** @internal */
export async function deleteAtNodes(owner: OwnerOptions): Promise<{ deletion: SheetsDeletion; sheets: SheetName[] }> {
  return withListing(owner, async (listing, key) => {
    const own = shownIn(listing).filter(({ header }) => holdsKey(header, key));
    const { change, left, late } = await deleteShown(listing, own, key);
    await owner.keepLateDeletes?.(late);
    return {
      deletion: { ...change, left: left.map((sheet) => ownSheet(sheet, listing, key)) },
      sheets: own.map(({ number, header }) => ({ number, id: header.id })),
    };
  });
}

/**
 * A silent node may hold a part of any sheet, so it counts as missing. A retired or unknown one counts only while other nodes show one of
 * its sheets. A crash leaves sheets that the next listing shows.
 * @internal
 */
export async function deleteShown(
  listing: Listing,
  sheets: readonly ShownSheet[],
  key: Uint8Array,
): Promise<{ change: SheetChange; left: ShownSheet[]; late: LateDelete[] }> {
  const outcomes = new Map(listing.outcomes);
  const missing = silentIn(listing).filter((node) => listing.set.participants.some(({ id }) => id === node));
  const left: ShownSheet[] = [];
  const late: LateDelete[] = [];
  let isInEffect = silentIn(listing).length < listing.set.minThreshold;
  await Promise.all(
    sheets.map(async (sheet) => {
      const change = await deleteAt(listing.operation.in(sheet.header.setId), sheet.header, nodesIn(sheet.reports), key);
      [...change.nodes].filter(([node]) => change.missing.includes(node)).forEach(([node, outcome]) => outcomes.set(node, outcome));
      const keeping = [...change.missing, ...sheet.silent, ...sheet.unknown];
      missing.push(...keeping);
      left.push(...(keeping.length > 0 ? [sheet] : []));
      late.push(...signLateDeletes(sheet, keeping, key));
      isInEffect &&= keeping.length < sheet.header.threshold;
    }),
  );
  return {
    change: changeOf(missing, outcomes, isInEffect || missing.length === 0),
    left: left.sort((one, other) => one.number - other.number),
    late,
  };
}

/**
 * @param operation It has the sheet's name.
 * @internal
 */
export async function deleteAt(operation: Operation, header: Header, nodes: readonly NodeId[], key: Uint8Array): Promise<SheetChange> {
  const keys = recordKeysOf(key, header.recordId);
  const state = RecordState.ACTIVE;
  const done = await operation.run("deleting", nodes, async (node) => {
    const signature = keys.owner.sign({ purpose: "delete", node, header, state });
    const answer = await operation.call(node, Custody.method.delete, { recordId: header.recordId, state, signature });
    return answer !== undefined || lacksSheet(operation.outcomes.get(node));
  });
  keys.dispose();
  return changeOf(
    nodes.filter((node) => !done.includes(node)),
    operation.outcomes,
  );
}

/** @internal */
export async function removePasses(passes: Passes | undefined, setId: string, sheets: readonly SheetName[]): Promise<void> {
  if (!passes || sheets.length === 0) {
    return;
  }
  for (const pass of await passes.list()) {
    if (sheets.some(({ number, id }) => pass.set === sheetNameOf(setId, number) && toHex(fromBase64Url(pass.record)) === id)) {
      await passes.remove(pass);
    }
  }
}

async function withListing<T>(owner: OwnerOptions, work: (listing: Listing, key: Uint8Array) => Promise<T>): Promise<T> {
  const key = await keyOf(owner);
  try {
    return await work(await askForSheets(owner.custodians, owner), key);
  } finally {
    zero(key);
  }
}
