import type { Session } from "../account/session.js";
import type { Received, Shares } from "./shares.js";

export type Arrival = { readonly id: string } & (
  | { readonly kind: "share"; readonly who: string; readonly name: string | undefined }
  | { readonly kind: "ask"; readonly who: string; readonly asksFor: string }
  /** Somebody has added the person's link. */
  | { readonly kind: "introduction" }
);

/** What others have sent, and this browser has not shown yet. It reads no shared item, so the owners see no reading. */
export class Arrivals {
  /** Listing shares takes calls of its own, and the page asks after each upload. */
  #fetched: { readonly contacts: string; readonly shares: Promise<Received[]> } | undefined;

  constructor(
    private readonly session: Session,
    private readonly shares: Shares,
  ) {}

  async unseen(): Promise<Arrival[]> {
    const all = await this.#all();
    const seen = await this.#seen();
    return all.filter(({ id }) => !seen.has(id));
  }

  /** The note keeps only what is still there, so it does not grow. */
  async markSeen(ids: readonly string[]): Promise<void> {
    const all = await this.#all();
    const seen = new Set([...(await this.#seen()), ...ids]);
    return this.session.account.device.note({ seenArrivals: all.map(({ id }) => id).filter((id) => seen.has(id)) });
  }

  /** The next question goes to the vault again. */
  expire(): void {
    this.#fetched = undefined;
  }

  /** A contact who is not confirmed may be a thief, and gets no banner. */
  async #all(): Promise<Arrival[]> {
    const shares = (await this.#received()).filter(({ state, isConfirmed }) => state === "running" && isConfirmed);
    const asks = (await this.shares.asks()).filter(({ isConfirmed }) => isConfirmed);
    return [
      ...asks.map(({ id, from, kind }) => ({ kind: "ask", id, who: from.name, asksFor: kind }) as const),
      ...shares.map(({ id, owner, name }) => ({ kind: "share", id, who: owner.name, name }) as const),
      ...(await this.session.vault.contacts.introductions()).map((id) => ({ kind: "introduction", id }) as const),
    ];
  }

  async #received(): Promise<Received[]> {
    const all = await this.session.vault.contacts.list();
    const contacts = JSON.stringify(all);
    if (this.#fetched?.contacts !== contacts) {
      this.#fetched = { contacts, shares: all.length > 0 ? this.shares.received().then(({ items }) => items) : Promise.resolve([]) };
    }
    return this.#fetched.shares;
  }

  async #seen(): Promise<Set<string>> {
    return new Set((await this.session.account.device.read()).seenArrivals);
  }
}
