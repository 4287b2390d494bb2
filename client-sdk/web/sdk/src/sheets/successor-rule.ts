/**
 * Finds the sheet that replaces a worn one (sheets.md, section 7). Nothing links the two, and the owner deletes the worn sheet on this
 * advice. So in doubt there is no successor. Pure.
 */
import type { OwnSheet } from "./results.js";

/**
 * @param all All live sheets.
 * @param wasAnyDeleted Whether a node shows the tombstone of a sheet that held this key.
 */
export function successorOf(worn: OwnSheet, all: readonly OwnSheet[], wasAnyDeleted: boolean): number | undefined {
  // The newer sheet may have replaced the deleted one, and be for another person.
  if (worn.label === undefined && wasAnyDeleted) {
    return undefined;
  }
  const [only, ...others] = all.filter((newer) => matches(worn, newer));
  return only && others.length === 0 && all.filter((other) => matches(other, only)).length === 1 ? only.number : undefined;
}

function matches(worn: OwnSheet, newer: OwnSheet): boolean {
  const isWorn = worn.holdsKey === true && worn.shouldBeReplaced;
  const isSound = newer.holdsKey === true && newer.state === "idle" && !newer.shouldBeReplaced && newer.unknownNodes.length === 0;
  const isAlike = newer.kind === worn.kind && newer.waitMs === worn.waitMs && newer.label === worn.label;
  return isWorn && isSound && isAlike && Number(newer.created ?? 0) > Number(worn.created ?? 0);
}
