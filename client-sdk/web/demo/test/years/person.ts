/** What all people of the story do in the SDK for browsers, and what must hold after each visit. */
import { createHash } from "node:crypto";
import { expect } from "vitest";
import type { Attention, AttentionKind, CustodianAccount, UnlockedAccount } from "../../../sdk/src/entries/account.js";
import type { NewSheetOptions, OwnSheet } from "../../../sdk/src/entries/sheets.js";
import type { VaultClient } from "../../../sdk/src/entries/vault.js";
import { Browser, type Closing, SECRET, type Seen, type World } from "./devices.js";
import { allAnswer, type Day, THRESHOLD, without } from "./plan.js";

export const digestOf = (key: Uint8Array): string => createHash("sha256").update(key).digest("hex");

export async function passportIn(vault: VaultClient): Promise<string> {
  return (await vault.get(vault.list()[0]!.id)).data.text();
}

export abstract class Person {
  /** The nodes that the record names, and those that the sheet names. */
  record: readonly string[] = [];
  sheet: { readonly nodes: readonly string[]; readonly code: string } | undefined;
  /** All that the app has ever asked of this person. */
  readonly asked = new Set<string>();
  protected readonly phone: Browser;
  /** Its SHA-256. */
  protected key = "";

  /** @param mayBeAsked Any other entry of the attention list fails the story. */
  constructor(
    protected readonly world: World,
    readonly name: string,
    private readonly mayBeAsked: readonly AttentionKind[] = [],
  ) {
    this.phone = new Browser(name);
  }

  /** Called on each day of the plan. */
  abstract live(day: Day): Promise<void>;

  /** Called after the last day, on which all nodes answer. */
  abstract end(day: Day): Promise<void>;

  protected get address(): string {
    return `${this.name}@people.example`;
  }

  protected get passport(): string {
    return `passport of ${this.name}`;
  }

  protected app(closing?: Closing): CustodianAccount {
    return this.phone.open(this.world.deployment.published, closing);
  }

  /** A device that remembers nothing. */
  protected newApp(): CustodianAccount {
    return new Browser(this.name).open(this.world.deployment.published);
  }

  protected async signUp(day: Day, more?: (unlocked: UnlockedAccount) => Promise<unknown>): Promise<void> {
    await during(this.app().create(SECRET), async (unlocked) => {
      this.key = digestOf(unlocked.key);
      await unlocked.vault.put(this.passport, { name: "Passport" });
      expect((await unlocked.notices.change({ add: [this.address] })).failed).toEqual([]);
      await more?.(unlocked);
    });
    await this.checkRecord(day);
  }

  /** The person reads the passport, and does what the app asks. */
  protected async visit(day: Day, unlocking: Promise<UnlockedAccount>): Promise<void> {
    await during(unlocking, async (unlocked) => {
      const attention = await unlocked.attention();
      const kinds = attention.map(({ kind }) => kind);
      this.check(day, { key: digestOf(unlocked.key), passport: await passportIn(unlocked.vault), attention: kinds });
      for (const entry of attention) {
        await this.#attend(day, unlocked, entry);
      }
    });
    await this.checkRecord(day);
  }

  protected check(day: Day, { key, passport, attention }: Seen): void {
    // A node without its HSM answers, and stores no record. So an unasked renewal fails, and the app asks for one at the other nodes.
    const hasLostHsm = day.events.some(({ kind }) => kind === "loseHsm");
    // The app also asks before a threshold of new nodes gets shares (protocol.md, section 14, "Renew").
    const isLargeChange = without(day.present, this.record).length >= THRESHOLD;
    const expected = hasLostHsm || isLargeChange ? [...this.mayBeAsked, "renewalDue"] : this.mayBeAsked;
    expect([key, passport]).toEqual([this.key, this.passport]);
    expect(attention.filter((kind) => !expected.includes(kind as AttentionKind))).toEqual([]);
    attention.forEach((kind) => this.asked.add(kind));
  }

  /** The promise: after a visit at which all present nodes answered, each of them has the key. */
  protected async checkRecord(day: Day): Promise<void> {
    const { record, missingAt, attemptsLeft, absence } = await this.app().servers.custodians!.patient().describe();
    expect(absence).toBeUndefined();
    this.record = record!.participants.toSorted();
    if (allAnswer(day)) {
      expect([this.record, missingAt, attemptsLeft]).toEqual([day.present.toSorted(), [], record!.maxAttempts]);
    }
  }

  /** The key and the passport come back on a new device, and the app has nothing to ask. */
  protected async checkKey(): Promise<void> {
    await during(this.newApp().unlock(SECRET), async (unlocked) => {
      expect([digestOf(unlocked.key), await passportIn(unlocked.vault)]).toEqual([this.key, this.passport]);
      expect(await unlocked.attention()).toEqual([]);
    });
  }

  protected async printSheet(unlocked: UnlockedAccount, terms: Pick<NewSheetOptions, "kind" | "waitMs">): Promise<void> {
    const draft = await unlocked.sheets.begin(terms);
    const code = draft.code.format();
    const { nodes } = await draft.finish(code.slice(-4)).finally(() => draft.dispose());
    this.sheet = { nodes, code };
  }

  async #attend(day: Day, unlocked: UnlockedAccount, { kind, sheet }: Attention): Promise<void> {
    if (kind === "renewalDue") {
      await unlocked.renew(SECRET);
    } else if (kind === "sheetWorn") {
      await this.#replaceSheet(day, unlocked, sheet!);
    } else if (kind === "addressesMissing") {
      const { addresses } = (await unlocked.notices.toConfirm())!;
      expect(addresses).toEqual([this.address]);
      await unlocked.notices.change({ add: addresses });
    }
  }

  /** A new sheet needs every present node. */
  async #replaceSheet(day: Day, unlocked: UnlockedAccount, worn: OwnSheet): Promise<void> {
    const printing = this.printSheet(unlocked, { kind: worn.kind!, waitMs: worn.waitMs });
    if (allAnswer(day)) {
      await printing;
      await unlocked.sheets.delete(worn);
    } else {
      await expect(printing).rejects.toMatchObject({ name: "TooFewNodesError" });
    }
  }
}

/** Keeps the app open until it has done its work in the background. */
export async function during<T>(unlocking: Promise<UnlockedAccount>, work: (unlocked: UnlockedAccount) => Promise<T>): Promise<T> {
  const unlocked = await unlocking;
  try {
    return await work(unlocked);
  } finally {
    await unlocked.idle();
    unlocked.dispose();
  }
}
