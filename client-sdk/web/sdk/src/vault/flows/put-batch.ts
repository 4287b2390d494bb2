/** Stores several new items by one Change. Each of them can fail, or be cancelled, on its own. */
import { read } from "../../base/json.js";
import type { Session } from "../account/session.js";
import { isFailure, VaultError } from "../errors.js";
import { ItemKey } from "../formats/item.js";
import { ciphertextSize } from "../formats/content.js";
import { drawId, Id } from "../formats/forms.js";
import type { TransferOptions } from "../options.js";
import type { AttributeId, PutOutcome, VaultCard } from "../results.js";
import { AT_ONCE, BATCH_VERSIONS, inParallel, putAll, sendContent, type SentVersion } from "./batches.js";
import { describedBy } from "./listing.js";
import { blobOf, cardOf, put, type VaultData } from "./storing.js";

const KIB = 1024;

/** A longer ciphertext goes alone. It can then wait on the device, and no small file waits for it. */
const LONGEST = 1024 * KIB;

/** The vault counts an upload that no Change names yet as at least this. It also covers the manifest, the card and the key. */
const BESIDE_CONTENT = 64 * KIB;

/** Uploads at once share the connection. With more bytes than this, they would all time out on a poor mobile network. */
const MOST_UNDER_WAY = 256 * KIB;

/** After this time a batch takes no further item. So a slow connection stores few items at a time, and a closed tab loses few. */
const OPEN_MS = 3000;

/** The arguments of one `put`. */
export interface NewItem extends TransferOptions {
  readonly data: VaultData;
  readonly card: VaultCard;
  /** From `newId`. Default: a new one. If the vault has an item with this id, the batch fails as `outdated`. */
  readonly id?: AttributeId;
}

interface Task extends NewItem {
  readonly data: Blob;
  readonly attribute: string;
  readonly key: ItemKey;
  sent?: SentVersion;
  /** Undefined until the item is stored or has failed. */
  outcome?: PutOutcome;
}

export async function putBatch(session: Session, items: readonly NewItem[]): Promise<PutOutcome[]> {
  const candidates = items
    .slice(0, BATCH_VERSIONS)
    .map((item) => ({ ...item, data: blobOf(item.data), id: read(Id, item.id ?? drawId(), "id") }));
  const sizes = candidates.map(({ data }) => ciphertextSize(data.size));
  const count = countFitting(sizes, roomOf(session));
  if (count < 2) {
    return Promise.all(candidates.slice(0, 1).map((item) => putAlone(session, item)));
  }
  const tasks = candidates.slice(0, count).map((item): Task => ({ ...item, attribute: item.id, key: new ItemKey() }));
  try {
    const atOnce = Math.min(AT_ONCE, Math.max(1, Math.floor(MOST_UNDER_WAY / Math.max(...sizes.slice(0, count)))));
    const closes = performance.now() + OPEN_MS;
    await inParallel(tasks, atOnce, async (task) => (await send(session, task)) && performance.now() < closes);
    await store(session, tasks);
    return tasks.flatMap(({ outcome }) => outcome ?? []);
  } finally {
    tasks.forEach(({ key }) => key.dispose());
  }
}

/** How many of the first ciphertexts are small, and surely fit into the room together. */
function countFitting(sizes: readonly number[], room: number): number {
  let needed = 0;
  const end = sizes.findIndex((size) => size > LONGEST || (needed += size + BESIDE_CONTENT) > room);
  return end < 0 ? sizes.length : end;
}

function roomOf({ told: { state }, isReadOnly }: Session): number {
  return isReadOnly ? 0 : state.quota ? Number(state.quota.accountBytes - state.quota.usedBytes) : Infinity;
}

async function putAlone(session: Session, { id, data, card, progress, signal }: NewItem & { id: AttributeId }): Promise<PutOutcome> {
  return put(session, id, data, card, { progress, signal, seen: 0 }).then(
    (item) => ({ id, item }),
    (error: unknown) => ({ id, error }),
  );
}

/** False if the vault has failed. The next item would fail too. */
async function send(session: Session, task: Task): Promise<boolean> {
  const { attribute, key, data } = task;
  try {
    const card = { ...cardOf(task.card, data), size: data.size, changed: session.calls.now };
    task.sent = { attribute, version: 1, key, card, content: await sendContent(session, data, task, task) };
    return true;
  } catch (error) {
    task.outcome = { id: attribute, error };
    return !(error instanceof VaultError);
  }
}

async function store(session: Session, tasks: readonly Task[]): Promise<void> {
  for (const task of tasks.filter(({ sent, signal }) => sent && signal?.aborted)) {
    task.outcome = { id: task.attribute, error: task.signal?.reason };
  }
  const ready = tasks.filter(({ sent, outcome }) => sent && !outcome);
  const versions = ready.flatMap(({ sent }) => sent ?? []);
  if (ready.length === 0) {
    return;
  }
  try {
    await session.change(async (draft) => {
      const held = new Set(draft.state.versions.map(({ attribute }) => attribute));
      if (versions.some(({ attribute }) => held.has(attribute))) {
        throw new VaultError("outdated", "nothing was stored: the vault has an item with one of these ids");
      }
      await putAll(draft, versions);
    });
    for (const task of ready) {
      task.outcome = { id: task.attribute, item: { id: task.attribute, version: 1, ...describedBy(task.sent?.card) } };
    }
  } catch (error) {
    if (isFailure(error, "tooLarge") && ready.length > 1) {
      await storeEach(session, ready);
    } else {
      ready.forEach((task) => (task.outcome = { id: task.attribute, error }));
    }
  }
}

/** The vault also limits the number of items, and does not tell that limit. So each item tries alone, until the vault fails for one. */
async function storeEach(session: Session, tasks: readonly Task[]): Promise<void> {
  let error: unknown;
  for (const task of tasks) {
    if (error instanceof VaultError) {
      task.outcome = { id: task.attribute, error };
    } else {
      await store(session, [task]);
      error = task.outcome?.error;
    }
  }
}
