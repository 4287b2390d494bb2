/**
 * A replacement tag is the content type of a new key's record. It names the record of the stolen key, so that any device can resume an
 * interrupted key replacement at the custodians (new-key.md, section 5). These functions do no I/O.
 */
import type { RecoverResult } from "../custody/recover-result.js";
import type { LeftoverRecord, RecordId } from "../custody/results.js";

/**
 * What a new key's record says about the stolen key that it replaces.
 * @internal
 */
export interface ReplacementTag {
  /** The record of the stolen key. */
  readonly former: RecordId;
  /** Whether the stolen key opened a vault. */
  readonly hasVault: boolean;
  /** Whether an SDK or `custody` had generated the stolen key. Any other key may have uses outside the vault. */
  readonly wasMade: boolean;
}

/** A recovered record's content type, and the user's other records. `leftovers` may also come from a later call of `describe`. */
export type RecoveredRecord = Pick<RecoverResult, "contentType" | "leftovers">;

const TAG = /^application\/octet-stream; replaces=([0-9a-f]{32})(; vault=1)?(; made=1)?$/;

/**
 * Encodes the facts about a replaced key as the content type of the new key's record.
 * @internal
 */
export function contentTypeOf({ former, hasVault, wasMade }: ReplacementTag): string {
  return `application/octet-stream; replaces=${former}${hasVault ? "; vault=1" : ""}${wasMade ? "; made=1" : ""}`;
}

/**
 * Reads from a record's content type which key it replaces. Undefined if it names none.
 * @internal
 */
export function parseTag(contentType: string): ReplacementTag | undefined {
  const [, former, vault, made] = TAG.exec(contentType) ?? [];
  return former ? { former, hasVault: vault !== undefined, wasMade: made !== undefined } : undefined;
}

/**
 * Returns what a record says about the key that it replaces, if the replacement is unfinished: a threshold of nodes still show the replaced
 * record. Fewer nodes are not believed, because after a second theft they could make the device keep the newly stolen key.
 * @internal
 */
export function unfinishedTag({ contentType, leftovers }: RecoveredRecord): ReplacementTag | undefined {
  const tag = parseTag(contentType);
  const isFormer = ({ record, nodes }: LeftoverRecord): boolean => record.id === tag?.former && nodes.length >= record.threshold;
  return leftovers.some(isFormer) ? tag : undefined;
}

/** Whether this key replaces a stolen one that the custodians still keep. Then call `replaceKey` again. */
export function isWalkUnfinished(recovered: RecoveredRecord): boolean {
  return unfinishedTag(recovered) !== undefined;
}

/**
 * Whether the custodians keep a newer record than the recovered one. The recovered key may then be stolen, so only `replaceKey` may make it
 * a vault's only root key.
 */
export function isBeingReplaced({ leftovers }: Pick<RecoveredRecord, "leftovers">): boolean {
  return leftovers.some(({ isNewer }) => isNewer);
}

/**
 * Whether a new vault may be created under the recovered key; pass the result as `createAccount`. False if the key is being replaced. Also
 * false if an unfinished replacement was changing a vault: with an empty vault in its place, the replacement would finish, and destroy the
 * former key, which the lost vault's backups need.
 */
export function mayBeginVault(recovered: RecoveredRecord): boolean {
  return !isBeingReplaced(recovered) && !unfinishedTag(recovered)?.hasVault;
}
