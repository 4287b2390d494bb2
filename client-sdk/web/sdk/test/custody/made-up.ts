/** Headers and reports for tests of the pure rules. A record's name gives its record_id and its owner key. */
import { bytesOf, sha256 } from "../../src/base/bytes.js";
import { type Header, makeHeader } from "../../src/cryptography/header.js";
import { SigningKey } from "../../src/cryptography/signatures.js";
import type { Report } from "../../src/custody/account/node-view.js";
import { RecordState } from "../../src/generated/custodian/v1/messages_pb.js";

const ownerOf = (name: string) => new SigningKey(sha256(bytesOf(name)));

export function headerOf(name: string, { generation, threshold, participants, created = 0 }: any): Header {
  const word = new Uint8Array(32);
  const { publicKey } = ownerOf(name);
  return makeHeader({
    ...{ version: 1, setId: "set", accountId: word, commitment: word, envelopeDigest: word, maxAttempts: 10 },
    ...{
      recordId: bytesOf(name.padEnd(16)),
      generation: BigInt(generation),
      createdUnixMs: BigInt(created),
      threshold,
      ownerPublicKey: publicKey,
      confirmPublicKey: publicKey,
    },
    participants: participants.map((nodeId: string, at: number) => ({ nodeId, index: at + 1 })),
    kdf: { salt: word, memoryKib: 19456, iterations: 1, parallelism: 1 },
  });
}

/** @param replaced The name of the record whose owner signed for this one. */
export function reportOf(node: string, header: Header, state: keyof typeof RecordState, replaced?: string): Report {
  const replaceSignature = replaced ? ownerOf(replaced).sign({ purpose: "replace", node, header }) : new Uint8Array();
  return {
    node,
    header,
    state: RecordState[state],
    replaceSignature,
    attemptsLeft: 10,
    attemptsLater: 0,
    delayMs: 0,
    isUnavailable: false,
    attempts: [],
    unlistedAttempts: 0,
  };
}
