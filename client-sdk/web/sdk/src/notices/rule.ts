/** What a change means for one server, and which of its answers count (notices.md, "Addresses"). Pure. */
import { FieldError } from "../base/json.js";
import type { NoticeState } from "../generated/custodian/v1/notices_pb.js";
import { isTransient, type NodeOutcome } from "../transport/outcome.js";
import { isAddress, isLanguage, parseAddress } from "./address.js";
import type { AddressChange, AddressQuestion, NoticeProblem, ServerNotices } from "./results.js";

const MOST_PRESENT = 2;
const MOST_TOLD = 4;

/** The end of the year 9999. */
const LATEST_MS = 253_402_300_799_999n;

const REFUSALS = new Map<string | undefined, NoticeProblem>([
  ["QUOTA_EXCEEDED", "fourAddresses"],
  ["DELAYED", "delayed"],
]);

export type CheckedChange = Required<AddressChange>;

/** @throws {FieldError} */
export function checkChange({ add = [], remove = [], removeOthers = false, language = "en" }: AddressChange): CheckedChange {
  const parse = (typed: readonly string[], field: string): string[] => typed.map((text, at) => parseAddress(text, `${field}[${at}]`));
  const checked = { add: parse(add, "add"), remove: parse(remove, "remove"), removeOthers, language };
  if (new Set(checked.add).size > MOST_PRESENT) {
    throw new FieldError("add", `at most ${MOST_PRESENT} addresses`);
  }
  if (checked.remove.some((address) => checked.add.includes(address))) {
    throw new FieldError("remove", "other addresses than those in add");
  }
  if (!isLanguage(language)) {
    throw new FieldError("language", "two or three lower-case letters, such as de");
  }
  return checked;
}

/** One server's present addresses after the change; undefined if they would be too many. No other server's addresses enter. */
export function nextAddresses(present: readonly string[], { add, remove, removeOthers }: CheckedChange): string[] | undefined {
  const kept = removeOthers ? [] : present.filter((address) => !remove.includes(address));
  const next = [...new Set([...kept, ...add])];
  return next.length <= MOST_PRESENT ? next : undefined;
}

/** Whether the user will hear from a server once it has had this change. A removed address does not count, because it ends. */
export function willTell({ sendsMail, hasWebhook, addresses }: ServerNotices, change: CheckedChange): boolean {
  const known = addresses.map(({ address }) => address);
  const present = addresses.filter(({ isRemoved }) => !isRemoved).map(({ address }) => address);
  const next = nextAddresses(present, change);
  const isTaken = next && new Set([...known, ...next]).size <= MOST_TOLD;
  return hasWebhook || (sendsMail && (isTaken ? next : present).length > 0);
}

/**
 * The user will often confirm without reading. So an address needs two servers, and most of those that have any.
 * @param keeping The custodians that should have an address.
 */
export function questionOf(servers: readonly ServerNotices[], keeping: readonly string[]): AddressQuestion | undefined {
  const presentAt = ({ addresses }: ServerNotices): string[] => addresses.flatMap(({ address, isRemoved }) => (isRemoved ? [] : address));
  const lacking = servers.filter((server) => server.role === "custodian" && server.sendsMail && presentAt(server).length === 0);
  const nodes = lacking.map(({ name }) => name).filter((name) => keeping.includes(name));
  const lists = servers.map(presentAt).filter((list) => list.length > 0);
  const needed = Math.max(2, Math.floor(lists.length / 2) + 1);
  const agreed = [...new Set(lists.flat())].filter((address) => lists.filter((list) => list.includes(address)).length >= needed);
  return nodes.length > 0 && lists.length > 0 ? { addresses: agreed.slice(0, MOST_PRESENT), nodes } : undefined;
}

export function presentIn({ addresses }: NoticeState): string[] {
  return addresses.filter(({ removed }) => !removed).map(({ address }) => address);
}

export function hasExactly(state: NoticeState, addresses: readonly string[]): boolean {
  const present = presentIn(state);
  return present.length === addresses.length && addresses.every((address) => present.includes(address));
}

/**
 * Says how an answer breaks the protocol, if it does.
 * @param asked The addresses of the call, if it was SetAddresses.
 */
export function faultIn(state: NoticeState, asked?: readonly string[]): string | undefined {
  const { mail, addresses } = state;
  if (addresses.length > (mail ? MOST_TOLD : 0) || presentIn(state).length > MOST_PRESENT) {
    return "it shows more addresses than it may have";
  }
  if (!addresses.every(({ address, language, endsUnixMs: ends }) => isAddress(address) && isLanguage(language) && isMoment(ends))) {
    return "it shows an address, a language or a time that is out of form";
  }
  if (new Set(addresses.map(({ address }) => address)).size < addresses.length) {
    return "it shows an address twice";
  }
  // The operator may have turned mail off between the two calls.
  return asked && mail && !hasExactly(state, asked) ? "it shows other addresses than it was given" : undefined;
}

export function problemOf(outcome: NodeOutcome): NoticeProblem {
  if (outcome.condition === "faulty") {
    return "faulty";
  }
  return REFUSALS.get(outcome.refusal?.reason) ?? (isTransient(outcome) || outcome.condition === "unanswered" ? "unreachable" : "refused");
}

function isMoment(unixMs: bigint): boolean {
  return unixMs >= 0n && unixMs <= LATEST_MS;
}
