import type { AttributeId, TransferOptions, VaultCard, VaultClient, VaultItem, WaitingUpload } from "@custodian/client/vault";
import { ProblemError, problemOf } from "../../bridge/problem.js";

interface Chosen {
  readonly file: Blob;
  readonly card: VaultCard;
  /** For a new item. */
  readonly id?: AttributeId;
  /** The item of which this is the next version. */
  readonly attribute?: AttributeId;
  /** Its newest version when the person chose the file. */
  readonly seen?: number;
}

/** A larger file goes alone, because it can leave an encrypted copy on this device. In bytes. */
const SMALL = 1_000_000;

export interface Sending {
  readonly upload: Upload;
  readonly options: TransferOptions;
}

/** One file on its way into the vault. It can be sent again after any failure, and is stored once. */
export class Upload {
  /** The person wants it stored, although the item has a newer version by now, or is in the trash. */
  isInsisted = false;
  /** This knows the item that a failed try may have stored. */
  #doubt: ((item: VaultItem) => boolean) | undefined;

  constructor(private source: Chosen | WaitingUpload) {}

  /**
   * Sends the first upload. If there are several, all must be {@link isSmallAndNew}, and some of the others share its Change.
   * @returns An outcome for each upload that it has taken, in their order.
   */
  static async sendSome(vault: VaultClient, sendings: readonly Sending[]): Promise<PromiseSettledResult<VaultItem>[]> {
    if (sendings.length < 2) {
      return Promise.allSettled(sendings.map(({ upload, options }) => upload.send(vault, options)));
    }
    const items = sendings.flatMap(({ upload: { source }, options }) =>
      "file" in source ? { id: source.id, data: source.file, card: source.card, ...options } : [],
    );
    return (await vault.putBatch(items)).map(({ id, item, error }, at) => {
      const upload = sendings[at]?.upload;
      if (upload && !item && problemOf(error).mayHaveChanged) {
        upload.#doubt = (held) => held.id === id;
      }
      return item ? { status: "fulfilled", value: item } : { status: "rejected", reason: explained(error) };
    });
  }

  /** False if the last try may have stored it. */
  get isSmallAndNew(): boolean {
    return "file" in this.source && !this.source.attribute && this.size <= SMALL && !this.#doubt;
  }

  get name(): string {
    return this.source.card.name;
  }

  get size(): number {
    return "file" in this.source ? this.source.file.size : this.source.size;
  }

  /** Its encrypted copy on this device, which outlives the tab. */
  get waiting(): WaitingUpload | undefined {
    return "file" in this.source ? undefined : this.source;
  }

  async send(vault: VaultClient, options: TransferOptions = {}): Promise<VaultItem> {
    const { source } = this;
    return "file" in source ? ((await this.#findArrived(vault)) ?? this.#put(vault, source, options)) : vault.resume(source, options);
  }

  rename(name: string): void {
    this.source = { ...this.source, card: { ...this.source.card, name } } as typeof this.source;
  }

  async discard(vault: VaultClient): Promise<void> {
    if (this.waiting) {
      await vault.dropUpload(this.waiting);
    }
  }

  async #put(vault: VaultClient, { file, card, id, attribute, seen }: Chosen, options: TransferOptions): Promise<VaultItem> {
    const began = vault.now;
    const isLike = (other: Pick<VaultItem, "card" | "size">): boolean => other.card.name === card.name && other.size === file.size;
    const before = new Set((await vault.listWaitingUploads()).map(({ id }) => id));
    try {
      return await (attribute
        ? vault.putVersion(attribute, file, card, { ...options, seen: this.isInsisted ? undefined : seen })
        : vault.put(file, card, { ...options, id }));
    } catch (thrown) {
      const ended = vault.now;
      const isOfThisTry = (item: VaultItem): boolean => isLike(item) && item.changed >= began && item.changed <= ended;
      this.#doubt = id ? (item) => item.id === id : problemOf(thrown).mayHaveChanged ? isOfThisTry : undefined;
      // The next try goes on from the encrypted copy, if this one has left one.
      this.source = (await vault.listWaitingUploads()).find((left) => !before.has(left.id) && isLike(left)) ?? this.source;
      throw explained(thrown);
    }
  }

  async #findArrived(vault: VaultClient): Promise<VaultItem | undefined> {
    if (!this.#doubt) {
      return undefined;
    }
    await vault.refresh();
    return vault.list().find(this.#doubt);
  }
}

export function explained(thrown: unknown): unknown {
  const isUnreadable = thrown instanceof DOMException && ["NotReadableError", "NotFoundError"].includes(thrown.name);
  return isUnreadable ? ProblemError.of("fileUnreadable") : thrown;
}
