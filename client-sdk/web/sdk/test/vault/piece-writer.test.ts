import { randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { PieceWriter } from "../../src/vault/flows/piece-writer.js";

const MIB = 1024 * 1024;

/** It writes the whole buffer behind a view, as Safari does. */
function file() {
  const [writes, calls]: [Buffer[], string[]] = [[], []];
  const write = async (bytes: Uint8Array) => void writes.push(Buffer.from(bytes.buffer.slice(0)));
  const writer = new PieceWriter({ write, close: async () => void calls.push("close"), abort: async () => void calls.push("abort") });
  return { writer, writes, calls };
}

test.each([
  ["a vault's messages", Array<number>(40).fill(64 * 1024), [MIB, MIB, MIB / 2]],
  ["parts that lie across pieces", [1, 2 * MIB + 5, MIB - 7, 3], [MIB, MIB, MIB, 2]],
  ["exactly one piece", [MIB], [MIB, 0]],
])("Write_PartsOfAnySize_WritesTheSameBytesInWholePieces: %s", async (_, lengths, expected) => {
  const [{ writer, writes, calls }, parts] = [file(), lengths.map((length) => randomBytes(length))];
  const whole = Buffer.concat(parts);

  for (const part of parts) {
    await writer.write(part);
    part.fill(0);
  }
  await writer.close();

  expect(writes.map(({ length }) => length)).toEqual(expected);
  expect(Buffer.concat(writes).equals(whole)).toBe(true);
  expect(calls).toEqual(["close"]);
});

test("Close_TheLastPieceCannotBeWritten_FailsAndLeavesTheFileOpenForAbort", async () => {
  const calls: string[] = [];
  const write = () => Promise.reject(new Error("no room"));
  const writer = new PieceWriter({ write, close: async () => void calls.push("close"), abort: async () => void calls.push("abort") });
  await writer.write(new Uint8Array(5));

  await expect(writer.close()).rejects.toThrow("no room");
  await writer.abort();

  expect(calls).toEqual(["abort"]);
});
