import { throwIfAborted } from "../base/aborting.js";
import type { NoticeState } from "../generated/custodian/v1/notices_pb.js";
import type { UserServers } from "../servers/user-servers.js";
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
  return atEach(servers);
}

/**
 * Adds and removes addresses at each server that sends mail. It needs only the login. Each server keeps its own other addresses, and gets
 * none from another server, because those may be a thief's.
 *
 * The servers that answer take the change, also if others fail. If the result has `failed` servers, the same call can be repeated.
 * @throws {FieldError} An address or the language is wrong. No server was called.
 */
export async function changeAddresses(servers: UserServers, change: AddressChange): Promise<NoticeOverview> {
  const wanted = checkChange(change);
  return atEach(servers, (server, state) => changeAt(server, state, wanted));
}

/**
 * Has each server send a test mail to the user's present addresses, at most once a day. Only the mail shows that warnings arrive. It needs
 * only the login. A server will write if it has a present address and no `problem`.
 */
export async function sendTestMail(servers: UserServers): Promise<NoticeOverview> {
  return atEach(servers, testAt);
}

/** What follows at a server that sends mail, once it has shown its state. */
type Step = (server: NoticeServer, state: NoticeState) => Promise<ServerNotices>;

async function atEach(user: UserServers, step?: Step): Promise<NoticeOverview> {
  const servers = (await Promise.all(noticeServersOf(user).map((server) => atOne(server, step)))).filter((one) => one !== undefined);
  throwIfAborted(user.signal);
  return { servers, failed: servers.filter(({ problem }) => problem !== undefined && problem !== "tooOld") };
}

async function atOne(server: NoticeServer, step: Step | undefined): Promise<ServerNotices | undefined> {
  const before = checked(await server.get());
  if (await hasLeft(server, before)) {
    return undefined;
  }
  if ("failure" in before) {
    return resultOf(server, undefined, before.failure);
  }
  return step && before.answer.mail ? step(server, before.answer) : resultOf(server, before.answer);
}

/** Whether this is a retired node that is silent, or holds nothing of the user's. Only while it holds something has an address no end. */
async function hasLeft({ holdsSomething }: NoticeServer, shown: Reply<NoticeState>): Promise<boolean> {
  if (!holdsSomething) {
    return false;
  }
  return "failure" in shown || !(shown.answer.addresses.some(({ endsUnixMs }) => endsUnixMs === 0n) || (await holdsSomething()));
}

async function testAt(server: NoticeServer, state: NoticeState): Promise<ServerNotices> {
  return presentIn(state).length > 0 ? resultAfter(server, state, checked(await server.sendTestMail())) : resultOf(server, state);
}

async function changeAt(server: NoticeServer, state: NoticeState, change: CheckedChange): Promise<ServerNotices> {
  const addresses = nextAddresses(presentIn(state), change);
  if (!addresses) {
    return { ...resultOf(server, state), problem: "twoAddresses" };
  }
  if (hasExactly(state, addresses)) {
    return resultOf(server, state);
  }
  return resultAfter(server, state, checked(await server.set({ addresses, language: change.language }), addresses));
}

function resultAfter(server: NoticeServer, state: NoticeState, after: Reply<NoticeState>): ServerNotices {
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
