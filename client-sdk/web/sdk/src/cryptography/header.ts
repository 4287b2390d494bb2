/** A record's header (protocol.md, section 9). */
import { create, fromBinary, type MessageInitShape, toBinary } from "@bufbuild/protobuf";
import { equalBytes, labelled, sha256, toHex } from "../base/bytes.js";
import { FieldError } from "../base/json.js";
import { isName } from "../base/text.js";
import {
  type KdfParameters,
  type RecordHeader,
  RecordHeaderSchema,
  SheetKind,
  type SheetTerms,
} from "../generated/custodian/v1/messages_pb.js";
import { decompress, WORD } from "./curve.js";
import { sheetNumberOf } from "./set-names.js";

export const MOST_PARTICIPANTS = 16;
export const MOST_ATTEMPTS = 100;
export const RECORD_ID_SIZE = 16;
/** The longest wait of a recovery sheet: 90 days. */
export const LONGEST_WAIT_S = 90 * 24 * 3600;

/** The least cost of Argon2id, for a secret that nobody has chosen. */
export const CHEAPEST: StretchingCost = { memoryKib: 19456, iterations: 1, parallelism: 1 };

const LONGEST_HEADER = 2048;
const HIGHEST_GENERATION = 2n ** 62n;

/** The cost of Argon2id. */
export interface StretchingCost {
  /** 19456 to 1048576. */
  readonly memoryKib: number;
  /** 1 to 16. */
  readonly iterations: number;
  /** 1 to 16. */
  readonly parallelism: number;
}

/** A header that passed all checks which need no set. */
export interface Header extends Readonly<RecordHeader> {
  readonly kdf: KdfParameters;
  /** The bytes that everybody stores and hashes. */
  readonly bytes: Uint8Array;
  readonly hash: Uint8Array;
  /** The record_id in hexadecimal. */
  readonly id: string;
}

export function accountIdOf(setId: string, user: { readonly issuer: string; readonly subject: string }): Uint8Array {
  return sha256(labelled("custodian/v1 account", setId, user.issuer, user.subject));
}

export function isSameRecord(one: Header, other: Header): boolean {
  return equalBytes(one.hash, other.hash);
}

export function nodesOf(header: Header): string[] {
  return header.participants.map((participant) => participant.nodeId);
}

export function isStretchingCost({ memoryKib, iterations, parallelism }: StretchingCost): boolean {
  return isWithin(memoryKib, 19456, 1048576) && isWithin(iterations, 1, 16) && isWithin(parallelism, 1, 16);
}

/** @throws {FieldError} */
export function makeHeader(fields: MessageInitShape<typeof RecordHeaderSchema>): Header {
  return parseHeader(toBinary(RecordHeaderSchema, create(RecordHeaderSchema, fields)));
}

/** @throws {FieldError} */
export function parseHeader(bytes: Uint8Array): Header {
  const header = decode(bytes);
  const { kdf, threshold, participants } = header;
  demand(header.version === 1, "version", "1");
  demand(isName(header.setId), "set_id", "the name of a set");
  demand(header.accountId.length === WORD, "account_id", "32 bytes");
  demand(header.recordId.length === RECORD_ID_SIZE, "record_id", "16 bytes");
  demand(header.generation >= 1n && header.generation <= HIGHEST_GENERATION, "generation", "1 to 2^62");
  demand(areParticipants(header), "participants", "1 to 16 distinct nodes with distinct indexes from 1 to 255");
  demand(threshold <= participants.length && 2 * threshold > participants.length, "threshold", "a majority of the participants");
  demand(kdf !== undefined && isWithin(kdf.salt.length, 16, 64) && isStretchingCost(kdf), "kdf", "within the limits of Argon2id");
  demand(header.commitment.length === WORD, "commitment", "32 bytes");
  demand(decompress(header.ownerPublicKey) !== undefined, "owner_public_key", "a compressed point");
  demand(isWithin(header.maxAttempts, 1, MOST_ATTEMPTS), "max_attempts", "1 to 100");
  demand(header.envelopeDigest.length === WORD, "envelope_digest", "32 bytes");
  demand(decompress(header.confirmPublicKey) !== undefined, "confirm_public_key", "a compressed point");
  if (header.sheet) {
    checkTerms(header.sheet, header.setId);
  }
  return { ...header, kdf, bytes, hash: sha256(bytes), id: toHex(header.recordId) };
}

function checkTerms({ claimPublicKey, passPublicKey, waitS, kind }: SheetTerms, setId: string): void {
  demand(sheetNumberOf(setId) !== undefined, "sheet", "only in the account of a sheet");
  demand(decompress(claimPublicKey) !== undefined, "sheet.claim_public_key", "a compressed point");
  demand(decompress(passPublicKey) !== undefined, "sheet.pass_public_key", "a compressed point");
  demand(isWithin(waitS, 1, LONGEST_WAIT_S), "sheet.wait_s", "1 s to 90 days");
  demand(kind === SheetKind.DRAWER || kind === SheetKind.TRUSTED, "sheet.kind", "a known one");
}

function decode(bytes: Uint8Array): RecordHeader {
  try {
    const header = bytes.length <= LONGEST_HEADER && fromBinary(RecordHeaderSchema, bytes, { readUnknownFields: false });
    if (header && equalBytes(toBinary(RecordHeaderSchema, header), bytes)) {
      return header;
    }
  } catch {
    // The error below says the same.
  }
  throw new FieldError("header", "a RecordHeader in its one encoding");
}

function areParticipants({ participants }: RecordHeader): boolean {
  return (
    isWithin(participants.length, 1, MOST_PARTICIPANTS) &&
    participants.every(({ nodeId, index }) => isName(nodeId) && isWithin(index, 1, 255)) &&
    new Set(participants.map(({ nodeId }) => nodeId)).size === participants.length &&
    new Set(participants.map(({ index }) => index)).size === participants.length
  );
}

function isWithin(value: number, lowest: number, highest: number): boolean {
  return Number.isInteger(value) && value >= lowest && value <= highest;
}

function demand(holds: boolean, field: string, expected: string): asserts holds {
  if (!holds) {
    throw new FieldError(`header.${field}`, expected);
  }
}
