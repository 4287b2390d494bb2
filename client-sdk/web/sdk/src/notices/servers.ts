/** Nodes and vault have the same calls for notices. `NoticeServer` hides how each is reached. */
import { ownNameOf } from "../cryptography/set-names.js";
import { isTombstone } from "../custody/account/node-view.js";
import type { CustodianClient } from "../custody/client.js";
import type { Operation } from "../custody/flows/operation.js";
import type { NodeId } from "../custody/set.js";
import { Custody } from "../generated/custodian/v1/custody_pb.js";
import type { NoticeState } from "../generated/custodian/v1/notices_pb.js";
import type { UserServers } from "../servers/user-servers.js";
import { UNANSWERED } from "../transport/outcome.js";
import type { Reply } from "../transport/server.js";
import type { ServerRole } from "./results.js";

export interface NoticeServer {
  readonly name: string;
  readonly role: ServerRole;
  get(): Promise<Reply<NoticeState>>;
  set(request: { addresses: string[]; language: string }): Promise<Reply<NoticeState>>;
  sendTestMail(): Promise<Reply<NoticeState>>;
  /** Only a retired node has it. Whether that node shows a record or a sheet of the user's. */
  readonly holdsSomething?: () => Promise<boolean>;
}

export function nodeServersOf({ custodians, service, signal }: UserServers): NoticeServer[] {
  return [...(custodians ? nodesOf(custodians, "custodian", signal) : []), ...(service ? nodesOf(service.client, "service", signal) : [])];
}

function nodesOf(client: CustodianClient, role: ServerRole, signal: AbortSignal | undefined): NoticeServer[] {
  const operation = client.begin({ signal });
  return client.custodians.nodes.map(({ id, retired }) => {
    const reply = (answer: NoticeState | undefined): Reply<NoticeState> =>
      answer ? { answer } : { failure: operation.outcomes.get(id) ?? UNANSWERED };
    return {
      name: id,
      role,
      get: () => operation.call(id, Custody.method.getNotices, {}, signal).then(reply),
      set: (request) => operation.call(id, Custody.method.setAddresses, request, signal).then(reply),
      sendTestMail: () => operation.call(id, Custody.method.sendTestMail, {}, signal).then(reply),
      holdsSomething: retired ? () => holdsSomething(operation, id) : undefined,
    };
  });
}

async function holdsSomething(operation: Operation, node: NodeId): Promise<boolean> {
  const { set, signal } = operation;
  const [described, sheets] = await Promise.all([
    operation.in(set.id).call(node, Custody.method.describe, {}, signal),
    operation.in(ownNameOf(set.id)).call(node, Custody.method.sheets, {}, signal),
  ]);
  return [described, ...(sheets?.accounts ?? [])].some((account) => account?.records.some((record) => !isTombstone(record)));
}
