/** Turns the person's shares into the entries of the screen. Pure. */
import type { SharedItem, VaultItem, VaultShare } from "@custodian/client/vault";
import { accountOf } from "./naming.js";
import { type AgreedItem, agreedItemOf, type Reader, readersAmong } from "./record.js";

export interface GivenItem {
  readonly share: string;
  /** Undefined if the person has deleted this version. */
  readonly name: string | undefined;
  readonly agreed: AgreedItem;
  readonly version: number;
  /** Whether the person has a newer version, which the reader does not see. */
  readonly isOld: boolean;
}

/** One share with a contact, or the shares of one answer to a business. */
export interface Entry {
  /** That of its first share. */
  readonly id: string;
  readonly reader: Reader;
  readonly account: string;
  /** Whether it answers a request. */
  readonly isAnswer: boolean;
  /** `mixed`: it is hybrid, but a version in it was also shared classically. */
  readonly encryption: "hybrid" | "mixed" | "classical";
  readonly purpose: string | undefined;
  readonly state: "running" | "stopped" | "over";
  /** When it ends, or has ended. */
  readonly end: Date;
  readonly items: GivenItem[];
}

/** The entries keep the order of the shares. If only a part of an answer has ended, that part is an entry of its own. */
export function entriesOf(shares: readonly VaultShare[], newest: readonly VaultItem[], old: readonly VaultItem[], now: Date): Entry[] {
  const names = new Map([...newest, ...old].map(({ id, version, card }) => [`${id} ${version}`, card.name]));
  const versions = new Map(newest.map(({ id, version }) => [id, version]));
  const entries = new Map<string, Entry>();
  const [encryptionOf, readerOf] = [encryptionAmong(shares), readersAmong(shares)];
  for (const share of shares) {
    const { id, attribute, version, question } = share;
    const ending = endingOf(share, now);
    const group = question ? JSON.stringify([question.domain, question.reference, share.from, ending]) : id;
    const entry = entries.get(group) ?? {
      id,
      reader: readerOf(share),
      account: accountOf(share.reader),
      isAnswer: question !== undefined,
      encryption: encryptionOf(share),
      purpose: share.consent?.purpose,
      ...ending,
      items: [],
    };
    // The shares come newest first, so this gives the order of the questions.
    entry.items.unshift({
      share: id,
      name: names.get(`${attribute} ${version}`),
      agreed: agreedItemOf(share),
      version,
      isOld: version < (versions.get(attribute) ?? 0),
    });
    entries.set(group, entry.encryption === "hybrid" ? { ...entry, encryption: encryptionOf(share) } : entry);
  }
  return [...entries.values()];
}

/** Whether the reader of some shares also has other running shares of the same items. */
export type Overlap = Readonly<Record<"sameVersion" | "otherVersion", boolean>>;

export function overlapOf(ids: readonly string[], shares: readonly VaultShare[], now: Date): Overlap {
  const others = shares.filter((share) => !ids.includes(share.id) && endingOf(share, now).state === "running");
  const accessOf = ({ attribute, reader }: VaultShare): string => attribute + accountOf(reader);
  const areSameVersion = shares
    .filter(({ id }) => ids.includes(id))
    .flatMap((share) => others.filter((other) => accessOf(other) === accessOf(share)).map(({ version }) => version === share.version));
  return { sameVersion: areSameVersion.includes(true), otherVersion: areSameVersion.includes(false) };
}

type SharedVersion = Pick<SharedItem, "attribute" | "version" | "isHybrid">;

/** All shares of a version wrap the same key. So one classical share exposes that version, even after it has ended. */
export function encryptionAmong(shares: readonly SharedVersion[]): (share: SharedVersion) => Entry["encryption"] {
  const nameOf = ({ attribute, version }: SharedVersion): string => JSON.stringify([attribute, version]);
  const exposed = new Set(shares.filter(({ isHybrid }) => !isHybrid).map(nameOf));
  return (share) => (!share.isHybrid ? "classical" : exposed.has(nameOf(share)) ? "mixed" : "hybrid");
}

function endingOf({ withdrawn, until }: VaultShare, now: Date): Pick<Entry, "state" | "end"> {
  return withdrawn && withdrawn < until
    ? { state: "stopped", end: withdrawn }
    : { state: withdrawn || until <= now ? "over" : "running", end: until };
}
