/** A browser cannot stream a request. So a ciphertext goes up in pieces, each as one request with several messages. */
import { BinaryWriter, WireType } from "@bufbuild/protobuf/wire";
import { fromBase64Url } from "../../base/base64.js";
import { concat, u32, u8, unshared } from "../../base/bytes.js";
import { pause } from "../../base/time.js";
import { UploadRequestSchema, Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import { FIRST_PIECE } from "../../transport/server.js";
import type { Calls } from "../account/calls.js";
import { isFailure, VaultError } from "../errors.js";
import type { Hash } from "../formats/forms.js";
import type { TransferOptions } from "../options.js";

const MESSAGE = 256 * 1024;
const SHORTEST_PIECE = 32 * 1024;
const LONGEST_PIECE = 8 * 1024 * 1024;

/** A piece should take about this long. A page learns nothing of a request until it ends, so progress moves piece by piece. */
const PIECE_MS = 3000;

/** So many pieces in a row may bring the upload no further. */
const MOST_IDLE = 3;

/** So often an upload may fall back. It does when a new connection reaches another replica, which has none of its bytes. */
const MOST_SETBACKS = 3;

/** The pauses of an upload that the vault finds too fast. They grow, so that its neighbours leave it a turn. */
const PAUSES_MS = [100, 200, 400, 800, 1600, 3200, 6400];

const UPLOAD = { ...Vault.method.upload, methodKind: "unary" } as const;

/** Follows the vault's answers, and ends an upload that would go on for ever. */
export class UploadWatchdog {
  #furthest = 0;
  #idle = 0;
  #setbacks = 0;

  /** @returns Whether the upload may go on. */
  note(received: number): boolean {
    const beginsAgain = received < this.#furthest && this.#setbacks++ < MOST_SETBACKS;
    if (beginsAgain || received > this.#furthest) {
      [this.#furthest, this.#idle] = [received, 0];
      return true;
    }
    return ++this.#idle <= MOST_IDLE;
  }
}

/** Sends the bytes that the vault lacks. An upload that moves on can break any number of times. */
export async function upload(calls: Calls, ciphertext: Blob, hash: Hash, { progress, signal }: TransferOptions): Promise<void> {
  const post = async (offset: number, length: number): Promise<number> => {
    const start = { vaultId: calls.options.vault.id, sha256: fromBase64Url(hash), size: BigInt(ciphertext.size), offset: BigInt(offset) };
    const more = framed(ciphertext.slice(offset, offset + length));
    const answer = await atTheVaultsPace(() => calls.unary(UPLOAD, { part: { case: "start", value: start } }, { more, signal }), signal);
    return Math.min(Number(answer.received), ciphertext.size);
  };

  const headway = new UploadWatchdog();
  let [received, piece] = [0, FIRST_PIECE];
  while (received < ciphertext.size) {
    progress?.({ stage: "uploading", bytes: received, total: ciphertext.size });
    const began = performance.now();
    try {
      received = await post(received, piece);
      piece = nextPiece(piece, performance.now() - began);
    } catch (thrown) {
      // After CHANGED, a newer call has taken the upload over, or a change of the account has deleted it.
      if (isOverloaded(thrown) || (!isFailure(thrown, "unavailable") && !isFailure(thrown, "contended"))) {
        throw thrown;
      }
      [received, piece] = [await post(0, 0), SHORTEST_PIECE];
    }
    if (!headway.note(received)) {
      throw new VaultError("unavailable", "the vault does not keep the uploaded data");
    }
  }
  progress?.({ stage: "uploading", bytes: received, total: ciphertext.size });
}

/** The length of the next piece, from the length and the time of the last one. */
export function nextPiece(length: number, tookMs: number): number {
  const fitting = Math.floor(length * Math.min(8, PIECE_MS / tookMs));
  return Math.max(SHORTEST_PIECE, Math.min(fitting, LONGEST_PIECE));
}

/** Thousands of small files use up the account's rate of calls. */
async function atTheVaultsPace<T>(call: () => Promise<T>, signal?: AbortSignal): Promise<T> {
  for (const ms of PAUSES_MS) {
    try {
      return await call();
    } catch (thrown) {
      if (!isOverloaded(thrown)) {
        throw thrown;
      }
    }
    await pause(ms, signal);
  }
  return call();
}

function isOverloaded(thrown: unknown): boolean {
  return thrown instanceof VaultError && thrown.outcome?.refusal?.reason === "OVERLOADED";
}

/** The data as framed messages. The bytes themselves are not copied. */
function framed(data: Blob): Blob {
  const parts: BlobPart[] = [];
  for (let start = 0; start < data.size; start += MESSAGE) {
    const slice = data.slice(start, start + MESSAGE);
    const field = new BinaryWriter().tag(UploadRequestSchema.field.data.number, WireType.LengthDelimited).uint32(slice.size).finish();
    parts.push(unshared(concat(u8(0), u32(field.length + slice.size), field)), slice);
  }
  return new Blob(parts);
}
