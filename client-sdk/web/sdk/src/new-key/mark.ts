/** The content type by which any device goes on with a walk at the custodians (new-key.md, section 5). Pure. */
import type { RecoverResult } from "../custody/recover-result.js";
import type { LeftoverRecord, RecordId } from "../custody/results.js";

/** @internal */
export interface Mark {
  /** The record of the stolen key. */
  readonly former: RecordId;
  /** Whether the stolen key opened a vault. */
  readonly hasVault: boolean;
  /** Whether a client had made the stolen key. */
  readonly wasMade: boolean;
}

/** What a recovery has shown. `leftovers` may come from a later description. */
export type RecoveredRecord = Pick<RecoverResult, "contentType" | "leftovers">;

const MARK = /^application\/octet-stream; replaces=([0-9a-f]{32})(; vault=1)?(; made=1)?$/;

/** @internal */
export function contentTypeOf({ former, hasVault, wasMade }: Mark): string {
  return `application/octet-stream; replaces=${former}${hasVault ? "; vault=1" : ""}${wasMade ? "; made=1" : ""}`;
}

/** @internal */
export function parseMark(contentType: string): Mark | undefined {
  const [, former, vault, made] = MARK.exec(contentType) ?? [];
  return former ? { former, hasVault: vault !== undefined, wasMade: made !== undefined } : undefined;
}

/**
 * The mark of a walk that is not finished. A few nodes that still show the former record are not enough: after a second theft, they could
 * make the walk keep the stolen key.
 * @internal
 */
export function unfinishedMark({ contentType, leftovers }: RecoveredRecord): Mark | undefined {
  const mark = parseMark(contentType);
  const isFormer = ({ record, nodes }: LeftoverRecord): boolean => record.id === mark?.former && nodes.length >= record.threshold;
  return leftovers.some(isFormer) ? mark : undefined;
}

/** Whether this key replaces a stolen one that the custodians still keep. Then call `replaceKey` again. */
export function isWalkUnfinished(recovered: RecoveredRecord): boolean {
  return unfinishedMark(recovered) !== undefined;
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
  return !isBeingReplaced(recovered) && !unfinishedMark(recovered)?.hasVault;
}
