import type { CallOptions, LeftoverRecord, RecordId } from "@custodian/client/custody";
import type { VaultClient, VaultError } from "@custodian/client/vault";
import { ProblemError } from "../../bridge/problem.js";
import { requireAllUp } from "../account/holders.js";
import type { HeldKey } from "../account/session.js";
import { drawRoot, isMadeByApp, SHORTEST_ROOT } from "../root.js";
import { contentTypeOf, type TheftMark, unfinishedMark } from "../theft-mark.js";
import { planOf, type TheftPlan, type TheftStep } from "./theft-rule.js";

type Custody = Pick<HeldKey, "custody" | "recovered" | "keep">;

/** The ways on from where the servers stand. */
export interface TheftChoice {
  /** Treats the recovered key as stolen. */
  readonly anew: TheftPlan;
  /** Finishes an earlier walk. A thief who knows a secret can fake one under it, so ask the person whether they began it. */
  readonly goingOn: TheftPlan | undefined;
  /** When the recovered key was stored, as its device claimed. */
  readonly stored: Date | undefined;
}

/** One try at the walk after a theft. It keeps no note of its progress: after a failure, a new one finds out where things stand. */
export class TheftWalk {
  readonly choice: TheftChoice;
  readonly #mark: TheftMark | undefined;
  /** The records that were there when the person was asked. The walk destroys no other. */
  readonly #givenUp: RecordId[];
  #secret: string;

  private constructor(
    private readonly key: Custody,
    private readonly vault: VaultClient,
    private readonly options: CallOptions,
    secret: string,
    beside: readonly LeftoverRecord[],
  ) {
    const { contentType, privateKey, leftovers, record } = key.recovered;
    this.#secret = secret;
    this.#mark = unfinishedMark(contentType, beside);
    this.#givenUp = beside.map((other) => other.record.id);
    const held = beside.filter(({ isHeld }) => isHeld).map((other) => other.record.id);
    const others = leftovers.map((other) => other.record.id).filter((id) => held.includes(id));
    const found = { hasTwoRoots: vault.isRootChanging, isMadeByApp: isMadeByApp(privateKey), others };
    this.choice = {
      anew: planOf({ ...found, believed: undefined }),
      goingOn: this.#mark && planOf({ ...found, believed: this.#mark }),
      stored: record.created,
    };
  }

  /** Finds out where things stand, and changes nothing. It takes the former secret or the new one, if its key opens the vault. */
  static async look(key: Custody, vault: VaultClient, secret: string, options: CallOptions = {}): Promise<TheftWalk> {
    await vault.refresh();
    const recovered = await key.custody.recover(secret, { ...options, accept: (root) => opens(vault, root) });
    const { leftovers } = await recovered.settlement;
    if (!recovered.isAccepted) {
      recovered.dispose();
      throw ProblemError.of("vault.wrongRoot");
    }
    key.keep(recovered);
    return new TheftWalk(key, vault, options, secret, leftovers);
  }

