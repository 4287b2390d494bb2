import { read } from "../base/json.js";
import { type GetIndexResponse, Vault } from "../generated/custodian/vault/v1/vault_pb.js";
import type { KeyTokens } from "../keys/key-tokens.js";
import type { OpenedSheet } from "../keys/opened-sheet.js";
import type { TransportOptions } from "../transport/server.js";
import { Calls } from "./account/calls.js";
import { heldVersion, inForce, newestVersion } from "./account/device-state.js";
import { askForIndex } from "./account/index-call.js";
import { askIfDeviceIsNew } from "./account/open-call.js";
import { ReadAhead } from "./account/read-ahead.js";
import type { Session } from "./account/session.js";
import { openByPass, refusingAll } from "./flows/open-by-pass.js";
import { dateOf, itemOf, newestItems, oldItems, quotaOf } from "./flows/listing.js";
import { changeRoot, isFormerRoot, markRoot, replaceKeys, settleRoot } from "./flows/new-keys.js";
import { describe, open, undoReset } from "./flows/opening.js";
import { type NewItem, putBatch } from "./flows/put-batch.js";
import { drop, dropAll, listWaiting, resume } from "./flows/resuming.js";
import { get, put, remove, type VaultData } from "./flows/storing.js";
import { drawId, Id } from "./formats/forms.js";
import { readHistory } from "./history/reading.js";
import type { VaultHistory } from "./history/results.js";
import type { DownloadOptions, PutOptions, ReadAheadOptions, TransferOptions, VaultOptions, VersionOptions } from "./options.js";
import { receiptById, receiptOfSigned } from "./receipts/making.js";
import type { VaultReceipt } from "./receipts/receipt.js";
import type { AttributeId, PutOutcome, VaultCard, VaultDescription, VaultItem, VaultLoss, VaultQuota, WaitingUpload } from "./results.js";
import { Asks } from "./sharing/asks.js";
import { Contacts } from "./sharing/contacts.js";
import { Requests } from "./sharing/requests.js";
import type { GrantId } from "./sharing/results.js";
import { Shares } from "./sharing/shares.js";
import { HybridKey } from "./slots/hybrid-key.js";
import { Passes } from "./slots/passes.js";
import { Slots } from "./slots/slots.js";

/**
 * A person's vault: documents and personal data, encrypted on the device. The vault's operator can read nothing.
 *
 * ```ts
 * const vault = await VaultClient.open(recovered.privateKey, { vault: VaultPlace.parse(vaultFile), token });
 * const passport = await vault.put(file, { name: "Passport", file: file.name });
 * const { data } = await vault.get(passport.id);
 * vault.dispose();
 * ```
 *
 * One key opens the account: the root, at least 32 random bytes. The person keeps it with their custodians. Never use a passphrase:
 * whoever has the vault's data could guess it.
 *
 * The client checks everything that the vault shows. Several devices can use one account at once. A client sees the changes of the others
 * after {@link refresh}, and after each change of its own.
 *
 * A failure is a {@link VaultError}. A wrong argument is a `FieldError`, a `TypeError` or a `RangeError`.
 */
export class VaultClient {
  readonly contacts: Contacts;
  readonly shares: Shares;
  readonly asks: Asks;
  readonly requests: Requests;
  readonly slots: Slots;
  readonly hybridKey: HybridKey;
  /** @internal */
  readonly passes: Passes;
  /**
   * The encrypted index of the folders, as of the opening. The first `VaultFolders` takes it.
   * @internal
   */
  indexAhead: Promise<GetIndexResponse | undefined> | undefined;
  /** The session for listing and reading items. It also works if the vault was opened with a recovery sheet. */
  readonly #reading: Session;
  /** The session for calls that need the owner's login. It refuses every call if the vault was opened with a recovery sheet. */
  readonly #session: Session;
  readonly #pass: KeyTokens | undefined;

