import { inOwnBuffer } from "../../base/bytes.js";
import { free } from "../../base/freeing.js";

const PIECE = 1024 * 1024;

/**
 * Writes a file in pieces of one MiB. In Chromium each write is a call to another process, and leaves some 10 kB of garbage that is
 * collected late. A vault sends a file in messages of 64 KiB.
 */
export class PieceWriter {
  readonly #piece = new Uint8Array(PIECE);
  #filled = 0;

  constructor(private readonly file: Pick<FileSystemWritableFileStream, "write" | "close" | "abort">) {}

  /** The caller may use the bytes again afterwards. */
  async write(bytes: Uint8Array): Promise<void> {
    for (let rest = bytes; rest.length > 0;) {
      const part = rest.subarray(0, PIECE - this.#filled);
      this.#piece.set(part, this.#filled);
      this.#filled += part.length;
      rest = rest.subarray(part.length);
      if (this.#filled === PIECE) {
        await this.file.write(this.#piece);
        this.#filled = 0;
      }
    }
  }

  async close(): Promise<void> {
    const last = inOwnBuffer(this.#piece.subarray(0, this.#filled));
    await this.file.write(last);
    await this.file.close();
    free(last, this.#piece);
  }

  abort(): Promise<void> {
    return this.file.abort();
  }
}
