import { createSHA256, type IHasher } from "hash-wasm";
import { toBase64Url } from "../../base/base64.js";
import { yieldToPage } from "../../base/yielding.js";
import { unshared } from "../../base/bytes.js";
import { free } from "../../base/freeing.js";
import { VaultError } from "../errors.js";
import { bytesIn } from "../formats/content.js";
import { type Account, drawId, type Hash } from "../formats/forms.js";
import { PieceWriter } from "./piece-writer.js";
import { explainWrite, type TransferFolder, TransferFolders } from "./transfer-folder.js";

const MIB = 1024 * 1024;

/** A ciphertext up to this size stays in memory: a file would only slow it down. */
const SMALL = MIB;

/** The limit on a device without a private file system. */
const MOST_IN_MEMORY = 100 * MIB;

/** So many bytes are hashed in about one ms. */
const STEP = 128 * 1024;

/** Collects a ciphertext in a file or in memory, and hashes it meanwhile. */
export class Spool {
  size = 0;
  readonly #parts: Blob[] = [];
  #file: PieceWriter | undefined;

  private constructor(
    private readonly hash: IHasher,
    /** Undefined if the ciphertext is in memory. */
    readonly folder: TransferFolder | undefined,
  ) {}

  /** @throws {VaultError} */
  static async begin(account: Account, expectedSize: number): Promise<Spool> {
    const folders = expectedSize > SMALL ? await TransferFolders.of(account) : undefined;
    if (!folders && expectedSize > MOST_IN_MEMORY) {
      const maxBytes = MOST_IN_MEMORY;
      throw new VaultError("tooLarge", `this device takes at most ${maxBytes} bytes in one file`, { cause: "contentTooLarge", maxBytes });
    }
    // Listing frees the room of transfers that broke off.
    await folders?.list();
    return new Spool(await createSHA256(), await folders?.take(drawId()));
  }

  /**
   * @param bytes Their whole buffer is freed.
   * @throws {VaultError}
   */
  async append(bytes: Uint8Array): Promise<void> {
    if (this.folder) {
      this.#file ??= new PieceWriter(await this.folder.writeCiphertext().catch(explainWrite));
      await this.#file.write(bytes).catch(explainWrite);
    } else {
      this.#parts.push(new Blob([unshared(bytes)]));
    }
    await feed(this.hash, bytes);
    this.size += bytes.length;
    free(bytes);
  }

  /** The ciphertext can be read until {@link dispose}. */
  async finish(): Promise<{ ciphertext: Blob; hash: Hash }> {
    await this.#file?.close().catch(explainWrite);
    return { ciphertext: (await this.folder?.readCiphertext()) ?? new Blob(this.#parts), hash: toBase64Url(this.hash.digest("binary")) };
  }

  async dispose(): Promise<void> {
    // The browser does not delete a file that is open.
    await this.#file?.abort().catch(() => undefined);
    await this.folder?.release();
  }
}

async function feed(hash: IHasher, bytes: Uint8Array): Promise<void> {
  for (let start = 0; start < bytes.length; start += STEP) {
    await yieldToPage();
    hash.update(bytes.subarray(start, start + STEP));
  }
}

export async function hashOfFile(file: Blob, signal?: AbortSignal): Promise<Hash> {
  const hash = await createSHA256();
  for (let start = 0; start < file.size; start += MIB) {
    signal?.throwIfAborted();
    const bytes = await bytesIn(file.slice(start, start + MIB));
    await feed(hash, bytes);
    free(bytes);
  }
  return toBase64Url(hash.digest("binary"));
}