  private constructor(reading: Session, pass?: KeyTokens) {
    const session = pass ? refusingAll(reading) : reading;
    this.#reading = reading;
    this.#session = session;
    this.#pass = pass;
    this.passes = new Passes(session);
    this.contacts = new Contacts(session);
    this.shares = new Shares(session);
    this.asks = new Asks(session);
    this.requests = new Requests(session);
    this.slots = new Slots(session);
    this.hybridKey = new HybridKey(session);
  }

  /**
   * Opens the account that the token names, and makes it if the vault has none.
   * @param root The client keeps no copy of it.
   */
  static async open(root: Uint8Array, options: VaultOptions): Promise<VaultClient> {
    // The index is checked again beside the Open, because the user may have typed for a long time.
    const index = options.readAhead?.takeIndex()?.then((earlier) => askForIndex(options, earlier));
    const outcome = { isNew: false };
    const client = new VaultClient(await open(root, options, () => (outcome.isNew = true)));
    client.indexAhead = index;
    const { publishHybridKey = "ifNew" } = options;
    if (publishHybridKey === "ifNew" ? outcome.isNew : publishHybridKey) {
      await client.hybridKey.publishIfMissing(outcome.isNew);
    }
    return client;
  }

  /**
   * Opens the vault of a recovery sheet's owner. It needs no login, and keeps no state. The client lists and reads the owner's items.
   * Everything else fails with the cause `openedWithSheet`. The owner's history shows each use.
   * @param sheet The client keeps its own copies, so the caller may dispose it.
   */
  static async openWithSheet(sheet: OpenedSheet, options: Pick<VaultOptions, "vault"> & TransportOptions): Promise<VaultClient> {
    const pass = sheet.passTokens();
    try {
      return new VaultClient(await openByPass(sheet.key, pass, options), pass);
    } catch (thrown) {
      pass.dispose();
      throw thrown;
    }
  }

  /**
   * Begins to fetch the account's encrypted list, if the store is empty. It needs no root, so call it while the user types the secret. Pass
   * the result to {@link open}, which checks the list as usual.
   */
  static readAhead(options: VaultOptions, { withFolders = false }: ReadAheadOptions = {}): ReadAhead {
    return new ReadAhead(askIfDeviceIsNew(options), withFolders ? askForIndex(options) : undefined);
  }

  /** Asks whether the user has an account. It needs no root, and so cannot verify the vault's answer. */
  static async describe(options: VaultOptions): Promise<VaultDescription> {
    return describe(options);
  }

  /**
   * For a user who has lost the root: asks the vault to set the account aside, so that a new one can begin. Until then, any change cancels it.
   * @returns When the account is set aside.
   */
  static async reset(options: VaultOptions): Promise<Date> {
    return new Date(Number((await new Calls(options).unary(Vault.method.reset, {})).resetMs));
  }

  /**
   * Cancels a reset, and opens the account. If another account has taken its place, that other account is set aside.
   * @param isRecovered Whether a recovery has just returned this root. It must be true if the root was being changed.
   */
  static async undoReset(root: Uint8Array, options: VaultOptions, isRecovered = false): Promise<VaultClient> {
    return new VaultClient(await undoReset(root, options, isRecovered));
  }

  /** @internal */
  get session(): Session {
    return this.#session;
  }

  /** @internal */
  get reading(): Session {
    return this.#reading;
  }

  get isOpenedWithSheet(): boolean {
    return this.#pass !== undefined;
  }

