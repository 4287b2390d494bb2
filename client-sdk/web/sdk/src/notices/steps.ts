/** Reads the state of each server, and takes one further step at those that send mail. */
import type { NoticeState } from "../generated/custodian/v1/notices_pb.js";
import { ANSWERED, faulty, type NodeOutcome } from "../transport/outcome.js";
import type { Reply } from "../transport/server.js";
import type { AddressChange, NoticeOverview, ServerNotices } from "./results.js";
import { checkChange, type CheckedChange, faultIn, hasExactly, nextAddresses, presentIn, problemOf } from "./rule.js";
import type { NoticeServer } from "./servers.js";

/** What follows at a server that sends mail, once it has shown its state. */
export type Step = (server: NoticeServer, state: NoticeState) => Promise<ServerNotices>;

export async function atEach(all: NoticeServer[], step?: Step): Promise<NoticeOverview> {
  const servers = (await Promise.all(all.map((server) => atOne(server, step)))).filter((one) => one !== undefined);
  return { servers, failed: servers.filter(({ problem }) => problem !== undefined) };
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

export async function testAt(server: NoticeServer, state: NoticeState): Promise<ServerNotices> {
  return presentIn(state).length > 0 ? resultAfter(server, state, checked(await server.sendTestMail())) : resultOf(server, state);
}

/** @throws {FieldError} An address or the language is wrong. */
export function changing(change: AddressChange): Step {
  const wanted = checkChange(change);
  return (server, state) => changeAt(server, state, wanted);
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
