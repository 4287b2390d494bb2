/** Checks what one node shows of sheets (sheets.md, sections 3 and 7). Pure. */
import { equalBytes, toHex } from "../base/bytes.js";
import { FieldError } from "../base/json.js";
import { accountIdOf, CHEAPEST, type Header, nodesOf, parseHeader } from "../cryptography/header.js";
import { sheetNameOf, sheetNumberOf } from "../cryptography/set-names.js";
import { demand, isTombstone } from "../custody/account/node-view.js";
import type { RecordId } from "../custody/results.js";
import type { CustodianSet, NodeId } from "../custody/set.js";
import {
  type DescribeResponse,
  RecordState,
  type RecordStatus,
  SheetKind as WireKind,
  type SheetsResponse,
  SheetState as WireState,
  type SheetStatus,
  type SheetTerms,
} from "../generated/custodian/v1/messages_pb.js";
import { faulty, type NodeOutcome } from "../transport/outcome.js";
import type { User } from "../transport/token.js";
import type { HeldSheet, SheetState } from "./results.js";

export interface SheetHeader extends Header {
  readonly sheet: SheetTerms;
}

/** One node's word about one sheet. A time is in Unix ms, and 0 if there is none. */
interface Word {
  readonly node: NodeId;
  readonly number: number;
  readonly byTokenMs: number;
  readonly byLoginMs: number;
}

export interface SheetReport extends Word {
  readonly header: SheetHeader;
  readonly state: SheetState;
  readonly claimedMs: number;
  readonly untilMs: number;
}

export interface Tombstone extends Word {
  readonly recordId: Uint8Array;
  readonly commitment: Uint8Array;
}

/** One of the nine accounts at one node. */
export interface SheetAccount {
  readonly number: number;
  readonly live: SheetReport | undefined;
  /** A live record whose header this client refuses. It takes up the number. */
  readonly unread: RecordId | undefined;
  readonly tombstones: readonly Tombstone[];
  readonly highestGeneration: bigint;
}

export interface NodeSheets {
  readonly node: NodeId;
  readonly accounts: readonly SheetAccount[];
  /** A node tells it only to the owner, so it is undefined for a holder. */
  readonly shortestWaitS?: number;
}

const MOST_TOMBSTONES = 16;
/** The last millisecond of the year 9999. */
const LATEST_MS = 253_402_300_799_999;

const STATES = new Map<WireState | undefined, SheetState>([
  [WireState.IDLE, "idle"],
  [WireState.WAITING, "waiting"],
  [WireState.OPEN, "open"],
  [WireState.STOPPED, "stopped"],
]);

/** The answer to Sheets, or why it cannot be used. */
export function readSheets(answer: SheetsResponse, node: NodeId, set: CustodianSet, user: User): NodeSheets | NodeOutcome {
  return orFaulty(() => {
    demand(new Set(answer.accounts.map(({ setId }) => setId)).size === answer.accounts.length, "accounts", "distinct");
    const isOwn = ({ accountId, setId }: SheetHeader): boolean => equalBytes(accountId, accountIdOf(setId, user));
    return {
      node,
      accounts: answer.accounts.map((account) => readAccount(account, node, set, isOwn)),
      shortestWaitS: answer.shortestWaitS,
    };
  });
}

/**
 * The answer to a holder's Describe, or why it cannot be used.
 * @param set It has the sheet's name.
 */
export function readHeld(answer: DescribeResponse, node: NodeId, set: CustodianSet, claimKey: Uint8Array): NodeSheets | NodeOutcome {
  return orFaulty(() => {
    demand(answer.setId === set.id, "set_id", "that of the request");
    const account = readAccount(answer, node, set, () => true);
    demand(account.unread === undefined, "header", "that of a sheet");
    const isOfOtherCode = account.live && !equalBytes(account.live.header.sheet.claimPublicKey, claimKey);
    return { node, accounts: isOfOtherCode ? [] : [account] };
  });
}

