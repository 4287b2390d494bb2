/** Turns the shared scenarios into the nodes' answers. They pass the client's own checks, as those of real nodes do. */
import { create } from "@bufbuild/protobuf";
import { bytesOf, sha256 } from "../../src/base/bytes.js";
import { accountIdOf, CHEAPEST, makeHeader } from "../../src/cryptography/header.js";
import { SigningKey } from "../../src/cryptography/signatures.js";
import { CustodianSet } from "../../src/custody/set.js";
import {
  DescribeResponseSchema,
  RecordState,
  SheetKind,
  SheetsResponseSchema,
  SheetState,
} from "../../src/generated/custodian/v1/messages_pb.js";
import { saltWithLabel } from "../../src/sheets/label.js";
import { type NodeSheets, readHeld, readSheets, type SheetHeader } from "../../src/sheets/node-sheets.js";
import { recordKeysOf } from "../../src/sheets/recovery-key.js";
import type { Answers } from "../../src/sheets/shown-sheets.js";

export const OWNER = { issuer: "https://login.example", subject: "anna" };

export const keyOf = (name: string) => sha256(bytesOf(`key ${name}`));
export const claimKeyOf = (code: string) => new SigningKey(sha256(bytesOf(`code ${code}`))).publicKey;

export function setOf({ nodes, threshold, min_threshold, retired, gone = "" }: any): CustodianSet {
  const all = [...nodes].map((id) => ({ id, region: id, operator: id, address: `https://${id}.example`, retired: retired.includes(id) }));
  const closed = [...gone].map((id) => ({ id, region: id, operator: id, address: `https://${id}.invalid`, retired: true }));
  return new CustodianSet("set", threshold, min_threshold, all, closed);
}

export function headerOf({
  number,
  record,
  threshold,
  participants,
  kind,
  key,
  code,
  memory_kib,
  created,
  label,
  wait_s,
}: any): SheetHeader {
  const [setId, recordId] = [`set.sheet-${number}`, bytesOf(record.padEnd(16))];
  const { commitment, owner, confirm } = recordKeysOf(keyOf(key), recordId);
  return makeHeader({
    ...{ version: 1, setId, accountId: accountIdOf(setId, OWNER), recordId, generation: 1n, createdUnixMs: BigInt(created), threshold },
    ...{ commitment, ownerPublicKey: owner.publicKey, confirmPublicKey: confirm.publicKey, envelopeDigest: commitment, maxAttempts: 100 },
    participants: [...participants].map((nodeId, at) => ({ nodeId, index: at + 1 })),
    kdf: { ...CHEAPEST, salt: label ? saltWithLabel(label, keyOf(key), recordId) : commitment, memoryKib: memory_kib },
    sheet: {
      claimPublicKey: claimKeyOf(code),
      passPublicKey: claimKeyOf(`${code} pass`),
      waitS: wait_s ?? 60,
      kind: kind === "drawer" ? SheetKind.DRAWER : SheetKind.TRUSTED,
    },
  }) as SheetHeader;
}

export function sheetsResponseOf(node: string, reports: any[], headers: Record<string, SheetHeader>) {
  const names = [...new Set(reports.map(({ sheet }) => headers[sheet]!.setId))];
  return create(SheetsResponseSchema, { accounts: names.map((name) => accountOf(node, name, reports, headers)), shortestWaitS: 1 });
}

export function ownerAnswers(set: CustodianSet, shown: Record<string, any>, headers: Record<string, SheetHeader>): Answers {
  return answersOf(set, shown, (node, reports) => readSheets(sheetsResponseOf(node, reports, headers), node, set, OWNER));
}

export function holderAnswers(own: CustodianSet, shown: Record<string, any>, headers: Record<string, SheetHeader>): Answers {
  const set = own.named("set.sheet-1");
  return answersOf(set, shown, (node, reports) => {
    const { setId = set.id } = headers[reports[0]?.sheet] ?? {};
    return readHeld(accountOf(node, setId, reports, headers), node, set.named(setId), claimKeyOf("own"));
  });
}

function answersOf(set: CustodianSet, shown: Record<string, any>, read: (node: string, reports: any[]) => object): Answers {
  const all = Object.entries(shown).map(([node, reports]) => reports && read(node, reports));
  return { set, nodes: all.filter((answer): answer is NodeSheets => answer && "accounts" in answer) };
}

function accountOf(nodeId: string, setId: string, reports: any[], headers: Record<string, SheetHeader>) {
  const records = reports
    .filter(({ sheet }) => headers[sheet]!.setId === setId)
    .map(({ sheet, state, claimed = 0, until = 0, by_token = 0, by_login = 0 }) => {
      const { bytes, recordId, generation, commitment } = headers[sheet]!;
      const evaluated = { tokenEvaluatedUnixMs: BigInt(by_token), loginEvaluatedUnixMs: BigInt(by_login) };
      const standing = { state: SheetState[state.toUpperCase() as "IDLE"], claimedUnixMs: BigInt(claimed), untilUnixMs: BigInt(until) };
      return state === "deleted"
        ? { recordId, generation, state: RecordState.DESTROYED, sheet: { ...evaluated, commitment } }
        : { recordId, generation, state: RecordState.ACTIVE, header: bytes, sheet: { ...evaluated, ...standing } };
    });
  return create(DescribeResponseSchema, { nodeId, setId, records });
}
