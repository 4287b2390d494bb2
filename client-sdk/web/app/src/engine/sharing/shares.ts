import type { FiledItem } from "@custodian/client/folders";
import type {
  ChosenItem,
  SharedItem,
  SharedReadOptions,
  VaultAsk,
  VaultConsent,
  VaultContact,
  VaultHistory,
  VaultItem,
  VaultProgress,
  VaultReceipt,
} from "@custodian/client/vault";
import { ProblemError, problemOf } from "../../bridge/problem.js";
import type { Session } from "../account/session.js";
import { filingOf } from "../items/filing.js";
import { agreedNameOf } from "./agreed-name.js";
import { encryptionAmong, entriesOf, type Entry, type Overlap, overlapOf } from "./entries.js";
import { accountOf } from "./naming.js";

/** It may come from a thief, if its sender is not confirmed. */
interface FromContact {
  readonly isConfirmed: boolean;
}

export interface Received extends SharedItem, FromContact, Pick<Entry, "encryption"> {
  readonly name: string | undefined;
  /** `refused`: it has not ended, but the vault has refused the last reading. It does so while the owner's sharing is paused. */
  readonly state: Entry["state"] | "refused" | "ownerGone";
}

export type Ask = VaultAsk & FromContact;
export type Readings = Omit<VaultHistory, "events">;

/** Something that a contact shares, as the person has opened it. */
export interface OpenedShare extends Pick<VaultItem, "card" | "size"> {
  /** Undefined if the content is too large to come unasked. */
  readonly data?: Blob;
}

/** What the person shares, what others share with them, and what contacts ask for. */
export class Shares {
  #reading: AbortController | undefined;
  /** The signed grants whose last reading the vault has refused. */
  readonly #refused = new Set<string>();

  constructor(private readonly session: Session) {}

  /** Shares end by the vault's clock. */
  now(): Date {
    return this.session.vault.now;
  }

  isPaused(): boolean {
    return this.session.vault.isPaused;
  }

  /** The newest version of each item that is not in the trash. */
  async items(): Promise<readonly FiledItem[]> {
    return (await filingOf(this.session).list()).items;
  }

  async newest(id: string): Promise<FiledItem> {
    const item = (await this.items()).find((one) => one.id === id);
    if (!item) {
      throw ProblemError.of("vault.notFound");
    }
    return item;
  }

  async given(): Promise<Entry[]> {
    const { vault } = this.session;
    const { items, trash } = await filingOf(this.session).list();
    const newest = [...items, ...trash].map((item) => ({ ...item, card: { ...item.card, name: item.name } }));
    return entriesOf(await vault.shares.list(), newest, vault.listOldVersions(), vault.now);
  }

  /** It reads the whole history, so no list should wait for it. */
  async readings(): Promise<Readings> {
    const { lastRead, isSigned, isCutOff } = await this.session.vault.history();
    return { lastRead, isSigned, isCutOff };
  }

  async share(item: ChosenItem, reader: VaultContact, consent: VaultConsent, until: Date, allowsDowngrade = false): Promise<void> {
    await this.session.send(allowsDowngrade, ({ shares }) => shares.share(item, reader, consent, until));
  }

  async overlapOf(ids: readonly string[]): Promise<Overlap> {
    return overlapOf(ids, await this.session.vault.shares.list(), this.now());
  }

  /** Also stops the other shares of the same versions with the same reader. Returns those that still run. */
  async stop(ids: readonly string[]): Promise<Overlap> {
    await this.session.change(({ shares }) => shares.withdraw(...ids));
    return this.overlapOf(ids);
  }

