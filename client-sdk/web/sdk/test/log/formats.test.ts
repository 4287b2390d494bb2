import { expect, test } from "vitest";
import { bytesOf, concat, fromHex, toHex } from "../../src/base/bytes.js";
import { FieldError } from "../../src/base/json.js";
import { readNodeEntry, readVaultEntry } from "../../src/log/entry.js";
import { CustodianLogKeys } from "../../src/log/log-keys.js";
import { cosignedAt, hasSigned, readNoteKey } from "../../src/log/note-key.js";
import { readCheckpoint, readNote } from "../../src/log/note.js";
import { isIncluded } from "../../src/log/tree.js";
import { Draws } from "../harness/draws.js";
import { proofOf, rootOf, SigningServer } from "./signing-server.js";

/** The key and the note from the examples of Go's golang.org/x/mod/sumdb/note. */
const GO_KEY = "PeterNeumann+c74f20a3+ARpc2QcUPDhMQegwxbzhKqiBfsVkmqq/LDE4izWy10TW";
const GO_NOTE =
  "If you think cryptography is the answer to your problem,\nthen you don't know what your problem is.\n\n" +
  "— PeterNeumann x08go/ZJkuBS9UG/SffcvIAQxVBtiFupLLr8pAcElZInNIuGUgYN1FFYC2pZSNXgKvqfqdngotpRZb6KE6RyyBwJnAM=\n";
/** The test data of the reference implementation of RFC 6962. */
const LEAVES = ["", "00", "10", "2021", "3031", "40414243", "5051525354555657", "606162636465666768696a6b6c6d6e6f"].map(fromHex);

const [one, two] = [new SigningServer("node-1"), new SigningServer("node-2")];
const mutant = (draws: Draws, text: string) => new TextDecoder().decode(draws.mutate(bytesOf(text)));

/** The bytes of `AuditEntryTests` in C#. */
function knownEntry(version: number, link = `000000000000000700000020${"f".repeat(64)}`): Uint8Array {
  const digest = (digit: string) => `00000020${digit.repeat(64)}`;
  const ids = "00000010000102030405060708090a0b0c0d0e0f000000000000000900000010101112131415161718191a1b1c1d1e1f";
  const links = version === 2 ? digest("d") + digest("e") + link : "";
  return fromHex(`0${version}000000066e6f64652d61010203040506070803${digest("a")}${ids}00000003${links}${digest("b")}${"c".repeat(32)}`);
}

test("IsIncluded_EveryPlaceOfSmallTrees_IsProvedThereAlone", () => {
  expect(toHex(rootOf(LEAVES))).toBe("5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328");
  for (let size = 1; size <= LEAVES.length; size++) {
    const entries = LEAVES.slice(0, size);
    const tree = { size: BigInt(size), root: rootOf(entries) };
    entries.forEach((entry, index) => {
      const proof = proofOf(entries, index);
      const places = [-1, ...LEAVES.keys(), 8].filter((at) => isIncluded({ index: BigInt(at), entry }, proof, tree));
      const placed = { index: BigInt(index), entry };

      expect(places).toEqual([index]);
      expect(isIncluded({ ...placed, entry: bytesOf("other") }, proof, tree)).toBe(false);
      expect(isIncluded(placed, [...proof, tree.root], tree)).toBe(false);
      expect(isIncluded(placed, proof.slice(1), tree)).toBe(size === 1);
    });
  }
});

test("IsIncluded_ProofOfASmallerTreeUnderTheLargestSize_IsRefused", () => {
  expect(isIncluded({ index: 0n, entry: LEAVES[0]! }, proofOf(LEAVES, 0), { size: 2n ** 63n - 1n, root: rootOf(LEAVES) })).toBe(false);
});

test("HasSigned_NoteOfGo_IsTrueForItsTextAlone", () => {
  expect(hasSigned(readNoteKey(GO_KEY)!, readNote(GO_NOTE)!)).toBe(true);
  expect(hasSigned(readNoteKey(GO_KEY)!, readNote(GO_NOTE.replace("think", "thank"))!)).toBe(false);
});

test("ReadCheckpoint_Mutated_NeverThrowsAndNeverCounts", () => {
  const [draws, key] = [new Draws("notes"), readNoteKey(one.keys[0]!)!];
  const note = `${one.text}\n${one.signature(one.text)}`;
  const counts = (text: string) => [readCheckpoint(text)].some((read) => read && hasSigned(key, read));

  expect(counts(note)).toBe(true);
  expect(Array.from({ length: 80 }, () => mutant(draws, note)).filter(counts)).toEqual([]);
});

test.each([
  "{0}\n0{1}\n{2}\n",
  "{0}\n+{1}\n{2}\n",
  "{0}\n9223372036854775808\n{2}\n",
  "{0}\n{1}\n {2}\n",
  "{0}\n{1}\nAAAA\n",
  "{0}\n{1}\n{2}\nmore\n",
  "{0}x\n{1}\n{2}\n",
  "\u0007{0}\n{1}\n{2}\n",
  "\n{1}\n{2}\n",
])("ReadCheckpoint_OtherText_IsNone: %j", (form) => {
  const text = form.replace(/\{(\d)\}/g, (_, line) => one.text.split("\n")[line]!);

  expect(readCheckpoint(`${text}\n${one.signature(text)}`)).toBeUndefined();
});

