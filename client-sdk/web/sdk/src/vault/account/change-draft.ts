import { toBase64Url } from "../../base/base64.js";
import { randomBytes } from "../../base/bytes.js";
import { FieldError } from "../../base/json.js";
import { VaultError } from "../errors.js";
import { type ItemKey, manifests } from "../formats/item.js";
import { type Change, changes, type PutItem } from "../formats/change.js";
import { type Account, type Hash, hashOf } from "../formats/forms.js";
import { withdrawals } from "../formats/grant.js";
import { accountKeys, type Keyring, keyrings, withOwn } from "../formats/keyring.js";
import { drawPoint, type PrivatePoint, publicOf } from "../formats/keys.js";
import { broughtBack, type DeviceState, type GivenGrant, hashOfHoldings, inForce, nameOf } from "./device-state.js";
import { versionsAfter } from "./synchronisation.js";

/** A Change that is ready to be sent. */
export interface SignedChange {
  readonly jws: string;
  /** The objects that the Change refers to by hash, except the items' contents, which are uploaded separately. */
  readonly objects: readonly string[];
  /** The new list of confirmed contacts. */
  readonly confirmations?: string;
  /** The owner's copies of answers, by the hashes of their grants. */
  readonly answers?: ReadonlyMap<Hash, string>;
  /**
   * Whether paused grants must stay paused. It is set even if the device knows of no pause, because the vault may have been restored since
   * the device last looked.
   */
  readonly keepsPause: boolean;
  /** Whether it cannot be made while grants are paused. A new grant would be paused too, and a second root would end all paused grants. */
  readonly waitsForPause?: boolean;
}

/** The next Change of an account. If another device changes the account first, a new draft begins from the newest state. */
export class ChangeDraft {
  /** The account's present signing key. It signs the Change, even if the Change replaces this key. */
  readonly signing: PrivatePoint;
  readonly puts: PutItem[] = [];
  readonly grants: Pick<GivenGrant, "item" | "grant">[] = [];
  readonly answers = new Map<Hash, string>();
  confirmations: string | undefined;
  forgetsKeyrings = false;
  deletesAccount = false;
  /** The owner has confirmed the paused grants, so the Change makes them readable again. */
  confirmsGrants = false;
  /** The account is already as the caller wants it, so no Change is sent. */
  isNeedless = false;

  readonly #objects: string[] = [];
  readonly #removals: Change["remove"] = [];
  readonly #withdrawals = new Set<Hash>();
  #keysCounter: number | undefined;

  /** @param keyring The keyring after the Change. Signing sets its counter and state. */
  private constructor(
    readonly state: DeviceState,
    public keyring: Keyring,
    readonly account: Account,
    readonly now: number,
  ) {
    this.signing = keyring.signing;
  }

  /** Begins a draft from the device's state. If there is no account yet, it generates the account's keys. */
  static async begin(state: DeviceState, key: Uint8Array, account: Account, now: number): Promise<ChangeDraft> {
    if (state.keyring) {
      return new ChangeDraft(state, await keyrings.open(state.keyring, key), account, now);
    }
    const keyring: Keyring = { v: 1, counter: 1, own: drawOwn(), signing: drawPoint(), reading: [drawPoint()], contacts: [], state: "" };
    const draft = new ChangeDraft(state, keyring, account, now);
    draft.publishKeys(1);
    return draft;
  }

  /** Whether the Change brings another signing key, as it does after a theft. */
  get replacesKeys(): boolean {
    return this.keyring.signing !== this.signing;
  }

  /** Attaches an object to the Change, and returns the hash by which the Change refers to it. */
  add(object: string): Hash {
    this.#objects.push(object);
    return hashOf(object);
  }

