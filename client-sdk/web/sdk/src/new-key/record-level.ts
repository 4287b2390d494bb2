import { throwIfAborted } from "../base/aborting.js";
import type { AccountView } from "../custody/account/account-view.js";
import { chosenRecord } from "../custody/account/choice.js";
import { absence, leftoversOf, shortage } from "../custody/account/description.js";
import { obstacles } from "../custody/account/destroying.js";
import type { CustodianClient } from "../custody/client.js";
import { OutdatedSetError, RecordChangedError, TokenRejectedError } from "../custody/errors.js";
import { AccountQuery } from "../custody/flows/account-query.js";
import type { CallOptions, RecoverOptions } from "../custody/options.js";
import type { RecoverResult } from "../custody/recover-result.js";
import type { LeftoverRecord, NodeOutcomes, RecordId } from "../custody/results.js";
import { PUBLIC_SECRET } from "../custody/secrets/advice.js";
import type { NodeId } from "../custody/set.js";
import { NewKeyError } from "./errors.js";
import type { KeyLevel, LevelState, KeptRoot } from "./key-level.js";
import { contentTypeOf, type ReplacementTag, unfinishedTag } from "./replacement-tag.js";
import type { FormerKeyOptions, NewKeyQuestions } from "./options.js";
import type { SavedKeys } from "./saved-keys.js";

/** The user's records as the nodes describe them now, and the outcome of that call at each node. */
interface Shown {
  readonly view: AccountView;
  readonly outcomes: NodeOutcomes;
}

/** Nodes that keep a vault's root key in a record: custodians under the user's secret, or the service under a public secret. */
export class RecordLevel implements KeyLevel {
  readonly #options: CallOptions;
  /** The recoveries that this object has made, and so must dispose. */
  readonly #recoveries: RecoverResult[] = [];
  /** All recoveries whose keys this object knows: its own, and the recovery that the caller passed. */
  readonly #opened = new Set<RecoverResult>();
  /**
   * The only records that may be destroyed beside the present record: those that existed when the user was asked to give them up, and those
   * that this object has replaced since.
   */
  #givenUp: RecordId[] = [];
  #present: RecoverResult | undefined;
  #presentSecret: string | undefined;
  #next: { secret: string; record?: RecordId } | undefined;

  /** @param askSecret Asks the user for a secret. Undefined for the service, whose secret is public. */
  private constructor(
    private readonly client: CustodianClient,
    private readonly askSecret: NewKeyQuestions["secret"],
    private readonly saved: SavedKeys,
    { progress, signal }: CallOptions,
    private readonly given?: FormerKeyOptions["recovered"],
  ) {
    this.#options = { progress, signal };
  }

  static of(level: "custodians" | "service", options: FormerKeyOptions, saved: SavedKeys): RecordLevel {
    const { custodians, service, ask, recovered } = options;
    const client = level === "service" ? service?.client : custodians;
    if (!client) {
      throw new TypeError(`${level} should be given for this holder`);
    }
    const missing = (): never => {
      throw new TypeError("ask.secret should be given for the holder custodians");
    };
    return level === "service"
      ? new RecordLevel(client, undefined, saved, options)
      : new RecordLevel(client, ask.secret ?? missing, saved, options, recovered);
  }

  /** The recovery of the root key that {@link giveBack} or {@link recover} returned last. */
  get recovered(): RecoverResult {
    if (!this.#present) {
      throw new Error("the level has given no root back");
    }
    return this.#present;
  }

  async look(): Promise<LevelState> {
    const shown = await this.#describe();
    if (shown.view.unknown.length > 0) {
      throw new OutdatedSetError(shown.view.unknown);
    }
    const chosen = chosenRecord(shown.view);
    return {
      nodes: this.#participants,
      missing: this.#missingIn(shown),
      spare: this.#allowedMissingIn(shown),
      canGiveBack: chosen !== undefined,
      records: obstacles(
        { view: shown.view, present: undefined, dispensable: [] },
        this.client.settings.allowPartial && chosen !== undefined,
      ).length,
      isLocked: chosen?.attempts.isExhausted ?? false,
    };
  }

