/** The content type by which any device, and `custody stolen`, goes on with a walk after a theft (vault.md, "A device was stolen"). Pure. */
import type { LeftoverRecord, RecordId, RecoverResult } from "@custodian/client/custody";

export interface TheftMark {
  /** The record of the stolen key. */
  readonly former: RecordId;
  /** Whether the stolen key opened a vault. */
  readonly hasVault: boolean;
  /** Whether the program that began the walk had made the stolen key. */
  readonly wasMade: boolean;
}

const MARK = /^application\/octet-stream; replaces=([0-9a-f]{32})(; vault=1)?(; made=1)?$/;

export function contentTypeOf({ former, hasVault, wasMade }: TheftMark): string {
  return `application/octet-stream; replaces=${former}${hasVault ? "; vault=1" : ""}${wasMade ? "; made=1" : ""}`;
}

export function parseMark(contentType: string): TheftMark | undefined {
  const [, former, vault, made] = MARK.exec(contentType) ?? [];
  return former ? { former, hasVault: vault !== undefined, wasMade: made !== undefined } : undefined;
}

/**
 * The mark of a walk that is not finished. A few nodes that still show the former record are not enough: after a second theft, they could
 * make the walk keep the stolen key.
 */
export function unfinishedMark(contentType: string, others: readonly LeftoverRecord[]): TheftMark | undefined {
  const mark = parseMark(contentType);
  return others.some(({ record, nodes }) => record.id === mark?.former && nodes.length >= record.threshold) ? mark : undefined;
}

/** A key with a newer one beside it may be stolen, and is about to be destroyed. Only the walk may settle a vault on it. */
export function isBeingReplaced({ leftovers }: Pick<RecoverResult, "leftovers">): boolean {
  return leftovers.some(({ isNewer }) => isNewer);
}

/** If a walk was changing a vault that is now gone, an empty one would let it destroy the key of that vault's backups. */
export function mayBeginVault({ contentType, leftovers }: Pick<RecoverResult, "contentType" | "leftovers">): boolean {
  return !isBeingReplaced({ leftovers }) && !unfinishedMark(contentType, leftovers)?.hasVault;
}
