import { equalBytes, zero } from "../../base/bytes.js";
import { fromVault, isFailure, VaultError } from "../errors.js";
import { type Account, type Hash, hashOf } from "../formats/forms.js";
import { type Keyring, keyrings, keyOfRoot } from "../formats/keyring.js";
import { thumbprintOf } from "../formats/keys.js";
import { isOfService, replacedBy } from "../formats/root.js";
import type { VaultLoss } from "../results.js";
import type { Calls } from "./calls.js";
import { ChangeDraft, type SignedChange } from "./change-draft.js";
import { pauseRefusal, send } from "./change-delivery.js";
import { broughtBack, type DeviceState, discard, inForce, NO_ACCOUNT, sealState } from "./device-state.js";
import { findOlder } from "./older-account.js";
import { OpenAnswer } from "./open-answer.js";
import { askForAllChanges, askForChanges } from "./open-call.js";
import { synchronise, withoutAccount } from "./synchronisation.js";

const MOST_ROUNDS = 20;

/** Fills the draft of a Change. It runs again on a new draft if another device has changed the account first. */
export type FillDraft = (draft: ChangeDraft) => void | Promise<void>;

/** The values that a session derives from a root. The session does not keep the root itself. */
export interface RootFacts {
  /** The key of the keyring. */
  readonly key: Uint8Array;
  readonly replaces: Hash | undefined;
  readonly isOfService: boolean;
  /** A former keyring key that is embedded in the root. Set if only that key opens the account, as after the restore of an old backup. */
  readonly carriedKey?: Uint8Array;
}

/** Derives a session's values from a root. The caller zeroes the result's `key`. */
export function factsOf(root: Uint8Array, vault: string): RootFacts {
  return { key: keyOfRoot(root, vault), replaces: replacedBy(root), isOfService: isOfService(root) };
}

/** The actions of an operation that has its turn in the session's queue. Meanwhile no other operation refreshes or changes the session. */
export interface Turn {
  /** The key of the keyring. */
  readonly key: Uint8Array;
  refresh(): Promise<unknown>;
  /**
   * Makes one Change to the account.
   * @param newKey The Change encrypts the keyring under this key, and keeps a copy under the present key.
   */
  change(draw: FillDraft, newKey?: Uint8Array): Promise<void>;
  /** Switches the session to another root that opens the account. */
  switchTo(root: RootFacts): Promise<void>;
}

/** One account at one vault, as this device sees it. */
export class Session {
  /** The parts of the vault's last answer that no signature covers. */
  told: Pick<OpenAnswer, "state" | "asks"> = new OpenAnswer();
  /** Why the store could not save the last state. */
  storeError: unknown;
  /** The text that this session loaded from the store, or saved last. */
  saved: string | undefined;
  /** The items and contacts that this device knew and the vault lacks. Set when the user has accepted older data with `discardStore`. */
  lost: VaultLoss | undefined;

  #state: DeviceState;
  #root: RootFacts;
  #hasFormerKeys = false;
  #queue: Promise<unknown> = Promise.resolve();
  #isDisposed = false;

  /** @param root The session zeroes the keys in `root` when it is disposed. */
  constructor(
    readonly calls: Calls,
    readonly account: Account,
    state: DeviceState,
    root: RootFacts,
  ) {
    this.#state = state;
    this.#root = root;
  }

  /** Whether the keyring still has the keys that the root is meant to replace. */
  get hasFormerKeys(): boolean {
    return this.#hasFormerKeys;
  }

  get isFromBeforeNewKey(): boolean {
    return this.#root.carriedKey !== undefined;
  }

  get hasReplacedKeys(): boolean {
    return this.#root.replaces !== undefined && !this.isReadOnly;
  }

  get isReadOnly(): boolean {
    return this.#state.isRootChanging || this.#hasFormerKeys;
  }

  get isOfService(): boolean {
    return this.#root.isOfService;
  }

