import { printable } from "../base/text.js";

/** Words for those of Node's codes whose own messages do not name the cause. */
const CAUSES = new Map([
  ["EAI_AGAIN", "the DNS lookup got no answer; is this device online?"],
  ["ENOTFOUND", "the DNS lookup found no address"],
  ["ENETUNREACH", "this device has no route to it; is it online?"],
  ["ETIMEDOUT", "the connection timed out"],
  ["UNABLE_TO_VERIFY_LEAF_SIGNATURE", "its certificate has an unknown issuer, and came without an intermediate"],
]);

const ADDRESS_TIMEOUT_MS = 2500;

interface NodeNet {
  getDefaultAutoSelectFamilyAttemptTimeout?(): number;
  setDefaultAutoSelectFamilyAttemptTimeout?(ms: number): void;
}

/** One of Node's own modules, or undefined in a browser. An import would break the bundlers. */
export function nodeModule(name: string): unknown {
  return (globalThis as { process?: { getBuiltinModule?(name: string): unknown } }).process?.getBuiltinModule?.(name);
}

/**
 * Node gives up each of a host's addresses but the last after 500 ms, and so never connects over a longer round trip. Only the
 * whole process can raise that time, so call this only after a connection has timed out.
 */
export function allowSlowAddresses(): void {
  const net = nodeModule("net") as NodeNet | undefined;
  net?.setDefaultAutoSelectFamilyAttemptTimeout?.(Math.max(net.getDefaultAutoSelectFamilyAttemptTimeout?.() ?? 0, ADDRESS_TIMEOUT_MS));
}

/** @param thrown What `fetch` threw. */
export function isConnectTimeout(thrown: unknown): boolean {
  const code = thrown instanceof Error && (thrown.cause as { code?: unknown } | undefined)?.code;
  return code === "ETIMEDOUT" || code === "UND_ERR_CONNECT_TIMEOUT";
}

/**
 * Says why a request reached no server, such as `self-signed certificate (DEPTH_ZERO_SELF_SIGNED_CERT)`. Node puts that into the cause of
 * its "fetch failed". A browser tells a page nothing, so there it is undefined.
 * @param thrown What `fetch` threw.
 */
export function networkCauseOf(thrown: unknown): string | undefined {
  const cause = thrown instanceof Error ? thrown.cause : undefined;
  if (!(cause instanceof Error)) {
    return undefined;
  }
  const code = "code" in cause && typeof cause.code === "string" ? cause.code : "";
  const words = CAUSES.get(code) ?? cause.message;
  return printable((words.includes(code) ? words : `${words} (${code})`).trim());
}
