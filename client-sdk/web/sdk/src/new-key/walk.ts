import { throwIfAborted } from "../base/aborting.js";
import { equalBytes, zero } from "../base/bytes.js";
import { throwIfZeros } from "../custody/flows/new-record.js";
import type { NodeId } from "../custody/set.js";
import { madeFor, makeRoot, type RootHolder } from "../keys/roots.js";
import type { Session } from "../vault/account/session.js";
import { changeRoot, endSharing, extendRoot, replaceKeys, settleRoot } from "../vault/flows/new-keys.js";
import { NewKeyError } from "./errors.js";
import { destroyFormerKey, giveUp } from "./former-key.js";
import { KeyFileLevel, type KeyLevel } from "./key-level.js";
import { lockOut } from "./lock-out.js";
import type { LockOut, NewKeyOptions } from "./options.js";
import { storeOwnerKey } from "./owner-key.js";
import { RecordLevel } from "./record-level.js";
import { type WalkFindings, type NewKeyStep, type WalkPlan, planOf } from "./rule.js";
import { SavedKeys } from "./saved-keys.js";
import { askAboutSheets, deleteFormerSheets } from "./sheets.js";
import { isAnyKeyKept, type Levels, lookAtKey, lookAtNodes, type PresentKey } from "./survey.js";

/**
 * Gives the user a new key, and treats the former one as stolen. With a vault, it also ends all sharing, replaces every key in the vault,
 * and removes its passkeys. It cannot take back what a thief has read.
 *
 * ```ts
 * const key = await replaceKey({ goal: "theft", holder: "custodians", custodians, vault, ask: { secret, saveKey } });
 * ```
 *
 * It stores no progress, and reads from the servers what is left to do. If it fails, nothing is lost: call it again, on this device or
 * another one.
 * @returns The user's key from now on. Open the vault with it, and zero it.
 * @throws {NewKeyError | CustodyError | VaultError}
 */
export async function replaceKey(options: NewKeyOptions): Promise<Uint8Array> {
  const { goal, holder, newHolder = holder } = options;
  const mayStay = goal !== "move";
  const mayMove = (goal === "move" || goal === "theft") && newHolder !== "service";
  const isAllowed = newHolder === holder ? mayStay : mayMove;
  if (!isAllowed) {
    throw new RangeError(`newHolder should be ${mayStay ? "the present holder" : "another holder, and not the service"} for this goal`);
  }
  const walk = new Walk(options, newHolder);
  return walk.run().finally(() => walk.dispose());
}

/**
 * One run of the procedure that replaces a user's key. It asks the user its questions first, and then takes the steps that `planOf` returns
 * (new-key.md, section 4).
 */
class Walk {
  readonly #saved: SavedKeys;
  readonly #levels: Levels;
  #lockOut: LockOut | undefined;
  #session: Session | undefined;
  /** The vault's present root key at first, and its new root key after the step `recover`. */
  #root: Uint8Array = new Uint8Array();
  /** The vault's new root key. It is empty before the step `prepare`. */
  #newRoot: Uint8Array = new Uint8Array();

  constructor(
    private readonly options: NewKeyOptions,
    private readonly newHolder: RootHolder,
  ) {
    this.#saved = new SavedKeys(options.ask, options.vault);
    const from = this.#levelOf(options.holder);
    this.#levels = { from, to: newHolder === options.holder ? from : this.#levelOf(newHolder) };
  }

  async run(): Promise<Uint8Array> {
    const { options } = this;
    if (options.goal === "theft") {
      this.#reportLockOut(await lockOut(options));
    }
    const { steps } = await this.#planAndAsk();
    for (const [at, step] of steps.entries()) {
      try {
        throwIfAborted(options.signal);
        options.onStep?.(at, steps);
        await this.#takeStep(step);
      } catch (thrown) {
        await this.#offerNewKey(steps.slice(0, at));
        throw thrown;
      }
    }
    await this.#storeOwnerKey();
    return this.#root.slice();
  }