  /** @param withDeleted Adds the shares of contacts who have deleted their vaults, which takes further calls. */
  async received(withDeleted = false): Promise<{ items: Received[]; unreadableFrom: VaultContact[] }> {
    const { vault } = this.session;
    const [received, ofDeleted] = await Promise.all([vault.shares.received(), withDeleted ? vault.contacts.sharedBeforeDeletion() : []]);
    const [all, isConfirmed, now] = [[...received.items, ...ofDeleted], await this.#confirmation(), vault.now];
    const encryptionOf = encryptionAmong(all);
    const stateOf = ({ isWithdrawn, until, signedGrant }: SharedItem): Received["state"] =>
      isWithdrawn ? "stopped" : until <= now ? "over" : this.#refused.has(signedGrant) ? "refused" : "running";
    const items = all.map((item): Received => ({
      ...item,
      encryption: encryptionOf(item),
      name: agreedNameOf(item.consent.text),
      isConfirmed: isConfirmed(item.owner),
      state: received.items.includes(item) ? stateOf(item) : "ownerGone",
    }));
    return { items, unreadableFrom: received.unreadableFrom };
  }

  /**
   * The owner sees this reading in their history.
   * @param mostBytes The contact chose the size. Of a larger item, this reads only the card.
   */
  async open(item: SharedItem, mostBytes: number): Promise<OpenedShare> {
    let large: OpenedShare | undefined;
    const reading = (this.#reading = new AbortController());
    const onCard = (card: VaultItem["card"], size: number): void => {
      if (size > mostBytes) {
        large = { card, size };
        reading.abort();
      }
    };
    return this.session.account
      .busy(() => this.#read(item, { signal: reading.signal, onCard }))
      .then(
        ({ card, data }) => ({ card, size: data.size, data }),
        (thrown: unknown) => large ?? Promise.reject(thrown as Error),
      );
  }

  /**
   * Reads a large item. The owner sees a second reading.
   * @param target The file that the person has chosen. It takes the content piece by piece, and the result is then empty.
   */
  async download(item: SharedItem, target: FileSystemFileHandle | undefined, report: (share: number) => void): Promise<Blob> {
    const { signal } = (this.#reading = new AbortController());
    const progress = ({ stage, bytes, total }: VaultProgress): void => report(stage === "downloading" ? bytes / total : 1);
    return this.session.account.busy(async () => {
      const into = await target?.createWritable();
      try {
        return (await this.#read(item, { signal, into, progress })).data;
      } catch (thrown) {
        await into?.abort().catch(() => undefined);
        throw thrown;
      }
    });
  }

  /** Ends {@link open} or {@link download}. */
  cancelReading(): void {
    this.#reading?.abort();
  }

  async receiptOfGiven(id: string): Promise<VaultReceipt> {
    return this.session.vault.getReceipt(id);
  }

  async receiptOfReceived({ signedGrant }: SharedItem): Promise<VaultReceipt> {
    return this.session.vault.getReceiptOfSigned(signedGrant);
  }

  async asks(): Promise<Ask[]> {
    const isConfirmed = await this.#confirmation();
    return (await this.session.vault.asks.list()).map((ask) => ({ ...ask, isConfirmed: isConfirmed(ask.from) }));
  }

  async answer(ask: VaultAsk, item: ChosenItem, until: Date, allowsDowngrade = false): Promise<void> {
    await this.session.send(allowsDowngrade, ({ asks }) => asks.answer(ask, item, until));
  }

  async decline(ask: VaultAsk): Promise<void> {
    return this.session.change(({ asks }) => asks.decline(ask));
  }

  /** If the vault refuses, the lists are out of date, so the page reads them again. */
  async #read(item: SharedItem, options: SharedReadOptions): Promise<{ card: VaultItem["card"]; data: Blob }> {
    let isOutdated = this.#refused.delete(item.signedGrant);
    try {
      return await this.session.vault.shares.getShared(item, options);
    } catch (thrown) {
      if (problemOf(thrown).kind === "vault.grantEnded") {
        this.#refused.add(item.signedGrant);
        isOutdated = true;
      }
      throw thrown;
    } finally {
      if (isOutdated) {
        await this.session.refresh().catch(() => undefined);
      }
    }
  }

  async #confirmation(): Promise<(contact: VaultContact) => boolean> {
    const inDoubt = new Set((await this.session.vault.contacts.unconfirmed()).map(accountOf));
    return (contact) => !inDoubt.has(accountOf(contact));
  }
}