  async giveBack(fits: (root: Uint8Array) => Promise<boolean>): Promise<KeptRoot> {
    const present = await this.#recoverPresent(fits);
    this.#present = present;
    this.#opened.add(present);
    const { beside, sameKey } = await this.#describeOtherRecords();
    this.#givenUp = beside.map(({ record }) => record.id);
    const others = beside.filter(({ isHeld, record }) => isHeld && !sameKey.includes(record.id));
    const kept = { root: present.privateKey, stored: present.record.created };
    if (!this.askSecret) {
      // The service's secret is public, so the other records are opened, too: each key can then be checked before it is destroyed. A record
      // that does not open, for example because a thief has used up its attempts, is reported as unopened.
      const reads = await Promise.allSettled(others.map(({ record }) => this.#read(record.id, PUBLIC_SECRET)));
      return { ...kept, unopened: others.filter((_, at) => reads[at]?.status === "rejected") };
    }
    const tag = unfinishedTag({ contentType: present.contentType, leftovers: beside });
    const unfinished = tag && { ...tag, readFormer: async () => this.#read(tag.former, await this.#secret("former")) };
    return { ...kept, unfinished, unopened: others };
  }

  async prepare(): Promise<void> {
    const secret = await this.#secret("new");
    const typed = this.client.newSecret(secret);
    try {
      const isSameSecret = this.askSecret && (await this.#present?.use((opened) => Promise.resolve(opened.wasOpenedBy(typed))));
      if (isSameSecret) {
        throw new RangeError("the new secret should differ from the present one");
      }
    } finally {
      typed.dispose();
    }
    this.#next = { secret };
  }

  async deposit(root: Uint8Array, tag: Omit<ReplacementTag, "former"> | undefined): Promise<void> {
    const { client } = this;
    const former = this.#present;
    const secret = this.#next?.secret ?? "";
    if (!former) {
      const { record } = await client.enroll(root, secret, this.#options);
      this.#next = { secret, record: record.id };
      return;
    }
    await this.#requireSavedIfNeeded(this.#givenUp);
    const contentType = tag && contentTypeOf({ ...tag, former: former.record.id });
    const how = { ...this.#options, contentType, keepFormerRecord: true, giveUp: this.#givenUp };
    const { record } = await client.replace(former, root, secret, how);
    this.#next = { secret, record: record.id };
    this.#givenUp.push(former.record.id);
  }

  /** Recovers only the new record. At another record, the new secret would count as a wrong attempt, and look like a thief's guess. */
  async recover(): Promise<Uint8Array> {
    const { secret = "", record } = this.#next ?? {};
    this.#present = await this.#recover(secret, { record });
    this.#presentSecret = secret;
    return this.#present.privateKey;
  }

  async destroyOthers(): Promise<void> {
    const before = await this.#describeOtherRecords();
    if (before.beside.length === 0) {
      return;
    }
    this.#requireEnough(before);
    await this.#requireSavedIfNeeded(this.#givenUp);
    if (before.canRetire) {
      await this.client.retire(this.recovered, this.#givenUp, this.#options);
    } else {
      await this.#renew();
    }

    // Check that no other record is left, because whoever can recover another record can replace the new one.
    const after = await this.#describeOtherRecords();
    const held = after.beside.filter(({ isHeld }) => isHeld);
    if (held.some(({ record }) => !this.#givenUp.includes(record.id))) {
      throw new RecordChangedError(after.outcomes);
    }
    if (held.length > 0) {
      throw new NewKeyError("nodesMissing", [...new Set([...held.flatMap(({ nodes }) => nodes), ...this.#missingIn(after)])]);
    }
  }

  async destroyAll(): Promise<void> {
    if (!this.#present) {
      return;
    }
    await this.#requireSavedIfNeeded([this.#present.record.id, ...this.#givenUp]);
    const { beside } = await this.#describeOtherRecords();
    if (beside.some(({ isNewer }) => isNewer)) {
      // A record's owner key cannot delete a newer record. So a renewal first replaces all records by one that this device can delete.
      await this.#renew();
    }
    const { isComplete, remaining } = await this.client.delete(this.recovered, { ...this.#options, giveUp: this.#givenUp });
    if (!isComplete) {
      throw new NewKeyError("nodesMissing", remaining);
    }
  }

  dispose(): void {
    this.#recoveries.forEach((recovered) => recovered.dispose());
  }

  get #participants(): NodeId[] {
    return this.client.custodians.participants.map(({ id }) => id);
  }

  get #needed(): number {
    return this.client.begin({}).needed;
  }

  async #secret(which: "present" | "former" | "new"): Promise<string> {
    return this.askSecret ? this.askSecret(which) : PUBLIC_SECRET;
  }

  /** Recovers the present root key. It first checks that a record exists, so that the user is not asked for a secret in vain. */
  async #recoverPresent(accept: (root: Uint8Array) => Promise<boolean>): Promise<RecoverResult> {
    const { view, outcomes } = await this.#describe();
    if (!chosenRecord(view)) {
      throw absence(view, outcomes);
    }
    if (this.given) {
      return typeof this.given === "function" ? this.given() : this.given;
    }
    this.#presentSecret = await this.#secret("present");
    return this.#recover(this.#presentSecret, { accept, tryOlderRecords: !this.askSecret });
  }

  /**
   * Reads the key of one other record. It refuses that key in `accept`, so that the recovery activates and retires nothing. The present
   * record is not tried, and loses no attempt.
   */
  async #read(record: RecordId, secret: string): Promise<Uint8Array> {
    return (await this.#recover(secret, { record, accept: () => false })).privateKey;
  }

  async #recover(secret: string, how: RecoverOptions): Promise<RecoverResult> {
    const recovered = await this.client.recover(secret, { ...this.#options, ...how });
    this.#recoveries.push(recovered);
    this.#opened.add(recovered);
    await recovered.settlement;
    return recovered;
  }

  /**
   * Stores the present root key in a new record, and destroys the records that the user has agreed to lose. Unlike a Retire call, this also
   * removes newer records, and records at nodes that are retired or lack the present record.
   */
  async #renew(): Promise<void> {
    const secret = this.#presentSecret ?? (await this.#secret("present"));
    const { record } = await this.client.renew(this.recovered, secret, { ...this.#options, giveUp: this.#givenUp });
    this.#givenUp.push(this.recovered.record.id);
    this.#next = { secret, record: record.id };
    await this.recover();
  }

  /** Call this before destroying these records. For each record whose key is known, it has the user save a key that may still be needed. */
  async #requireSavedIfNeeded(records: readonly RecordId[]): Promise<void> {
    for (const recovered of this.#opened) {
      if (records.includes(recovered.record.id)) {
        await this.saved.release(recovered.privateKey);
      }
    }
  }

  async #describeOtherRecords(): Promise<Shown & { beside: LeftoverRecord[]; sameKey: readonly RecordId[]; canRetire: boolean }> {
    return this.recovered.use(async ({ header, sameKey }) => {
      const { view, outcomes } = await this.#describe();
      const present = view.find(header);
      if (!present?.isHeld) {
        const mayLackAnswers = view.couldHideRecord || present?.couldBeHeld;
        throw mayLackAnswers ? absence(view, outcomes) : new RecordChangedError(outcomes);
      }
      const beside = leftoversOf(view.beside(header), header);
      const active = view.takers.filter((node) => view.active(header).includes(node));
      // A Retire call destroys only older records, and only at nodes where the present record is ACTIVE.
      const reachesAll = beside.every(({ isNewer, nodes }) => !isNewer && nodes.every((node) => active.includes(node)));
      const canRetire = active.length >= this.#needed && reachesAll;
      return { view, outcomes, beside, sameKey, canRetire };
    });
  }

  #allowedMissingIn({ view }: Shown): number {
    return view.couldHideWholeRecord ? 0 : this.#participants.length - this.#needed;
  }

  #requireEnough(shown: Shown): void {
    const missing = this.#missingIn(shown);
    if (missing.length > this.#allowedMissingIn(shown)) {
      throw new NewKeyError("nodesMissing", missing);
    }
  }

  /**
   * The nodes whose answers are missing for a change.
   * @throws {TokenRejectedError} If too few nodes answer only because of the user's tokens, so that a new login would help.
   */
  #missingIn({ view, outcomes }: Shown): NodeId[] {
    const missing = this.#participants.filter((node) => !view.takers.includes(node));
    const error = shortage(this.#needed, view.takers.length, outcomes);
    if (view.takers.length < this.#needed && error instanceof TokenRejectedError) {
      throw error;
    }
    if (missing.length === 0 && view.couldHideWholeRecord) {
      return [...view.silent, ...view.strays];
    }
    return missing;
  }

  async #describe(): Promise<Shown> {
    const operation = this.client.begin(this.#options);
    const view = await new AccountQuery(operation).whole();
    throwIfAborted(operation.signal);
    return { view, outcomes: operation.outcomes };
  }
}