  /** When a reset sets the account aside. Show it to the user: somebody else may have their login. */
  get resetTime(): Date | undefined {
    return dateOf(this.#reading.told.state.resetMs);
  }

  /**
   * Whether nobody can read what the user shares. The vault pauses sharing after a restore from a backup, which may have grants that the
   * user has since withdrawn. So the pause lasts, and nothing new can be shared, until `shares.confirm`. A change that leaves no paused
   * share ends it too. A `lockOut` also pauses sharing while two roots open the account.
   */
  get isPaused(): boolean {
    return this.#reading.told.state.paused;
  }

  /**
   * After opening with `discardStore`: the items and contacts that this device knew, and that the vault has lost. Show them to the user
   * now, because the list is not saved.
   */
  get lost(): VaultLoss | undefined {
    return this.#reading.lost;
  }

  /** Whether two roots open the account. Until {@link settleRoot}, clients can only read. */
  get isRootChanging(): boolean {
    return this.#reading.state.isRootChanging;
  }

  /** Whether the account still has the keys that its root is meant to replace. Until {@link replaceKeys}, clients can only read. */
  get hasFormerKeys(): boolean {
    return this.#reading.hasFormerKeys;
  }

  /**
   * Whether only a former key that is embedded in the root opens the account. The operator has restored a backup from before the new key,
   * or somebody with the former key has forged the account. Tell the user so, and let them check the items. The account
   * {@link hasFormerKeys} until `replaceKey` has run, with the goal `finish` or for another new key.
   */
  get isFromBeforeNewKey(): boolean {
    return this.#reading.isFromBeforeNewKey;
  }

  /** Whether the root has a replacement tag, and its change is complete. The former root then opens nothing that is stored from now on. */
  get hasReplacedKeys(): boolean {
    return this.#reading.hasReplacedKeys;
  }

  get quota(): VaultQuota | undefined {
    return quotaOf(this.#reading.told.state.quota, this.#reading.state);
  }

  /** The vault's time, by which grants end. */
  get now(): Date {
    return new Date(this.#reading.calls.now);
  }

  /** Why the store could not save the last state. The client still works, but may not notice a rollback of the vault when it next opens. */
  get storeError(): unknown {
    return this.#reading.storeError;
  }

  /** Reads the changes of other devices. */
  async refresh(): Promise<void> {
    return this.#reading.refresh();
  }

  /** The newest version of each item, in the order of their names. */
  list(): VaultItem[] {
    return newestItems(this.#reading.state);
  }

  listOldVersions(): VaultItem[] {
    return oldItems(this.#reading.state);
  }

  /** A random id for {@link put}. */
  newId(): AttributeId {
    return drawId();
  }

  /** Stores a new item. */
  async put(data: VaultData, card: VaultCard, options: PutOptions = {}): Promise<VaultItem> {
    const { id } = options;
    return put(this.#session, read(Id, id ?? drawId(), "id"), data, card, id ? { ...options, seen: 0 } : options);
  }

  /**
   * Stores the first of these new items by one Change: at least one, and up to 100 small ones. Pass the others again.
   * It takes no further item after 3 seconds, or after an error of the vault. A file of about 1 MiB or more goes alone. Each item fails on
   * its own. If the account has used up its rate of calls, an upload waits, and fails with `unavailable` after about 20 seconds.
   * @returns An outcome for each one that it has taken, in their order.
   */
  async putBatch(items: readonly NewItem[]): Promise<PutOutcome[]> {
    return putBatch(this.#session, items);
  }

  /** Stores the next version of an item. The former ones stay, and so do their grants. For a user's edit, pass `seen`. */
  async putVersion(id: AttributeId, data: VaultData, card: VaultCard, options: VersionOptions = {}): Promise<VaultItem> {
    heldVersion(this.#session.state, id);
    return put(this.#session, id, data, card, options);
  }

  /** The uploads of more than 1 MiB that broke off in this browser, the oldest first. It leaves out those that a tab is sending. */
  async listWaitingUploads(): Promise<WaitingUpload[]> {
    return listWaiting(this.#session);
  }

  /**
   * Sends the rest of an upload, and stores it. If another tab does that too, both return the one version.
   * @param upload To store it under another name, pass a copy with another card.
   */
  async resume(upload: WaitingUpload, options: TransferOptions = {}): Promise<VaultItem> {
    return resume(this.#session, upload, options);
  }

  /** Deletes an upload from this device. False if it is gone, or a tab is sending it. */
  async dropUpload(upload: WaitingUpload): Promise<boolean> {
    return drop(this.#session, upload.id);
  }

  /** Reads the newest version. The data has no media type, so that no browser runs it. Display only pictures and plain text. */
  async get(id: AttributeId, options: DownloadOptions = {}): Promise<{ item: VaultItem; data: Blob }> {
    return this.getVersion(id, newestVersion(this.#reading.state, id), options);
  }

  async getVersion(id: AttributeId, version: number, options: DownloadOptions = {}): Promise<{ item: VaultItem; data: Blob }> {
    return { item: itemOf(heldVersion(this.#reading.state, id, version)), data: await get(this.#reading, id, version, options) };
  }

  /** Deletes all versions of an item, and ends their grants. */
  async remove(id: AttributeId): Promise<void> {
    heldVersion(this.#session.state, id);
    return remove(this.#session, ({ attribute }) => attribute === id);
  }

  /** Deletes old versions, and ends their grants. The newest one stays, so that no number ever names two contents. */
  async removeOldVersions(id: AttributeId, versions: readonly number[]): Promise<void> {
    const newest = heldVersion(this.#session.state, id);
    if (versions.map((version) => heldVersion(this.#session.state, id, version)).includes(newest)) {
      throw new RangeError("versions should be old ones; the newest goes only with the whole item");
    }
    return remove(this.#session, ({ attribute, version }) => attribute === id && versions.includes(version));
  }

  /**
   * Lists what happened to the account, and who read what, from the vault's log. Events of the last seconds may be missing. Items and
   * grants of other devices are named only after {@link refresh}.
   */
  async history({ signal }: Pick<TransferOptions, "signal"> = {}): Promise<VaultHistory> {
    return readHistory(this.#session, signal);
  }

  /** Makes the proof of a grant that the user gave, or else of the oldest with this id that the user got. Make a new one after a withdrawal. */
  async getReceipt(grant: GrantId): Promise<VaultReceipt> {
    return receiptById(this.#session, grant);
  }

  /** The same for exactly one grant, by its `signedGrant`. Owners choose the ids, so a reader can have one id twice. */
  async getReceiptOfSigned(signedGrant: string): Promise<VaultReceipt> {
    return receiptOfSigned(this.#session, signedGrant);
  }

  /** Deletes the account's data at once. The vault's backups keep it until the operator deletes them. */
  async deleteAccount(): Promise<void> {
    await remove(this.#session, () => true, true);
    return dropAll(this.#session);
  }

  /** Ends every grant. */
  async withdrawAll(): Promise<void> {
    return this.#session.change((draft) => draft.withdraw(inForce(draft.state)));
  }

  /**
   * Returns a copy of a new root with a replacement tag, which names the account's present keys. Clients with that root only read until
   * those keys are replaced. Use it whenever the vault's operator may know the keys: the operator could show a new device the account as it
   * was before {@link replaceKeys}.
   */
  async markRoot(root: Uint8Array): Promise<Uint8Array> {
    return markRoot(this.#session, root);
  }

  /**
   * Begins to change the root: from now on both roots open the account. Then store the new root with the custodians, recover it once, and
   * call {@link settleRoot}. If this call was interrupted, repeat it with the same root.
   * @param keptRoot A root that a recovery has just returned. If an earlier change has left a second root, the new root takes its place.
   */
  async changeRoot(root: Uint8Array, keptRoot?: Uint8Array): Promise<void> {
    return changeRoot(this.#session, root, keptRoot);
  }

  /** Whether a root is the one that is being replaced. After a theft, the thief may have it. */
  async isFormerRoot(root: Uint8Array): Promise<boolean> {
    return isFormerRoot(this.#session, root);
  }

  /**
   * Makes a root that a recovery has just returned the only root that opens the account. Passing the former root undoes {@link changeRoot}.
   */
  async settleRoot(recovered: Uint8Array): Promise<void> {
    return settleRoot(this.#session, recovered);
  }

  /**
   * Replaces every key of the account, and ends all grants. After a theft, call `replaceKey` of `@custodian/client/new-key`, which takes
   * this step and all others.
   */
  async replaceKeys(): Promise<void> {
    return replaceKeys(this.#session);
  }

  /** Forgets the key, once the changes that are running have ended. */
  dispose(): void {
    this.#reading.dispose();
    this.#pass?.dispose();
  }
}
