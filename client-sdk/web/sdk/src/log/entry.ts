/** The entries of a node's log (audit-log.md, section 1) and of a vault's (vault.md, section 10). */
import { toBase64Url } from "../base/base64.js";
import { toHex } from "../base/bytes.js";
import { isName } from "../base/text.js";
import { HASH_SIZE } from "./tree.js";

const ID_SIZE = 16;
const RANDOM_SIZE = 16;
/** The last millisecond of the year 9999. */
const LATEST_MS = 253402300799999;

/** Both lists are in the order of the stored numbers, from 1. */
const NODE_EVENTS = [
  "deposited",
  "activated",
  "charged",
  "resent",
  "refunded",
  "confirmed",
  "retired",
  "deleted",
  "shownToOperator",
  "destroyedByOperator",
  "restored",
  "resealed",
  "logContinued",
  "claimed",
  "warned",
  "evaluatedByToken",
  "evaluatedByLogin",
  "stopped",
  "resumed",
] as const;
const VAULT_EVENTS = [
  "put",
  "removed",
  "granted",
  "withdrawn",
  "read",
  "keysChanged",
  "keyringChanged",
  "deleted",
  "resetAsked",
  "resetCancelled",
  "setAside",
  "restored",
  "logContinued",
] as const;

/** The fields that the entries of all logs have. */
export interface Entry {
  readonly server: string;
  /** By the server's clock, and within the years that a calendar has. */
  readonly ms: number;
  readonly event: string;
  /** Names the account. Only the server can derive it. */
  readonly row: Uint8Array;
  /** The account's entry before this one. Undefined in a node's entry of version 1. */
  readonly link: Link | undefined;
}

export interface Link {
  /** The index of that entry plus 1; 0 if there is none. */
  readonly previous: bigint;
  readonly leaf: Uint8Array;
}

/** Its ids and hashes are in hexadecimal, and empty if the entry has none. */
export interface NodeEntry extends Entry {
  readonly event: (typeof NODE_EVENTS)[number];
  readonly record: string;
  readonly attempt: string;
  readonly attemptsUsed: number;
  /** The hash of the attempt's blinded point. */
  readonly blinded: string;
}

/** Its ids and hashes are in base64url, and empty if the entry has none. */
export interface VaultEntry extends Entry {
  readonly event: (typeof VAULT_EVENTS)[number];
  /** The row of the other side of a grant, a withdrawal or a reading. */
  readonly other: string;
  readonly attribute: string;
  readonly version: number;
  /** The hash of the JWS that the event is about. */
  readonly signed: string;
}

/** Undefined for bytes that no node writes. */
export function readNodeEntry(bytes: Uint8Array): NodeEntry | undefined {
  const fields = new Fields(bytes);
  const [version, head] = [fields.number(1), fields.head(NODE_EVENTS)];
  const [record, , attempt, attemptsUsed] = [fields.sized(ID_SIZE), fields.take(8), fields.sized(0, ID_SIZE), fields.number(4)];
  const [blinded, , link] = version === 2 ? [fields.sized(0, HASH_SIZE), fields.sized(0, HASH_SIZE), fields.link()] : [];
  fields.sized(HASH_SIZE);
  return head && (version === 1 || version === 2) && fields.ends()
    ? { ...head, link, record: toHex(record), attempt: toHex(attempt), attemptsUsed, blinded: blinded ? toHex(blinded) : "" }
    : undefined;
}

/** Undefined for bytes that no vault writes. */
export function readVaultEntry(bytes: Uint8Array): VaultEntry | undefined {
  const fields = new Fields(bytes);
  const [format, head] = [fields.number(1), fields.head(VAULT_EVENTS)];
  const [other, itemId, version] = [fields.sized(0, HASH_SIZE), fields.sized(0, ID_SIZE), fields.number(4)];
  const [signed, , link] = [fields.sized(0, HASH_SIZE), fields.sized(0, HASH_SIZE), fields.link()];
  return head && format === 3 && fields.ends()
    ? { ...head, link, other: toBase64Url(other), attribute: toBase64Url(itemId), version, signed: toBase64Url(signed) }
    : undefined;
}

/** Reads one field after the other. If one does not fit, {@link ends} is false. */
class Fields {
  #at = 0;
  #hasFailed = false;

  constructor(private readonly bytes: Uint8Array) {}

  /** Whether all fields were right, and only the entry's random bytes are left. */
  ends(): boolean {
    return !this.#hasFailed && this.bytes.length - this.#at === RANDOM_SIZE;
  }

  take(length: number): Uint8Array {
    return this.bytes.subarray(this.#at, (this.#at += length));
  }

  number(length: number): number {
    return this.take(length).reduce((value, byte) => value * 256 + byte, 0);
  }

  /** A field with its length in front, which must be one of these. */
  sized(...allowed: number[]): Uint8Array {
    const length = this.number(4);
    this.#hasFailed ||= !allowed.includes(length);
    return this.take(this.#hasFailed ? 0 : length);
  }

  head<Event>(events: readonly Event[]): { server: string; ms: number; event: Event; row: Uint8Array } | undefined {
    // One byte more than the longest name is enough to refuse a longer one.
    const server = String.fromCharCode(...this.take(this.number(4)).subarray(0, 64));
    const [ms, event, row] = [Math.min(this.number(8), LATEST_MS), events[this.number(1) - 1], this.sized(HASH_SIZE)];
    return isName(server) && event ? { server, ms, event, row } : undefined;
  }

  link(): Link {
    const previous = (BigInt(this.number(4)) << 32n) + BigInt(this.number(4));
    return { previous, leaf: this.sized(previous === 0n ? 0 : HASH_SIZE) };
  }
}
