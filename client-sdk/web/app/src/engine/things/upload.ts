import type { AttributeId, TransferOptions, VaultCard, VaultClient, VaultItem, WaitingUpload } from "@custodian/client/vault";
import { ProblemError, problemOf } from "../../bridge/problem.js";

interface Chosen {
  readonly file: Blob;
  readonly card: VaultCard;
  /** The thing of which this is the next version. */
  readonly attribute?: AttributeId;
  /** Its newest version when the person chose the file. */
  readonly seen?: number;
}

/** One file on its way into the vault. It can be sent again after any failure, and is stored once. */
export class Upload {
  /** From when to when the last try ran, if the vault's answer to it was lost. */
  #doubt: readonly [Date, Date] | undefined;

  constructor(private source: Chosen | WaitingUpload) {}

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

  /** The person wants it stored, although the thing has a newer version by now. */
  insist(): void {
    this.source = "file" in this.source ? { ...this.source, seen: undefined } : this.source;
  }

  async discard(vault: VaultClient): Promise<void> {
    if (this.waiting) {
      await vault.dropUpload(this.waiting);
    }
  }

  async #put(vault: VaultClient, { file, card, attribute, seen }: Chosen, options: TransferOptions): Promise<VaultItem> {
    const began = vault.now;
    const before = new Set((await vault.listWaitingUploads()).map(({ id }) => id));
    try {
      return await (attribute ? vault.putVersion(attribute, file, card, { ...options, seen }) : vault.put(file, card, options));
    } catch (thrown) {
      this.#doubt = problemOf(thrown).mayHaveChanged ? [began, vault.now] : undefined;
      // The next try goes on from the encrypted copy, if this one has left one.
      this.source = (await vault.listWaitingUploads()).find((left) => !before.has(left.id) && this.#isLike(left)) ?? this.source;
      const isUnreadable = thrown instanceof DOMException && ["NotReadableError", "NotFoundError"].includes(thrown.name);
      throw isUnreadable ? ProblemError.of("fileUnreadable") : thrown;
    }
  }

  async #findArrived(vault: VaultClient): Promise<VaultItem | undefined> {
    if (!this.#doubt) {
      return undefined;
    }
    const [began, ended] = this.#doubt;
    await vault.refresh();
    return vault.list().find((item) => this.#isLike(item) && item.changed >= began && item.changed <= ended);
  }

  #isLike({ card, size }: Pick<VaultItem, "card" | "size">): boolean {
    return card.name === this.name && size === this.size;
  }
}