test("ReadNote_TooManySignaturesOrNone_IsNone", () => {
  const line = one.signature(one.text);

  expect([0, 100, 101].map((count) => readNote(`${one.text}\n${line.repeat(count)}`)?.signatures.length)).toEqual([
    undefined,
    100,
    undefined,
  ]);
});

test("CosignedAt_Cosignature_GivesItsTimeForThisTextAndKeyAlone", () => {
  const key = readNoteKey(two.keys[2]!)!;
  const note = readNote(`${one.text}\n${two.cosignature(one.text, 1679315147)}`)!;
  const value = note.signatures[0]!.value;
  const withValue = (other: Uint8Array) => cosignedAt(key, { ...note, signatures: [{ ...note.signatures[0]!, value: other }] });

  expect(cosignedAt(key, note)).toBe(1679315147);
  expect(cosignedAt(key, { ...note, text: two.text })).toBeUndefined();
  expect(cosignedAt(readNoteKey(one.keys[2]!)!, note)).toBeUndefined();
  expect([value.with(7, 0), value.slice(0, 7), value.slice(0, 40)].map(withValue)).toEqual([undefined, undefined, undefined]);
});

test("ReadEntry_KnownBytesOfBothVersions_HaveTheseFields", () => {
  const fields = { server: "node-a", event: "charged", record: "000102030405060708090a0b0c0d0e0f", attemptsUsed: 3 };

  expect(readNodeEntry(knownEntry(1))).toMatchObject({ ...fields, blinded: "", link: undefined });
  expect(readNodeEntry(knownEntry(2))).toMatchObject({ ...fields, blinded: "d".repeat(64), link: { previous: 7n } });
  expect(new Date(readNodeEntry(knownEntry(2))!.ms).getUTCFullYear()).toBe(9999);
});

test("ReadEntry_EventsOfASheet_HaveTheirNames", () => {
  const events = [14, 15, 16, 17, 18, 19].map((event) => readNodeEntry(knownEntry(2).with(19, event))?.event);

  expect(events).toEqual(["claimed", "warned", "evaluatedByToken", "evaluatedByLogin", "stopped", "resumed"]);
});

test("ReadEntry_OtherVersionEventOrHalfALink_IsNone", () => {
  const halves = [`${"0".repeat(16)}00000020${"f".repeat(64)}`, `${"0".repeat(15)}700000000`].map((link) => knownEntry(2, link));

  for (const bytes of [knownEntry(0), knownEntry(3), knownEntry(2).with(19, 0), knownEntry(2).with(19, 20), ...halves]) {
    expect([readNodeEntry(bytes), readVaultEntry(bytes)]).toEqual([undefined, undefined]);
  }
});

test.each([
  [2, readNodeEntry],
  [3, readVaultEntry],
] as const)("ReadEntry_CutLengthenedOrMutated_NeverThrows: version %i", (version, read) => {
  const [draws, entry] = [new Draws("entries"), new SigningServer("server").write({ version }).write({ version }).own[0]!.entry];
  const resized = [...Array.from(entry, (_, length) => entry.slice(0, length)), concat(entry, "x")];

  expect(read(entry)).toMatchObject({ server: "server", ms: 1_790_000_000_000 });
  expect(resized.filter((bytes) => read(bytes))).toEqual([]);
  for (let round = 0; round < 500; round++) {
    const bytes = draws.mutate(entry);
    expect(read(bytes) === undefined || bytes.length === entry.length).toBe(true);
  }
});

test("ParseLogKeys_ObjectsOneAfterTheOther_AreJoined", () => {
  const objects = [{ "node-1": one.keys.slice(0, 1) }, { "node-2": two.keys, "node-1": one.keys.slice(1) }];

  const keys = CustodianLogKeys.parse(`\uFEFF${objects.map((object) => JSON.stringify(object, null, 2)).join("\r\n")}\r\n`);

  expect(keys.nodes).toEqual(["node-1", "node-2"]);
  expect(keys.of("node-1").map(({ type }) => type)).toEqual(["ecdsa", "ed25519", "cosignature"]);
});

test.each<[string, string | object]>([
  ["", ""],
  ["", {}],
  ["", "[]"],
  ["Node 1", { "Node 1": one.keys }],
  ["node-1", { "node-1": [] }],
  ["node-1[0]", { "node-1": two.keys }],
  ["node-1[1]", { "node-1": [one.keys[0], 5] }],
])("ParseLogKeys_WrongField_IsNamed: %j", (field, file) => {
  expect(() => CustodianLogKeys.parse(file)).toThrow(expect.objectContaining({ name: "FieldError", field }));
});

test("ParseLogKeys_Mutated_IsRefusedOrHasTheSameKeys", () => {
  const [draws, file] = [new Draws("keys"), JSON.stringify({ "node-1": one.keys })];
  const keys = CustodianLogKeys.parse(file).of("node-1");
  for (let round = 0; round < 200; round++) {
    let read: CustodianLogKeys;
    try {
      read = CustodianLogKeys.parse(mutant(draws, file));
    } catch (thrown) {
      expect(thrown).toBeInstanceOf(FieldError);
      continue;
    }
    expect(read.of("node-1")).toEqual(keys);
  }
});