  /** Stores a version whose content is uploaded. */
  async put(attribute: string, version: number, key: ItemKey, card: string, content: Hash): Promise<void> {
    const named = { attribute, version, content, card: this.add(card) };
    const manifest = await manifests.sign({ v: 1, ...this.account, ...named, commitment: key.commitment, time: this.now }, this.signing);
    this.puts.push({ ...named, manifest: this.add(manifest), key: this.add(await withOwn(this.keyring, (own) => key.wrap(own))) });
  }

  /** Deletes a version, and ends its grants. */
  remove({ attribute, version }: PutItem): void {
    this.#removals.push({ attribute, version });
    this.withdraw(inForce(this.state).filter(({ grant }) => nameOf(grant) === nameOf({ attribute, version })));
  }

  withdraw(given: readonly GivenGrant[]): void {
    given.forEach(({ item }) => this.#withdrawals.add(item.grant));
  }

  /** Publishes the keys of {@link keyring}. Others encrypt for its newest reading key. */
  publishKeys(counter: number): void {
    this.#keysCounter = counter;
  }

  /**
   * Signs the Change. It also withdraws the grants that a restored backup has revived.
   * @param formerKey The former root's keyring key, if this Change begins a change of the root.
   */
  async sign(key: Uint8Array, formerKey?: Uint8Array): Promise<SignedChange> {
    const { state } = this;
    this.withdraw(this.deletesAccount ? [] : broughtBack(state));
    const items = {
      put: this.puts,
      remove: this.#removals,
      grant: this.grants.map(({ item }) => item),
      withdraw: await Promise.all([...this.#withdrawals].map((grant) => this.#signWithdrawal(grant))),
      delete_account: this.deletesAccount || undefined,
    };
    const remaining = this.deletesAccount ? [] : inForce(state).filter(({ item }) => !this.#withdrawals.has(item.grant));
    const keyring = {
      ...this.keyring,
      counter: state.counter + 1,
      state: await hashOfHoldings(versionsAfter(state.versions, [items]), [...remaining, ...this.grants]),
      former_signing: this.replacesKeys ? publicOf(this.signing) : undefined,
    };
    const change: Change = {
      v: 1,
      ...this.account,
      counter: keyring.counter,
      previous: state.lastChange,
      keyring: this.add(await sealKeyring(keyring, key)),
      former_keyring: formerKey && this.add(await sealKeyring(keyring, formerKey)),
      forget_keyrings: this.forgetsKeyrings || undefined,
      keys: this.#keysCounter === undefined ? undefined : this.add(await this.#signKeys(this.#keysCounter)),
      ...items,
    };
    return {
      jws: await changes.sign(change, this.signing),
      objects: this.#objects,
      confirmations: this.confirmations,
      answers: this.answers,
      // Without a valid grant from before, a pause has nothing left to protect.
      keepsPause: !this.confirmsGrants && remaining.some(({ grant }) => grant.until > this.now),
      waitsForPause: this.grants.length > 0 || (formerKey !== undefined && !state.isRootChanging),
    };
  }

  async #signWithdrawal(grant: Hash): Promise<Change["withdraw"][number]> {
    return {
      grant,
      withdrawal: this.add(await withdrawals.sign({ v: 1, vault: this.account.vault, grant, time: this.now }, this.signing)),
    };
  }

  #signKeys(counter: number): Promise<string> {
    const { signing, reading } = this.keyring;
    return accountKeys.sign(
      { v: 1, ...this.account, counter, signing: publicOf(signing), reading: reading.slice(0, 1).map((key) => publicOf(key)) },
      signing,
    );
  }
}

export function drawOwn(): string {
  return toBase64Url(randomBytes(32));
}

/** Encrypts a keyring, and reads it back. If a stored one could not be read, nobody could ever open the account again. */
export async function sealKeyring(keyring: Keyring, key: Uint8Array): Promise<string> {
  try {
    const sealed = await keyrings.seal(keyring, key);
    await keyrings.open(sealed, key);
    return sealed;
  } catch (thrown) {
    throw thrown instanceof FieldError ? new VaultError("tooLarge", `the account has no room for it: ${thrown.message}`) : thrown;
  }
}