  dispose(): void {
    this.#session?.dispose();
    this.#levels.from.dispose();
    this.#levels.to.dispose();
    zero(this.#newRoot);
  }

  #reportLockOut(lockOut: LockOut): void {
    this.#lockOut = lockOut;
    this.options.onLockOut?.(lockOut);
  }

  #levelOf(level: RootHolder): KeyLevel {
    const { options } = this;
    const isPresent = level === options.holder;
    return level === "own"
      ? new KeyFileLevel(options.ask, isPresent ? options.root : undefined)
      : RecordLevel.of(level, isPresent ? options : { ...options, recovered: undefined }, this.#saved);
  }

  /** Finds out which steps remain, and asks the user's consent. The step `prepare` asks for the new secret or key file later. */
  async #planAndAsk(): Promise<WalkPlan> {
    const { options, newHolder } = this;
    const { missing, ...atNodes } = await lookAtNodes(options, this.#levels, this.#lockOut);
    const known = {
      ...atNodes,
      goal: options.goal,
      holder: options.holder,
      newHolder,
      isSharingEnded: this.#lockOut?.isSharingEnded ?? false,
    };
    planOrStop({ ...known, key: null }, missing);

    const present = await this.#getPresentKey();
    const found = { ...known, isServiceLocked: known.isServiceLocked || present.isServiceLocked, key: present.findings };
    const isAsked = planOrStop(found, missing).questions.includes("ownWalk");
    const isOwnWalk = isAsked ? ((await options.ask.isOwnWalk?.(present.stored)) ?? false) : null;
    const plan = planOrStop({ ...found, key: { ...found.key, isOwnWalk } }, missing);

    if (plan.steps.includes("prepare")) {
      requireNewKeyOfApp(options, present.root);
      await askAboutSheets(options, present.root);
    }
    const resumed = isOwnWalk ? present.unfinished : undefined;
    if (plan.questions.includes("giveUpOthers")) {
      const others = present.unopened.filter(({ record }) => record.id !== resumed?.former);
      await giveUp(others, options.ask);
    }
    const isRequired = plan.questions.includes("requireFormerKey");
    // If the app brings its own new key, the former key is always offered as a file. A key that the SDK generates embeds the former keys,
    // which open old backups of the vault. The app's key may lack them.
    const bringsOwnKey = options.newKey && ["theft", "move"].includes(options.goal);
    if (isRequired || bringsOwnKey) {
      await this.#saved.offer(resumed?.readFormer ?? present.root, { which: "former", isRequired });
    }
    return plan;
  }

  async #getPresentKey(): Promise<PresentKey> {
    const present = await lookAtKey(this.options, this.#levels.from);
    this.#root = present.root;
    this.#session = present.session;
    if (this.#lockOut?.isSharingEnded === false) {
      const isSharingEnded = present.session ? await endSharing(present.session) : present.findings.vault === "none";
      this.#reportLockOut({ ...this.#lockOut, isSharingEnded });
    }
    const isFileNewer = this.options.holder === "own" && present.session?.isFromBeforeNewKey === true;
    const mayBeAbandoned = isFileNewer && (await isAnyKeyKept(this.options));
    return { ...present, findings: { ...present.findings, mayBeAbandoned } };
  }