  get #key(): Uint8Array {
    return this.#root.carriedKey ?? this.#root.key;
  }

  /** Whether `key` is the keyring key of the session's own root. That key does not open the account while {@link isFromBeforeNewKey}. */
  isKeyOfRoot(key: Uint8Array): boolean {
    return equalBytes(key, this.#root.key);
  }

  get state(): DeviceState {
    return this.#state;
  }

  async openKeyring(): Promise<Keyring> {
    this.#refuseIfDisposed();
    if (!this.#state.keyring) {
      throw new VaultError("accountGone", "the account was deleted");
    }
    // Use a copy of the key, because the original is zeroed if the session is disposed or changes its root meanwhile.
    const key = this.#key.slice();
    return keyrings.open(this.#state.keyring, key).finally(() => zero(key));
  }

  /** Reads the changes of other devices. */
  async refresh(): Promise<void> {
    await this.inTurn((turn) => turn.refresh());
  }

  async change(draw: FillDraft): Promise<void> {
    return this.inTurn((turn) =>
      turn.change((draft) => {
        if (this.isReadOnly) {
          throw rootIsChanging();
        }
        return draw(draft);
      }),
    );
  }

  /**
   * Reads something from the vault. If that contradicts the device's state, another device may have changed the account. So the work runs
   * again for as long as a refresh brings changes.
   */
  async withNewest<T>(work: () => Promise<T>): Promise<T> {
    for (;;) {
      const seen = this.#state.lastChange;
      try {
        return await fromVault(work);
      } catch (thrown) {
        if (isFailure(thrown, "untrustworthy")) {
          await this.refresh();
        }
        if (!isFailure(thrown, "untrustworthy") || this.#state.lastChange === seen) {
          throw thrown;
        }
      }
    }
  }

  async inTurn<T>(work: (turn: Turn) => Promise<T>): Promise<T> {
    this.#refuseIfDisposed();
    const result = this.#queue.then(() =>
      work({
        key: this.#key,
        refresh: () => this.#refresh(),
        change: (draw, newKey) => this.#change(draw, newKey),
        switchTo: (root) => this.#switchTo(root),
      }),
    );
    this.#queue = result.catch(() => undefined);
    return result;
  }

  /** Zeroes the key after the operations that have begun. Otherwise one of them could seal the keyring under zeros. */
  dispose(): void {
    this.#isDisposed = true;
    void this.#queue.then(() => zero(this.#root.key, this.#root.carriedKey));
  }

  async #refresh(): Promise<OpenAnswer> {
    const known = this.#state;
    const earlier = this.calls.options.readAhead?.take();
    const answer = await (known.keyring ? askForChanges(this.calls, known.counter) : askForAllChanges(this.calls, await earlier));
    const { carriedKey, ...own } = this.#root;
    // Stop using the embedded former key once the root's own key opens the account: a key replacement may have finished meanwhile.
    const root: RootFacts = carriedKey && (await answer.hasKeyringUnder(own.key)) ? own : this.#root;
    const state = await this.#read(known, answer, root.carriedKey ?? root.key);
    this.#hasFormerKeys = await hasFormerKeys(state, root);
    this.#state = state;
    this.#root = root;
    if (root === own) {
      zero(carriedKey);
    }
    this.told = { state: answer.state, asks: answer.asks };
    if (this.#state.keyring && this.#state !== known) {
      await this.#save(sealState(this.#state, this.#key));
    }
    return answer;
  }

  async #read(known: DeviceState, answer: OpenAnswer, key: Uint8Array): Promise<DeviceState> {
    const read = await synchronise(known, answer, this.account, key, this.calls.options.listProgress).catch((thrown: unknown) => {
      if (thrown instanceof VaultError) {
        return thrown;
      }
      throw thrown;
    });
    if ((read instanceof VaultError || !read.keyring) && (await findOlder(answer, key))) {
      throw new VaultError(
        "replaced",
        "the vault was reset with your login, and another account has taken its place; yours can be brought back",
      );
    }
    if (!(read instanceof VaultError)) {
      return read;
    }
    const isSetAside = answer.state.resetMs > 0n && Number(answer.state.resetMs) <= this.calls.now;
    if (read.failure === "wrongRoot" && !known.keyring && isSetAside) {
      // Once a reset has set the account aside, a root that does not open it may create a new account.
      return withoutAccount(known, answer);
    }
    throw read;
  }

  async #change(draw: FillDraft, newKey?: Uint8Array): Promise<void> {
    for (let round = 0; round < MOST_ROUNDS; round++) {
      const draft = await ChangeDraft.begin(this.#state, this.#key, this.account, this.calls.now);
      await draw(draft);
      if (draft.isNeedless) {
        return;
      }
      // If a thief is locked out while two roots open the account, the vault only pauses the grants, so this Change withdraws them all.
      // But if this device has seen a backup revive grants, the pause comes from that restore, and only the revived grants are withdrawn.
      const isLockedOut = this.told.state.paused && draft.state.isRootChanging && broughtBack(draft.state).length === 0;
      if (isLockedOut && !draft.deletesAccount) {
        draft.withdraw(inForce(draft.state));
      }
      // A backup from before the new key has grants that the key replacement had withdrawn, and that a thief may have made.
      if (this.isFromBeforeNewKey) {
        draft.withdraw(inForce(draft.state));
      }
      // If an embedded former key opens the keyring, only the Change that replaces all keys moves it under the new root. So the vault never
      // holds a keyring that opens with the new root and contains keys that the thief knows.
      const key = draft.replacesKeys ? this.#root.key : this.#key;
      const change = await (newKey ? draft.sign(newKey, key) : draft.sign(key));
      const refusal = pauseRefusal(this.told.state, change);
      if (refusal) {
        // Another device may have confirmed the grants since this one last looked.
        if ((await this.#refresh()).state.paused) {
          throw refusal;
        }
      } else if (await this.#deliver(change, draft.deletesAccount)) {
        if (draft.deletesAccount) {
          this.#state = NO_ACCOUNT;
          await this.#save("", draft.state.counter + 1);
        }
        return;
      }
    }
    throw new VaultError("contended", `other devices changed the account ${MOST_ROUNDS} times in a row; try again`);
  }

  /**
   * Sends a Change. Returns false if another device has changed the account first. If the vault's answer is lost, a refresh shows whether
   * the Change was applied.
   */
  async #deliver(change: SignedChange, deletesAccount: boolean): Promise<boolean> {
    const sent = await send(this.calls, change).catch((thrown: unknown) => {
      if (isFailure(thrown, "unavailable")) {
        return thrown;
      }
      throw thrown;
    });
    if (sent === true && deletesAccount) {
      return true;
    }
    let isThere: boolean;
    try {
      isThere = (await this.#refresh()).changes.some((jws) => hashOf(jws) === hashOf(change.jws));
    } catch (thrown) {
      if (deletesAccount && isFailure(thrown, "accountGone")) {
        return true;
      }
      throw sent !== false && thrown instanceof VaultError ? mayHaveChanged(thrown) : thrown;
    }
    if (!isThere && sent instanceof VaultError) {
      throw mayHaveChanged(sent);
    }
    if (!isThere && sent) {
      throw new VaultError("untrustworthy", "do not trust the vault: it took a Change, and does not show it");
    }
    return isThere;
  }

  async #switchTo(root: RootFacts): Promise<void> {
    const { key } = root;
    if (this.isKeyOfRoot(key)) {
      return;
    }
    const before = this.#state;
    const formerKey = this.#key;
    const formerRoot = this.#root;
    const state = await synchronise(discard(before), await askForChanges(this.calls, 0), this.account, key);
    if (state.lastChange !== before.lastChange) {
      throw new VaultError("contended", "another device changed the account at the same time; try again");
    }
    this.#hasFormerKeys = await hasFormerKeys(state, root);
    this.#state = state;
    this.#root = { ...root, key: key.slice() };
    // Save the state under both roots, because the user may open the vault with either root next time.
    await this.#save(Promise.all([sealState(state, key), sealState(before, formerKey)]).then((lines) => lines.join("\n")));
    zero(formerRoot.key, formerRoot.carriedKey);
  }

  /**
   * Saves the state on the device. A failure only sets {@link storeError}: an exception would make an applied Change look as if it had
   * failed.
   */
  async #save(text: string | Promise<string>, counter = this.#state.counter): Promise<void> {
    try {
      const saved = await text;
      await this.calls.options.store?.save(saved, { counter, replaces: this.saved });
      this.saved = saved;
      this.storeError = undefined;
    } catch (thrown) {
      this.storeError = thrown;
    }
  }

  #refuseIfDisposed(): void {
    if (this.#isDisposed) {
      throw new TypeError("the vault's client is disposed");
    }
  }
}

async function hasFormerKeys({ keyring }: DeviceState, { key, replaces, carriedKey }: RootFacts): Promise<boolean> {
  if (carriedKey) {
    return true;
  }
  return replaces !== undefined && keyring !== "" && thumbprintOf((await keyrings.open(keyring, key)).signing) === replaces;
}

export function rootIsChanging(): VaultError {
  return new VaultError("rootIsChanging", "the root is being changed; first recover it, settle on it, and replace any keys that it names");
}

function mayHaveChanged({ failure, message, cause, outcome }: VaultError): VaultError {
  return new VaultError(failure, `${message}; it may still have made the change`, { cause, outcome, mayHaveChanged: true });
}
