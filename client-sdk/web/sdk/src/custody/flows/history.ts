import { throwIfAborted } from "../../base/aborting.js";
import { Custody } from "../../generated/custodian/v1/custody_pb.js";
import { AccountLog, type HistoryPage, LogFault } from "../../log/account-log.js";
import { type NodeEntry, readNodeEntry } from "../../log/entry.js";
import { addOlderPages } from "../../log/pages.js";
import { witnessedAmong } from "../../log/witnesses.js";
import { ANSWERED, faulty } from "../../transport/outcome.js";
import { attemptTimeoutOf } from "../../transport/server.js";
import { merge } from "../history/merge.js";
import { reportsOf } from "../history/reports.js";
import type { AccountHistory } from "../history/results.js";
import type { NodeId } from "../set.js";
import { ownAttempts } from "./account-query.js";
import type { Operation } from "./operation.js";

export type NodeLog = AccountLog<NodeEntry>;

/** Asks every node for the user's part of its log. */
export async function readHistory(operation: Operation): Promise<AccountHistory> {
  const { set, settings } = operation;
  const nodes = set.nodes.map(({ id }) => id);
  const answers = await Promise.all(operation.begin("describing", nodes, (node) => readLog(operation, node)));
  throwIfAborted(operation.signal);

  const logs = answers.filter((log) => log !== undefined);
  const own = await ownAttempts(operation);
  const those = (holds: (log: NodeLog) => boolean): NodeId[] => logs.filter(holds).map(({ source }) => source.server);
  const signed = logs.filter(({ isSigned }) => isSigned).map(({ checkpoint }) => checkpoint);
  return {
    events: merge(logs.flatMap(({ entries }) => reportsOf(entries, own))),
    nodes: operation.outcomes,
    signedBy: those(({ isSigned }) => isSigned),
    complete: those(({ isComplete }) => isComplete),
    witnessed: settings.logKeys ? witnessedAmong(signed, settings.logKeys, set.participants.length, Date.now()) : [],
    cutOff: those(({ isCutOff }) => isCutOff),
  };
}

/** Reads and verifies the user's entries in one node's audit log. Undefined if that fails; the node's outcome then says why. */
export async function readLog(operation: Operation, node: NodeId): Promise<NodeLog | undefined> {
  const ask = (before: bigint): Promise<HistoryPage | undefined> =>
    operation.call(node, Custody.method.history, { before }, operation.signal);
  const newest = await ask(0n);
  if (!newest) {
    return undefined;
  }
  try {
    const keys = operation.settings.logKeys?.of(node) ?? [];
    const log = new AccountLog({ server: node, accountId: operation.accountId, keys, readEntry: readNodeEntry }, newest);
    await addOlderPages(log, async (before) => (await ask(before))?.entries ?? [], attemptTimeoutOf(operation.settings));
    // The node counts as answered even if fetching an older page failed, because the newer pages are still valid.
    operation.note(node, ANSWERED);
    return operation.outcomes.get(node)?.condition === "faulty" ? undefined : log;
  } catch (thrown) {
    if (!(thrown instanceof LogFault)) {
      throw thrown;
    }
    operation.note(node, faulty(thrown.message));
    return undefined;
  }
}
