import { throwIfAborted } from "../base/aborting.js";
import { zero } from "../base/bytes.js";
import { ownNameOf } from "../cryptography/set-names.js";
import type { CustodianClient } from "../custody/client.js";
import type { Operation } from "../custody/flows/operation.js";
import type { CallOptions } from "../custody/options.js";
import type { NodeOutcomes } from "../custody/results.js";
import type { NodeId } from "../custody/set.js";
import { Custody } from "../generated/custodian/v1/custody_pb.js";
import { type NodeSheets, readSheets } from "./node-sheets.js";
import type { ListSheetsOptions } from "./options.js";
import { freeNumber, ownSheets } from "./owner-view.js";
import type { SheetList } from "./results.js";
import { type Answers, silentIn } from "./shown-sheets.js";

const USUAL_SHORTEST_WAIT_S = 24 * 3600;

/** @internal */
export interface Listing extends Answers {
  readonly operation: Operation;
  readonly outcomes: NodeOutcomes;
}

/**
 * Asks each node once for the user's recovery sheets. It needs only the login, so look for claims before unlocking. A node that fails
 * throws nothing: the result names it.
 */
export async function listSheets(custodians: CustodianClient, options: ListSheetsOptions = {}): Promise<SheetList> {
  const key = options.key && copyOf(options.key);
  try {
    return listOf(await askForSheets(custodians, options), key);
  } finally {
    zero(key);
  }
}

/** @internal */
export async function askForSheets(custodians: CustodianClient, { progress, signal }: CallOptions): Promise<Listing> {
  const operation = custodians.begin({ progress, signal }).in(ownNameOf(custodians.custodians.id));
  const { set } = operation;
  const ids = set.nodes.map(({ id }) => id);
  const answers = await Promise.all(operation.begin("describing", ids, (node) => askOne(operation, node)));
  throwIfAborted(signal);
  return { operation, set, nodes: answers.filter((answer) => answer !== undefined), outcomes: operation.outcomes };
}

/** @internal */
export function listOf(listing: Listing, key: Uint8Array | undefined): SheetList {
  const { set, nodes, outcomes } = listing;
  const waits = set.participants.flatMap(({ id }) => nodes.find(({ node }) => node === id)?.shortestWaitS ?? []);
  return {
    sheets: ownSheets(listing, key),
    silent: silentIn(listing),
    shortestWaitMs: 1000 * (waits.length > 0 ? Math.max(...waits) : USUAL_SHORTEST_WAIT_S),
    freeNumber: freeNumber(listing),
    nodes: outcomes,
  };
}

/**
 * A copy of the caller's key, so that the caller may zero its own at once.
 * @internal
 */
export function copyOf(key: Uint8Array): Uint8Array {
  if (!(key instanceof Uint8Array) || key.length === 0) {
    throw new TypeError("key should be a Uint8Array that is not empty");
  }
  return new Uint8Array(key);
}

async function askOne(operation: Operation, node: NodeId): Promise<NodeSheets | undefined> {
  const answer = await operation.call(node, Custody.method.sheets, {}, operation.signal);
  const read = answer && readSheets(answer, node, operation.set, operation.user);
  if (read && "condition" in read) {
    operation.note(node, read);
    return undefined;
  }
  return read;
}