  /** Reads the key that an earlier walk is replacing. The new record loses no attempt by this. */
  async readFormer<T>(secret: string, read: (key: Uint8Array) => T): Promise<T> {
    if (!this.#mark) {
      throw new TypeError("no walk is unfinished");
    }
    const former = await this.key.custody.recover(secret, { ...this.options, record: this.#mark.former, accept: () => false });
    try {
      await former.settlement;
      return read(former.privateKey);
    } finally {
      former.dispose();
    }
  }

  /** Takes the steps of `choice.anew`. */
  async begin(newSecret: string, onStep: (step: TheftStep) => void): Promise<void> {
    if (newSecret.normalize("NFKC") === this.#secret.normalize("NFKC")) {
      throw new RangeError("the new secret should differ from the present one");
    }
    const root = drawRoot();
    try {
      await this.#walk(this.choice.anew.steps, onStep, { root, secret: newSecret });
    } finally {
      root.fill(0);
    }
  }

  /** Takes the steps of `choice.goingOn`. */
  async goOn(onStep: (step: TheftStep) => void): Promise<void> {
    if (!this.choice.goingOn) {
      throw new TypeError("no walk is unfinished");
    }
    await this.#walk(this.choice.goingOn.steps, onStep, { root: this.key.recovered.privateKey, secret: this.#secret });
  }

  async #walk(steps: readonly TheftStep[], onStep: (step: TheftStep) => void, next: { root: Uint8Array; secret: string }): Promise<void> {
    const { key, vault } = this;
    let stored = key.recovered.record.id;
    const take: Record<TheftStep, () => Promise<unknown>> = {
      settleOnPresent: () => vault.settleRoot(key.recovered.privateKey),
      withdraw: () => vault.withdrawAll(),
      // A crash after this loses the new root. The former one still opens the vault, and the next walk settles on it.
      addRoot: () => this.#addRoot(next.root),
      // After a crash in here or in the next step, the former secret begins again. The new one goes on if enough nodes have its record.
      deposit: async () => (stored = await this.#deposit(next.root, next.secret)),
      recover: () => this.#recover(stored, next.secret),
      // From here on only the new secret opens the vault. It has just brought the root back.
      settle: () => vault.settleRoot(key.recovered.privateKey),
      replaceKeys: () => vault.replaceKeys(),
      // After a crash in here, the walk is unfinished while the former record can be recovered. Else the next recovery removes the rest.
      retire: () => this.#retire(),
    };
    for (const step of steps) {
      onStep(step);
      await take[step]();
    }
  }

  /** Under two roots the vault can only be read. So it does not get there while a custodian is known to be down. */
  async #addRoot(root: Uint8Array): Promise<void> {
    const { custody } = this.key;
    const found = await custody.describe(this.options);
    requireAllUp(custody.custodians, found);
    await this.vault.changeRoot(root);
  }

  async #deposit(root: Uint8Array, secret: string): Promise<RecordId> {
    const { custody, recovered } = this.key;
    const former = recovered.record.id;
    const contentType = contentTypeOf({ former, hasVault: true, wasMade: isMadeByApp(recovered.privateKey) });
    const how = { ...this.options, contentType, keepFormerRecord: true, giveUp: this.#givenUp };
    const { record } = await custody.replace(recovered, root, secret, how);
    this.#givenUp.push(former);
    return record.id;
  }

  /** It tries no other record: a wrong secret there would look like the thief's. */
  async #recover(record: RecordId, secret: string): Promise<void> {
    const recovered = await this.key.custody.recover(secret, { ...this.options, record });
    await recovered.settlement;
    this.key.keep(recovered);
    this.#secret = secret;
  }

  async #retire(): Promise<void> {
    const { key, options } = this;
    const { custody } = key;
    if ((await key.recovered.settlement).missingAt.length > 0) {
      // A node that a broken Deposit left out takes no Retire. Only a further record reaches it.
      const { record } = await custody.renew(key.recovered, this.#secret, { ...options, giveUp: this.#givenUp });
      await this.#recover(record.id, this.#secret);
    } else {
      await custody.retire(key.recovered, this.#givenUp, options);
    }
    await this.#requireAlone();
  }

  /** Whoever can recover another record can replace the new one. So the walk is not done while there may be any. */
  async #requireAlone(): Promise<void> {
    const { record, leftovers, absence } = await this.key.custody.describe(this.options);
    const held = leftovers.filter(({ isHeld }) => isHeld).map((other) => other.record.id);
    if (record?.id !== this.key.recovered.record.id || held.some((id) => !this.#givenUp.includes(id))) {
      throw absence ?? ProblemError.of("custody.changed");
    }
    if (held.length > 0) {
      throw ProblemError.of("custody.tooFew");
    }
  }
}

async function opens(vault: VaultClient, root: Uint8Array): Promise<boolean> {
  try {
    // It throws for a root that is neither the present nor the former one.
    return root.length >= SHORTEST_ROOT && (await vault.isFormerRoot(root).then(() => true));
  } catch (thrown) {
    if ((thrown as Partial<VaultError>).failure === "wrongRoot") {
      return false;
    }
    throw thrown;
  }
}
