import { Code, type ConnectError } from "@connectrpc/connect";
import { printable } from "../base/text.js";
import { ErrorInfoSchema, RetryInfoSchema } from "../generated/google/rpc/error_details_pb.js";
import { networkCauseOf } from "./network-cause.js";

/** How a server fared in an operation. */
export type NodeCondition =
  | "answered"
  /** It was asked, and the operation did not wait for its answer. */
  | "unanswered"
  | "refused"
  /** A browser does not tell why: the network, the certificate, or an origin that the server does not list. In Node, the explanation does. */
  | "unreachable"
  | "timedOut"
  /** Its answer breaks the protocol, or it does not know the call. */
  | "faulty"
  /** The app gave no usable token for it. */
  | "noToken"
  /** It shows a record with a node that the app's set does not have. */
  | "outdatedSet";

/** A server's reason for a refusal (protocol.md, section 13). All texts in it are the server's claims. */
export interface NodeRefusal {
  /** Such as `DELAYED`. */
  readonly reason: string;
  readonly field?: string;
  readonly expected?: string;
  readonly retryAfterMs?: number;
  /** Finds the call in the server's log. */
  readonly requestId?: string;
  /** The bound login is too old. A new one helps. */
  readonly isLoginEnded: boolean;
  /** If the server refused the times of a token: how far the device's clock is ahead of its own. */
  readonly clockAheadMs?: number;
}

export interface NodeOutcome {
  readonly condition: NodeCondition;
  /** For developers and operators, in English. */
  readonly explanation: string;
  readonly refusal?: NodeRefusal;
  /** What the app's own code threw. */
  readonly cause?: unknown;
}

export const ANSWERED: NodeOutcome = { condition: "answered", explanation: "it answered" };
export const UNANSWERED: NodeOutcome = { condition: "unanswered", explanation: "it has not answered yet" };

const PASSING_REASONS = ["OVERLOADED", "HSM_UNAVAILABLE", "STORAGE_UNAVAILABLE"];

export function faulty(explanation: string): NodeOutcome {
  return { condition: "faulty", explanation };
}

/** Whether the same call may succeed soon. */
export function isTransient({ condition, refusal }: NodeOutcome): boolean {
  return condition === "unreachable" || condition === "timedOut" || PASSING_REASONS.includes(refusal?.reason ?? "");
}

/** Whether the server may have done what was asked, although the call failed. */
export function mayHaveActed({ refusal }: NodeOutcome): boolean {
  return !refusal || refusal.reason === "STORAGE_UNAVAILABLE";
}

/** Whether a server was lost to its token, and not to an outage. */
export function isTokenTrouble({ condition, refusal }: NodeOutcome): boolean {
  return condition === "noToken" || refusal?.reason === "TOKEN_REJECTED" || refusal?.reason === "SCOPE_MISSING";
}

/** Reads what a call threw. */
export function outcomeOf(error: ConnectError): NodeOutcome {
  const refusal = refusalIn(error);
  if (refusal) {
    return { condition: "refused", explanation: `it refused: ${inWords(refusal)}`, refusal };
  }
  switch (error.code) {
    case Code.Canceled:
      return UNANSWERED;
    case Code.DeadlineExceeded:
      return { condition: "timedOut", explanation: "it did not answer in time" };
    case Code.Unavailable: {
      const why =
        networkCauseOf(error.cause) ??
        gatewayCauseOf(error) ??
        "check the network, its certificate, its load balancer, and its web:origins";
      return { condition: "unreachable", explanation: `it cannot be reached: ${why}` };
    }
    case Code.Unimplemented:
      return faulty(`it does not know this call; its operator must upgrade it (${printable(error.rawMessage)})`);
    default:
      return faulty(`its answer is none of the protocol: ${printable(error.rawMessage)}`);
  }
}

/** The library has only this text for an error page. */
function gatewayCauseOf({ rawMessage }: ConnectError): string | undefined {
  return /^HTTP \d{3}$/.test(rawMessage) ? `a load balancer or proxy answered in its place, with ${rawMessage}` : undefined;
}

function refusalIn(error: ConnectError): NodeRefusal | undefined {
  const [why] = error.findDetails(ErrorInfoSchema);
  const delay = error.findDetails(RetryInfoSchema)[0]?.retryDelay;
  if (!why) {
    return undefined;
  }
  const { field, expected, request_id: requestId, server_time: serverTime } = why.metadata;
  return {
    reason: printable(why.reason),
    field: field && printable(field),
    expected: expected && printable(expected),
    retryAfterMs: delay && Math.max(0, Number(delay.seconds) * 1000 + Math.ceil(delay.nanos / 1e6)),
    requestId: requestId && printable(requestId),
    isLoginEnded: why.reason === "TOKEN_REJECTED" && field === "login",
    clockAheadMs: /^\d{1,11}$/.test(serverTime ?? "") ? Date.now() - Number(serverTime) * 1000 : undefined,
  };
}

function inWords({ reason, field, expected, clockAheadMs }: NodeRefusal): string {
  if (clockAheadMs !== undefined) {
    return `this device's clock is ${Math.round(Math.abs(clockAheadMs) / 60_000)} minutes ${clockAheadMs > 0 ? "ahead" : "behind"}`;
  }
  return field ? `${reason}: ${field} should be ${expected ?? "another"}` : reason;
}