/** Undefined if the status has no known state. */
export function readStatus(status: SheetStatus | undefined): Pick<SheetReport, "state" | "claimedMs" | "untilMs"> | undefined {
  const state = STATES.get(status?.state);
  return state && { state, claimedMs: msOf(status?.claimedUnixMs), untilMs: msOf(status?.untilUnixMs) };
}

export function termsOf({ sheet, createdUnixMs }: SheetHeader): Pick<HeldSheet, "kind" | "waitMs" | "created"> {
  return { kind: sheet.kind === WireKind.DRAWER ? "drawer" : "trusted", waitMs: sheet.waitS * 1000, created: dateOf(msOf(createdUnixMs)) };
}

export function dateOf(ms: number | undefined): Date | undefined {
  return ms !== undefined && ms > 0 && ms <= LATEST_MS ? new Date(ms) : undefined;
}

function orFaulty(read: () => NodeSheets): NodeSheets | NodeOutcome {
  try {
    return read();
  } catch (thrown) {
    if (thrown instanceof FieldError) {
      return faulty(`in its list of sheets, ${thrown.message}`);
    }
    throw thrown;
  }
}

function readAccount(answer: DescribeResponse, node: NodeId, set: CustodianSet, isMeant: (header: SheetHeader) => boolean): SheetAccount {
  const { nodeId, setId, records } = answer;
  const number = sheetNumberOf(setId) ?? 0;
  demand(nodeId === node, "node_id", "its own name");
  demand(number > 0 && setId === sheetNameOf(set.id, number), "set_id", "the name of a sheet of this set");
  const [status, ...more] = records.filter((record) => !isTombstone(record));
  demand(more.length === 0 && records.length <= MOST_TOMBSTONES + 1, "records", `at most one live one, and ${MOST_TOMBSTONES} tombstones`);
  const wordOf = ({ sheet }: RecordStatus): Word => ({
    node,
    number,
    byTokenMs: msOf(sheet?.tokenEvaluatedUnixMs),
    byLoginMs: msOf(sheet?.loginEvaluatedUnixMs),
  });

  // A thief of the login can deposit a header that nodes take and clients refuse. If that made each node faulty, it would hide all claims.
  const header = status && headerIn(status);
  const isTaken = header?.setId === setId && nodesOf(header).includes(node) && header.threshold >= set.minThreshold && isMeant(header);
  const standing = readStatus(status?.sheet);
  demand(!status || (status.state === RecordState.ACTIVE && standing !== undefined), "state", "a known one of a sheet");
  demand(!header || status.recordId.length === 0 || equalBytes(status.recordId, header.recordId), "record_id", "the header's");
  return {
    number,
    live: status && isTaken && standing ? { ...wordOf(status), ...standing, header } : undefined,
    unread: status && !isTaken ? toHex(status.recordId) : undefined,
    tombstones: records
      .filter(isTombstone)
      .map((record) => ({ ...wordOf(record), recordId: record.recordId, commitment: record.sheet?.commitment ?? new Uint8Array() })),
    highestGeneration: records.reduce((highest, { generation }) => (generation > highest ? generation : highest), 0n),
  };
}

/** Undefined if it is no sheet's. Anybody can make a sheet, so a higher cost of Argon2id could stall a holder's device. */
function headerIn(status: RecordStatus): SheetHeader | undefined {
  try {
    const { sheet, ...header } = parseHeader(status.header);
    const isCheapest = (["memoryKib", "iterations", "parallelism"] as const).every((cost) => header.kdf[cost] === CHEAPEST[cost]);
    return sheet && isCheapest ? { ...header, sheet } : undefined;
  } catch (thrown) {
    if (thrown instanceof FieldError) {
      return undefined;
    }
    throw thrown;
  }
}

function msOf(unixMs = 0n): number {
  return Math.min(Math.max(0, Number(unixMs)), LATEST_MS);
}
