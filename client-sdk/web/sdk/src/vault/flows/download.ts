import { fromBase64Url } from "../../base/base64.js";
import { inOwnBuffer, unshared, zero } from "../../base/bytes.js";
import { Chunks, free } from "../../base/freeing.js";
import { type ReadResponse, type ReadStart, Vault } from "../../generated/custodian/vault/v1/vault_pb.js";
import type { Calls } from "../account/calls.js";
import { contradiction, fromVault, isFailure } from "../errors.js";
import type { ItemKey } from "../formats/item.js";
import { decrypt } from "../formats/content.js";
import type { Account, Hash } from "../formats/forms.js";
import type { DownloadOptions, TransferOptions } from "../options.js";
import { Spool } from "./spool.js";

/** A download goes on after a failure only if so many bytes have arrived. Otherwise a trickle could hold it for ever. */
const LEAST_HEADWAY = 32 * 1024;

export interface WantedVersion {
  readonly attribute: string;
  readonly version: number;
  /** The signed reading, for an item of somebody else. */
  readonly read?: string;
}

/** What the checked start of an answer says. */
export interface ExpectedDownload {
  /** The download zeroes it. */
  readonly key: ItemKey;
  readonly content: Hash;
  /** Of the ciphertext. */
  readonly size: number;
}

/**
 * Reads one version. It stores the whole ciphertext and compares its hash before it decrypts anything. A download that moves on can break
 * any number of times.
 * @param accept Checks the manifest, and unwraps the key. It is called once.
 * @returns The data without a media type: a browser would run HTML or SVG from an address of it.
 */
export async function download(
  calls: Calls,
  wanted: WantedVersion,
  accept: (start: ReadStart) => Promise<ExpectedDownload>,
  options: DownloadOptions,
): Promise<Blob> {
  const arrival = new Arrival(await calls.account(), accept, options);
  const request = (): object => ({ ...wanted, attribute: fromBase64Url(wanted.attribute), offset: BigInt(arrival.size) });
  try {
    for (let before = 0; ; before = arrival.size) {
      try {
        const whole = await calls.stream(Vault.method.read, request, (messages) => arrival.receive(messages), {
          signal: options.signal,
          limit: Infinity,
          chunks: arrival.chunks,
        });
        return await fromVault(() => open(whole, { vault: calls.options.vault.id, attribute: wanted.attribute }, options));
      } catch (thrown) {
        if (!isFailure(thrown, "unavailable") || arrival.size - before < LEAST_HEADWAY) {
          throw thrown;
        }
      }
    }
  } finally {
    await arrival.dispose();
  }
}

type Begun = ExpectedDownload & { readonly spool: Spool };

/** A ciphertext that arrives over one connection or several. */
class Arrival {
  readonly chunks = new Chunks();
  #begun: Begun | undefined;

  constructor(
    private readonly account: Account,
    private readonly accept: (start: ReadStart) => Promise<ExpectedDownload>,
    private readonly options: TransferOptions,
  ) {}

  get size(): number {
    return this.#begun?.spool.size ?? 0;
  }

  async receive(messages: AsyncIterable<ReadResponse>): Promise<Begun> {
    let begun: Begun | undefined;
    for await (const { part } of messages) {
      if (!begun && part.case === "start") {
        begun = this.#begun ??= await this.#begin(part.value);
      } else if (begun && part.case === "data" && part.value.length > 0 && this.size + part.value.length <= begun.size) {
        // The message is a copy, and longer than its data.
        this.chunks.pass(part.value.length);
        await begun.spool.append(part.value);
        this.options.progress?.({ stage: "downloading", bytes: this.size, total: begun.size });
      } else {
        break;
      }
    }
    if (begun?.size !== this.size) {
      throw contradiction("its content is not as long as the owner's card says");
    }
    return begun;
  }

  async dispose(): Promise<void> {
    this.#begun?.key.dispose();
    await this.#begun?.spool.dispose();
  }

  async #begin(start: ReadStart): Promise<Begun> {
    const expected = await fromVault(() => this.accept(start));
    try {
      return { ...expected, spool: await Spool.begin(this.account, expected.size) };
    } catch (thrown) {
      expected.key.dispose();
      throw thrown;
    }
  }
}

async function open(
  { spool, content, key }: Begun,
  place: { vault: string; attribute: string },
  { progress, signal, into }: DownloadOptions,
): Promise<Blob> {
  const { ciphertext, hash } = await spool.finish();
  if (hash !== content) {
    throw contradiction("its content is not the one that the manifest names");
  }
  const parts: Blob[] = [];
  const writer = into?.getWriter();
  try {
    let bytes = 0;
    for await (const piece of decrypt(ciphertext, key, place)) {
      signal?.throwIfAborted();
      bytes += piece.length;
      if (writer) {
        const own = inOwnBuffer(piece);
        zero(own === piece ? undefined : piece);
        await writer.write(own);
        // Any other stream may keep the piece.
        if (typeof FileSystemWritableFileStream !== "undefined" && into instanceof FileSystemWritableFileStream) {
          zero(own);
          free(own);
        }
      } else {
        parts.push(new Blob([unshared(piece)]));
        zero(piece);
        free(piece);
      }
      progress?.({ stage: "decrypting", bytes, total: ciphertext.size });
    }
    await writer?.close();
  } catch (thrown) {
    await writer?.abort(thrown);
    throw thrown;
  } finally {
    writer?.releaseLock();
  }
  return new Blob(parts, { type: "application/octet-stream" });
}
