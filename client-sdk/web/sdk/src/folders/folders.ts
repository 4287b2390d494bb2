import { fromBase64Url } from "../base/base64.js";
import { bytesOf, equalBytes } from "../base/bytes.js";
import { type GetIndexResponse, Vault } from "../generated/custodian/vault/v1/vault_pb.js";
import { type DeviceState, type GivenGrant, inForce } from "../vault/account/device-state.js";
import { rootIsChanging, type Session } from "../vault/account/session.js";
import type { VaultClient } from "../vault/client.js";
import { isFailure, VaultError, withDoubt } from "../vault/errors.js";
import { newestItems } from "../vault/flows/listing.js";
import { remove } from "../vault/flows/storing.js";
import { type Hash, hashOf, moment } from "../vault/formats/forms.js";
import { withOwn } from "../vault/formats/keyring.js";
import type { AttributeId, VaultItem } from "../vault/results.js";
import { applyEdits, type FolderEdit } from "./edits.js";
import { type Index, indexes, LONGEST_INDEX, NO_INDEX, openIndex, updates } from "./format.js";
import { indexOf, type FolderLayout, layoutOf } from "./layout.js";
import type { FiledItem, FolderReport, FoldersState, TrashedItem } from "./results.js";

const MOST_ROUNDS = 20;

/** The index that the vault showed last. */
interface Known {
  readonly state: FoldersState;
  readonly index: Index;
  /** Undefined if the vault has none. */
  readonly hash?: Hash;
}

/**
 * The folders, names and trash of a vault (folders.md). No edit uploads a content, and two devices lose none of each other's edits.
 *
 * ```ts
 * const folders = await VaultFolders.open(vault);
 * const scan = await vault.put(file, { name: "Scan 1", file: file.name });
 * await folders.edit([{ kind: "move", items: [scan.id], to: "Taxes/2026" }]);
 * folders.list(); // [{ name: "Scan 1", folder: "Taxes/2026", ... }]
 * ```
 *
 * The lists follow the `VaultClient`: an item that it has just stored lies at the top. The client's own lists know nothing of this
 * class, and include what is in the trash. It holds no key, so it needs no disposal.
 */
export class VaultFolders {
  readonly #vault: VaultClient;
  #known: Known = { state: "ready", index: NO_INDEX };
  #shown: { state: DeviceState; known: Known; items: VaultItem[]; layout: FolderLayout } | undefined;
  #queue: Promise<unknown> = Promise.resolve();

  private constructor(vault: VaultClient) {
    this.#vault = vault;
  }

  /** Reads the index. A client that a recovery sheet has opened can read it too. */
  static async open(vault: VaultClient): Promise<VaultFolders> {
    const folders = new VaultFolders(vault);
    const { indexAhead } = vault;
    vault.indexAhead = undefined;
    const early = await indexAhead;
    await folders.#read(early);
    // An early index may be from just before another device replaced the keys.
    if (early && folders.state === "damaged") {
      await folders.#read();
    }
    return folders;
  }

  get state(): FoldersState {
    return this.#known.state;
  }

  /** Reads the edits of other devices. For the items that they have stored, refresh the `VaultClient`. */
  async refresh(): Promise<void> {
    return this.#inTurn(() => this.#read());
  }

