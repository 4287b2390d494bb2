/** What has happened to the user's sheets, from the nodes' logs (sheets.md, section 7, "The history"). */
import { throwIfAborted } from "../base/aborting.js";
import { sheetNameOf } from "../cryptography/set-names.js";
import type { CustodianClient } from "../custody/client.js";
import { type NodeLog, readLog } from "../custody/flows/history.js";
import { gather } from "../custody/history/merge.js";
import type { CallOptions } from "../custody/options.js";
import type { NodeId } from "../custody/set.js";
import type { NodeEntry } from "../log/entry.js";
import type { NodeOutcome } from "../transport/outcome.js";
import { askForSheets, type Listing } from "./listing.js";
import type { SheetEvent, SheetEventKind, SheetHistory } from "./results.js";
import { nodesIn } from "./shown-sheets.js";

/** The other entries change nothing for the owner. */
const KINDS: Partial<Record<NodeEntry["event"], SheetEventKind>> = {
  deposited: "made",
  claimed: "claimed",
  evaluatedByToken: "openedByToken",
  evaluatedByLogin: "openedByLogin",
  stopped: "stopped",
  resumed: "resumed",
  deleted: "deleted",
  destroyedByOperator: "destroyedByOperator",
};

/** One node's log of one of the nine accounts. */
interface Reading {
  readonly number: number;
  readonly node: NodeId;
  readonly log: NodeLog | undefined;
  readonly outcome: NodeOutcome | undefined;
}

/**
 * Lists what has happened to the user's recovery sheets, also to deleted ones. It needs only the login. One node's word is enough for an
 * event. A node that fails throws nothing: the result names it.
 */
export async function readSheetHistory(custodians: CustodianClient, options: CallOptions = {}): Promise<SheetHistory> {
  const listing = await askForSheets(custodians, options);
  // A node that hides an account is asked for it too, if another node shows it.
  const numbers = [...new Set(listing.nodes.flatMap(({ accounts }) => accounts.map(({ number }) => number)))];
  const readings = (await Promise.all(numbers.map((number) => readAccount(listing, number)))).flat();
  throwIfAborted(options.signal);

  const nodes = new Map(listing.outcomes);
  for (const { node, log, outcome } of readings) {
    if (!log && outcome && nodes.get(node)?.condition !== "faulty") {
      nodes.set(node, outcome);
    }
  }
  const honest = readings.filter(({ node }) => nodes.get(node)?.condition !== "faulty");
  const asked = nodesIn(listing.nodes);
  const hasKey = (node: NodeId): boolean => Boolean(listing.operation.settings.logKeys?.of(node).length);
  return {
    events: numbers
      .flatMap((number) =>
        eventsOf(
          number,
          honest.flatMap((one) => (one.number === number && one.log?.entries) || []),
        ),
      )
      .sort((one, other) => other.time.getTime() - one.time.getTime()),
    nodes,
    signedBy: asked.filter((node) => nodes.get(node)?.condition === "answered" && hasKey(node)),
    cutOff: asked.filter((node) => honest.some((one) => one.node === node && one.log?.isCutOff)),
  };
}

async function readAccount(listing: Listing, number: number): Promise<Reading[]> {
  const account = listing.operation.in(sheetNameOf(listing.set.id, number));
  return Promise.all(
    nodesIn(listing.nodes).map(async (node) => ({ number, node, log: await readLog(account, node), outcome: account.outcomes.get(node) })),
  );
}

function eventsOf(number: number, entries: readonly NodeEntry[]): SheetEvent[] {
  const reports = entries.flatMap(({ server: node, ms, event, record }) => {
    const kind = KINDS[event];
    return kind ? [{ node, ms, kind, record, isOwn: undefined }] : [];
  });
  return gather(reports).flatMap((alike) =>
    alike.slice(0, 1).map(({ ms, kind, record }) => ({ time: new Date(ms), kind, number, id: record, nodes: nodesIn(alike) })),
  );
}