  async #takeStep(step: NewKeyStep): Promise<void> {
    const { to } = this.#levels;
    switch (step) {
      case "prepare":
        await this.#prepare();
        // The recovery sheets are deleted this early because only the former key can delete them, and a resumed run may lack that key.
        return deleteFormerSheets(this.options, this.#root, this.#session);
      case "addRoot":
        return changeRoot(this.#vault, this.#newRoot, this.#root, { endsSharing: true });
      case "deposit":
        return to.deposit(this.#newRoot, this.#tagsRecord ? { hasVault: !!this.#session, wasMade: !!madeFor(this.#root) } : undefined);
      case "recover":
        this.#root = await to.recover();
        return;
      case "useNewKey":
        return this.#useNewKey();
      case "settle":
        return settleRoot(this.#vault, this.#root);
      case "replaceKeys":
        return replaceKeys(this.#vault);
      case "destroyFormer":
        return this.#destroyFormer();
    }
  }

  get #vault(): Session {
    if (!this.#session) {
      throw new Error("the rule names this step only for an open vault");
    }
    return this.#session;
  }

  /** Whether the new record says which key it replaces. Otherwise the new root key itself says so, if there is a vault. */
  get #tagsRecord(): boolean {
    return this.options.holder === "custodians" && this.newHolder === "custodians";
  }

  async #prepare(): Promise<void> {
    const { newKey, mayExtendNewKey } = this.options;
    if (newKey) {
      throwIfZeros(newKey, "newKey");
    }
    if (newKey && equalBytes(newKey, this.#root)) {
      throw new RangeError("newKey should differ from the present key");
    }
    const plain = newKey ? new Uint8Array(newKey) : makeRoot(this.newHolder);
    this.#newRoot = plain;
    const staysAsItIs = this.#tagsRecord && newKey !== undefined && !mayExtendNewKey;
    if (this.#session && !staysAsItIs) {
      this.#newRoot = await extendRoot(this.#session, plain, this.#root, !this.#tagsRecord);
      zero(plain);
    }
    await this.#levels.to.prepare(this.#newRoot);
  }

  /** Hands the app a copy of the new key. If the app zeroed the original, the remaining steps would use zeros as the key. */
  async #useNewKey(): Promise<void> {
    const copy = this.#root.slice();
    try {
      await this.options.useNewKey?.(copy);
    } finally {
      zero(copy);
    }
  }

  async #destroyFormer(): Promise<void> {
    const { options } = this;
    const { from, to } = this.#levels;
    if (options.goal !== "finish") {
      const staysAtLevel = from === to;
      return staysAtLevel ? to.destroyOthers() : from.destroyAll();
    }
    // The new key does not say who kept the former key. The service needs no secret, so it is cleaned up now. A former key at the
    // custodians needs its secret, so the app asks the user about that key later.
    if (options.service) {
      await destroyFormerKey({ ...options, holder: "service", recovered: undefined });
    }
  }

  /**
   * Offers the new key as a file if a late step fails after a theft. By then, the new key may be the only one that opens the vault, and the
   * thief can still replace its record with the former record's owner key.
   */
  async #offerNewKey(taken: readonly NewKeyStep[]): Promise<void> {
    const { goal, holder, signal } = this.options;
    const staysInRecord = holder === this.newHolder && holder !== "own";
    const isNewKeyExposed = goal === "theft" && staysInRecord && taken.includes("useNewKey");
    if (isNewKeyExposed && !signal?.aborted) {
      await this.#saved.offer(this.#root, { which: "new", isRequired: false });
    }
  }

  /**
   * Stores the new record's owner key, which can change a forgotten secret. A failure does not fail the replacement: the next recovery
   * tries again.
   */
  async #storeOwnerKey(): Promise<void> {
    const { to } = this.#levels;
    if (this.newHolder === "custodians" && to instanceof RecordLevel) {
      const isAlone = ["theft", "move"].includes(this.options.goal);
      if (this.#session) {
        await storeOwnerKey(this.#session, to.recovered, { isAlone }).catch(() => undefined);
      } else {
        await this.options.keepOwnerKey?.(to.recovered, isAlone);
      }
    }
  }
}

/** Without a vault, only the app uses the key. If the app made that key, it would misread the text that the SDK generates as a key. */
function requireNewKeyOfApp({ newKey, vault }: NewKeyOptions, present: Uint8Array): void {
  if (!newKey && !vault && !madeFor(present)) {
    throw new RangeError("newKey should be given, because the present key is the app's own");
  }
}

function planOrStop(found: WalkFindings, missing: readonly NodeId[]): WalkPlan {
  const plan = planOf(found);
  if (plan.obstacle) {
    throw new NewKeyError(plan.obstacle, plan.obstacle === "nodesMissing" ? missing : []);
  }
  return plan;
}