  /** The path of every folder, each after the one above it. */
  listFolders(): string[] {
    return [...this.#view().layout.folders].sort();
  }

  /** The items that are not in the trash. */
  list(): FiledItem[] {
    return this.#filed().flatMap(([item, trashed]) => (trashed === undefined ? [item] : []));
  }

  listTrash(): TrashedItem[] {
    return this.#filed().flatMap(([item, trashed]) => (trashed === undefined ? [] : [{ ...item, trashed: moment(trashed) }]));
  }

  /** The folder into which an item that is not stored yet will arrive, after the edit `expect`. */
  expectedIn(id: AttributeId): string | undefined {
    return this.#view().layout.expected.get(id)?.folder;
  }

  /**
   * Applies edits in their order, and stores all or none. Each call sends the whole index, so pass many edits at once. Grants end before
   * the index is stored, so they may have ended although the call fails.
   * @param check Gets the report before anything is stored, and throws to stop the call. The lists then show the newest state, without the
   * edits. It runs again if another device was faster.
   * @throws {FieldError} A path or a name is not allowed. Nothing was done.
   */
  async edit(edits: readonly FolderEdit[], check?: (report: FolderReport) => void): Promise<FolderReport> {
    return this.#inTurn(() => this.#edit(edits, check));
  }

  /**
   * Deletes items for good, with all their versions. It passes over one that has left the trash, or has got another version.
   * @param seen Those of {@link listTrash} that the user has seen and chosen.
   * @returns How many it has deleted.
   */
  async emptyTrash(seen: readonly Pick<TrashedItem, "id" | "version">[]): Promise<number> {
    return this.#inTurn(async () => {
      const session = await this.#catchUp();
      const versions = new Map(seen.map(({ id, version }) => [id, version]));
      const meant = new Set(this.listTrash().flatMap(({ id, version }) => (versions.get(id) === version ? [id] : [])));
      if (meant.size > 0) {
        await remove(session, ({ attribute }) => meant.has(attribute));
        // This only drops their names from the index. If it fails, the next edit drops them.
        await this.#edit([]).catch(() => undefined);
      }
      return meant.size;
    });
  }

  async #edit(edits: readonly FolderEdit[], check?: (report: FolderReport) => void): Promise<FolderReport> {
    for (let round = 0; round < MOST_ROUNDS; round++) {
      const session = await this.#catchUp();
      const [before, { counter }] = [this.#view().layout, session.state];
      const { layout: after, report } = applyEdits(before, edits, session.calls.now);
      check?.(report);
      const index = indexOf(after, counter);
      if (this.state === "ready" && JSON.stringify(index) === JSON.stringify({ ...this.#known.index, counter })) {
        return report;
      }
      // A crash after this leaves an item without grants in its folder. The other order would leave a readable one in the trash.
      await endGrants(session, new Set(index.trash.map(({ id }) => id).filter((id) => before.places.get(id)?.trashed === undefined)));
      if (await this.#write(session, index)) {
        return report;
      }
    }
    throw new VaultError("contended", `other devices changed the folders ${MOST_ROUNDS} times in a row; try again`);
  }

  /** An entry names the newest card or version, so an edit needs the newest Changes too. */
  async #catchUp(): Promise<Session> {
    const { session } = this.#vault;
    await session.refresh();
    await this.#read();
    if (this.state === "newer") {
      throw new VaultError("refused", "a later release has written the folders");
    }
    if (session.isReadOnly) {
      throw rootIsChanging();
    }
    return session;
  }

  async #read(early?: GetIndexResponse): Promise<void> {
    const { reading } = this.#vault;
    const known = fromBase64Url(this.#known.hash ?? "");
    const answer = early ?? (await reading.calls.unary(Vault.method.getIndex, { known }));
    if (answer.sha256.length === 0) {
      this.#known = { state: "ready", index: NO_INDEX };
    } else if (!equalBytes(answer.sha256, known)) {
      const jwe = new TextDecoder().decode(answer.index);
      let index = await openIndex(jwe, await reading.openKeyring());
      // Another device may have replaced the keys, or stored items that the index names.
      if (index === "damaged" || (index !== "newer" && index.counter > reading.state.counter)) {
        await reading.refresh();
        index = await openIndex(jwe, await reading.openKeyring());
      }
      const hash = hashOf(answer.index);
      this.#known = typeof index === "string" ? { state: index, index: NO_INDEX, hash } : { state: "ready", index, hash };
    }
  }

  /** False if another device was faster, with an index or with new keys. */
  async #write(session: Session, index: Index): Promise<boolean> {
    const [{ lastChange }, keyring] = [session.state, await session.openKeyring()];
    const sealed = bytesOf(await withOwn(keyring, (own) => indexes.seal(index, own)));
    if (sealed.length > LONGEST_INDEX) {
      throw new VaultError("tooLarge", `the folders, names and trash should take at most ${LONGEST_INDEX} bytes`);
    }
    const hash = hashOf(sealed);
    const update = await updates.sign({ v: 1, ...session.account, index: hash, previous: this.#known.hash }, keyring.signing);
    try {
      await session.calls.unary(Vault.method.putIndex, { update, index: sealed });
    } catch (thrown) {
      if (isFailure(thrown, "refused") && thrown.outcome?.refusal?.reason === "BAD_SIGNATURE") {
        await session.refresh();
        if (session.state.lastChange !== lastChange) {
          return false;
        }
      }
      if (isFailure(thrown, "contended")) {
        return false;
      }
      withDoubt(thrown);
    }
    this.#known = { state: "ready", index, hash };
    return true;
  }

  #view(): { items: VaultItem[]; layout: FolderLayout } {
    const [{ state }, known] = [this.#vault.reading, this.#known];
    if (this.#shown?.state !== state || this.#shown.known !== known) {
      const items = newestItems(state);
      const newest = items.map(({ id, version, card }) => ({ id, version, card: card.name }));
      this.#shown = { state, known, items, layout: layoutOf(known.index, newest) };
    }
    return this.#shown;
  }

  #filed(): [FiledItem, trashed: number | undefined][] {
    const { items, layout } = this.#view();
    return items.map((item) => {
      const { name = item.card.name, folder = "", trashed } = layout.places.get(item.id) ?? {};
      return [{ ...item, name, folder }, trashed];
    });
  }

  async #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(work);
    this.#queue = result.catch(() => undefined);
    return result;
  }
}

async function endGrants(session: Session, items: ReadonlySet<string>): Promise<void> {
  const grantsIn = (state: DeviceState): GivenGrant[] => inForce(state).filter(({ grant }) => items.has(grant.attribute));
  if (grantsIn(session.state).length > 0) {
    await session.change((draft) => draft.withdraw(grantsIn(draft.state)));
  }
}
