import type { NoticeState } from "../generated/custodian/v1/notices_pb.js";
import type { UserServers } from "../new-key/options.js";
import { ANSWERED, faulty, type NodeOutcome } from "../transport/outcome.js";
import type { Reply } from "../transport/server.js";
import type { AddressChange, NoticeOverview, ServerNotices } from "./results.js";
import { checkChange, type CheckedChange, faultIn, hasExactly, nextAddresses, presentIn, problemOf } from "./rule.js";
import { type NoticeServer, noticeServersOf } from "./servers.js";

/**
 * Asks each server whether it tells the user when somebody is at their key or vault, and at which addresses. It needs only the login.
 * A server that fails throws nothing: the result names it.
 */
export async function readNotices(servers: UserServers): Promise<NoticeOverview> {
  return atEach(servers, undefined);
}

/**
 * Adds and removes addresses at each server that sends mail. It needs only the login. Each server keeps its own other addresses, and gets
 * none from another server, because those may be a thief's.
 *
 * The servers that answer take the change, also if others fail. If the result has `failed` servers, the same call can be repeated.
 * @throws {FieldError} An address or the language is wrong. No server was called.
 */
export async function changeAddresses(servers: UserServers, change: AddressChange): Promise<NoticeOverview> {
  return atEach(servers, checkChange(change));
}

async function atEach(user: UserServers, change: CheckedChange | undefined): Promise<NoticeOverview> {
  const servers = await Promise.all(noticeServersOf(user).map((server) => atOne(server, change)));
  user.signal?.throwIfAborted();
  return { servers, failed: servers.filter(({ problem }) => problem !== undefined && problem !== "tooOld") };
}

async function atOne(server: NoticeServer, change: CheckedChange | undefined): Promise<ServerNotices> {
  const before = checked(await server.get());
  if ("failure" in before) {
    return resultOf(server, undefined, before.failure);
  }
  const state = before.answer;
  if (!change || !state.mail) {
    return resultOf(server, state);
  }
  const addresses = nextAddresses(presentIn(state), change);
  if (!addresses) {
    return { ...resultOf(server, state), problem: "twoAddresses" };
  }
  const after = hasExactly(state, addresses) ? before : checked(await server.set({ addresses, language: change.language }), addresses);
  return "failure" in after ? resultOf(server, state, after.failure) : resultOf(server, after.answer);
}

function checked(reply: Reply<NoticeState>, asked?: readonly string[]): Reply<NoticeState> {
  const fault = "answer" in reply ? faultIn(reply.answer, asked) : undefined;
  return fault ? { failure: faulty(fault) } : reply;
}

function resultOf({ name, role }: NoticeServer, state: NoticeState | undefined, failure?: NodeOutcome): ServerNotices {
  return {
    name,
    role,
    sendsMail: state?.mail ?? false,
    hasWebhook: state?.webhook ?? false,
    addresses: (state?.addresses ?? []).map(({ address, language, removed, endsUnixMs }) => ({
      address,
      language,
      isRemoved: removed,
      ends: endsUnixMs > 0n ? new Date(Number(endsUnixMs)) : undefined,
    })),
    problem: failure && problemOf(failure),
    outcome: failure ?? ANSWERED,
  };
}
