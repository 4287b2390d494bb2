import { create } from "@bufbuild/protobuf";
import { toBase64Url } from "../../base/base64.js";
import { mapInBatches } from "../../base/batches.js";
import { yieldToPage } from "../../base/yielding.js";
import { FieldError } from "../../base/json.js";
import { AccountStateSchema, type OlderAccount, type OpenResponse, type ReceivedAsk } from "../../generated/custodian/vault/v1/vault_pb.js";
import { type Change, changes } from "../formats/change.js";
import { type Hash, quickHashOf } from "../formats/forms.js";
import { keyrings } from "../formats/keyring.js";

/** Objects are hashed while the answer arrives, whenever so many wait. */
const HASHED_AT_ONCE = 24;

const decoder = new TextDecoder();

/** A vault's answer to Open. Nothing in it is checked yet. */
export class OpenAnswer {
  state = create(AccountStateSchema);
  /** The Changes since the one that the device knows, in order. */
  readonly changes: string[] = [];
  /** The owner's encrypted copies of the answers that came with them, by the hashes of their grants. */
  readonly answers = new Map<Hash, string>();
  readonly asks: ReceivedAsk[] = [];
  /** Accounts of the same user that a reset has set aside. */
  readonly older: OlderAccount[] = [];
  confirmations = "";
  readonly #objects = new Map<Hash, Uint8Array>();
  readonly #unhashed: Uint8Array[] = [];
  #read: Promise<[Change, Hash][]> | undefined;

  /** @param onPart Called as soon as each part has arrived. */
  static async read(
    messages: AsyncIterable<OpenResponse>,
    onPart: (kind: OpenResponse["part"]["case"], soFar: OpenAnswer) => void,
  ): Promise<OpenAnswer> {
    const answer = new OpenAnswer();
    for await (const { part } of messages) {
      answer.#add(part);
      onPart(part.case, answer);
      await (answer.#unhashed.length < HASHED_AT_ONCE ? yieldToPage() : answer.#hash());
    }
    await answer.#hash();
    return answer;
  }

  /**
   * Each Change with its hash. It parses them once, and checks no signature.
   * @throws {FieldError}
   */
  async readChanges(): Promise<[Change, Hash][]> {
    return (this.#read ??= mapInBatches(this.changes, async (jws) => [changes.readUnverified(jws), await quickHashOf(jws)]));
  }

  /**
   * An object that a Change names.
   * @throws {FieldError}
   */
  find(hash: Hash): string {
    const object = this.#objects.get(hash);
    if (object === undefined) {
      throw new FieldError("objects", "everything that the Changes name");
    }
    return decoder.decode(object);
  }

  /** Whether this answer brings a keyring that this key opens, as one of the account's present ones. */
  async hasKeyringUnder(key: Uint8Array): Promise<boolean> {
    const sent = this.state.keyrings.map((hash) => toBase64Url(hash)).filter((hash) => this.#objects.has(hash));
    return (await Promise.all(sent.map((hash) => keyrings.isUnder(this.find(hash), key)))).includes(true);
  }

  async #hash(): Promise<void> {
    await mapInBatches(this.#unhashed.splice(0), async (bytes) => this.#objects.set(await quickHashOf(bytes), bytes));
  }

  #add(part: OpenResponse["part"]): void {
    if (part.case === "state") {
      this.state = part.value;
    } else if (part.case === "change") {
      const { change, objects, answers } = part.value;
      // An empty one carries more objects of the Change before.
      this.changes.push(...(change ? [change] : []));
      objects.forEach((bytes) => this.#unhashed.push(bytes));
      answers.forEach(({ grant, answer }) => this.answers.set(toBase64Url(grant), answer));
    } else if (part.case === "ask") {
      this.asks.push(part.value);
    } else if (part.case === "older") {
      this.older.push(part.value);
    } else if (part.case === "confirmations") {
      this.confirmations = part.value;
    }
  }
}
