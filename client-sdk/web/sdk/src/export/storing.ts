/** Stores many versions with few Changes. */
import type { DeviceState } from "../vault/account/device-state.js";
import type { Session } from "../vault/account/session.js";
import { VaultError } from "../vault/errors.js";
import { AT_ONCE, BATCH_VERSIONS, inParallel, putAll, sendContent } from "../vault/flows/batches.js";
import { ItemKey } from "../vault/formats/item.js";
import type { Hash } from "../vault/formats/forms.js";
import type { ListedVersion } from "./contents.js";
import { samenessOf } from "./plan.js";

/** A batch ends with the file that reaches this, or {@link BATCH_VERSIONS}. */
const BATCH_BYTES = 32 * 1024 * 1024;

export interface NewVersion extends ListedVersion {
  readonly attribute: string;
  readonly version: number;
}

export function batchesOf<Version extends ListedVersion>(versions: readonly Version[]): Version[][] {
  const batches: Version[][] = [];
  let bytes = Infinity;
  for (const version of versions) {
    if (bytes >= BATCH_BYTES || batches.at(-1)?.length === BATCH_VERSIONS) {
      batches.push([]);
      bytes = 0;
    }
    batches.at(-1)?.push(version);
    bytes += version.card.size;
  }
  return batches;
}

/**
 * Uploads the contents, and then stores them by one Change.
 * @param known The contents that the plan has seen, and those stored since. This adds those of the batch.
 * @param onBytes Gets the ciphertext's bytes that have arrived since its last call.
 */
export async function storeBatch(
  session: Session,
  batch: readonly NewVersion[],
  known: Set<Hash>,
  onBytes: (bytes: number) => void,
  signal?: AbortSignal,
): Promise<void> {
  const puts = batch.map((version) => ({ ...version, key: new ItemKey(), content: "" }));
  try {
    await inParallel(puts, AT_ONCE, async (put) => {
      put.content = await send(session, put, put.key, onBytes, signal);
      return true;
    });
    signal?.throwIfAborted();
    await session.change(async (draft) => {
      requireUndisturbed(draft.state, batch, known);
      await putAll(draft, puts);
    });
    puts.forEach(({ content }) => known.add(content));
  } finally {
    puts.forEach(({ key }) => key.dispose());
  }
}

/** Another tab may import the same export, or change an item that gets versions here. */
function requireUndisturbed({ versions }: DeviceState, batch: readonly NewVersion[], known: ReadonlySet<Hash>): void {
  const cards = new Set(batch.map(({ card }) => samenessOf(card)));
  const newest = new Map(versions.toSorted((one, other) => one.version - other.version).map((held) => [held.attribute, held.version]));
  const follows = ({ attribute, version }: NewVersion, at: number): boolean =>
    batch[at - 1]?.attribute === attribute || version === (newest.get(attribute) ?? 0) + 1;
  if (!batch.every(follows) || versions.some(({ content, about }) => !known.has(content) && about && cards.has(samenessOf(about)))) {
    throw new VaultError("outdated", "the import has stopped: another device has just changed the same items; import again");
  }
}

async function send(
  session: Session,
  { attribute, file, card }: NewVersion,
  key: ItemKey,
  onBytes: (bytes: number) => void,
  signal?: AbortSignal,
): Promise<Hash> {
  const data = await file.read(signal);
  if (data.size !== card.size) {
    throw new RangeError("a file of the import should have the size that it states");
  }
  let told = 0;
  const progress = ({ bytes }: { bytes: number }): void => {
    onBytes(bytes - told);
    told = bytes;
  };
  return sendContent(session, data, { attribute, key }, { progress, signal });
}
