/** A record's replacement tag: a content type by which any device goes on with a walk at the custodians (new-key.md, section 5). Pure. */
import type { RecoverResult } from "../custody/recover-result.js";
import type { LeftoverRecord, RecordId } from "../custody/results.js";

/** @internal */
export interface ReplacementTag {
  /** The record of the stolen key. */
  readonly former: RecordId;
  /** Whether the stolen key opened a vault. */
  readonly hasVault: boolean;
  /** Whether a client had made the stolen key. */
  readonly wasMade: boolean;
}

/** What a recovery has shown. `leftovers` may come from a later description. */
export type RecoveredRecord = Pick<RecoverResult, "contentType" | "leftovers">;

const TAG = /^application\/octet-stream; replaces=([0-9a-f]{32})(; vault=1)?(; made=1)?$/;

/** @internal */
export function contentTypeOf({ former, hasVault, wasMade }: ReplacementTag): string {
  return `application/octet-stream; replaces=${former}${hasVault ? "; vault=1" : ""}${wasMade ? "; made=1" : ""}`;
}

/** @internal */
export function parseTag(contentType: string): ReplacementTag | undefined {
  const [, former, vault, made] = TAG.exec(contentType) ?? [];
  return former ? { former, hasVault: vault !== undefined, wasMade: made !== undefined } : undefined;
}

/**
 * The replacement tag of a walk that is not finished. A few nodes that still show the former record are not enough: after a second theft,
 * they could make the walk keep the stolen key.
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

/** Whether the custodians keep a newer key beside this one. It may then be stolen, so only `replaceKey` may settle a vault on it. */
export function isBeingReplaced({ leftovers }: Pick<RecoveredRecord, "leftovers">): boolean {
  return leftovers.some(({ isNewer }) => isNewer);
}

/**
 * Whether a vault may begin under this key; pass it as `createAccount`. If a walk was changing a vault that is now gone, an empty one would
 * let it destroy the key of that vault's backups.
 */
export function mayBeginVault(recovered: RecoveredRecord): boolean {
  return !isBeingReplaced(recovered) && !unfinishedTag(recovered)?.hasVault;
}
