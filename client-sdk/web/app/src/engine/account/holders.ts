/** Who keeps a person's key, and how each of them is. */
import type { AccountDescription, CustodianSet, NodeCondition, RecordSummary } from "@custodian/client/custody";

export type Health = "keeps" | "lacks" | "silent" | "faulty";

export interface Holder {
  readonly id: string;
  readonly operator: string;
  readonly region: string;
  readonly health: Health;
}

export interface Holders {
  /** How many custodians got a part. */
  readonly parts: number;
  /** How many of them give the key back. */
  readonly threshold: number;
  readonly custodians: readonly Holder[];
  /** Whether they also keep a key from a change that did not finish. */
  readonly hasOtherKey: boolean;
}

const HEALTH: Record<NodeCondition, Health> = {
  answered: "keeps",
  unanswered: "silent",
  refused: "silent",
  unreachable: "silent",
  timedOut: "silent",
  noToken: "silent",
  faulty: "faulty",
  outdatedSet: "faulty",
};

/** @param known The record that this tab recovered. It stands in if too few custodians answer. */
export function holdersOf(set: CustodianSet, found: AccountDescription, known: RecordSummary | undefined): Holders {
  if (found.absence && found.absence.name !== "TooFewNodesError") {
    throw found.absence;
  }
  const { threshold, participants } = found.record ??
    known ?? { threshold: set.threshold, participants: set.participants.map(({ id }) => id) };
  return {
    parts: participants.length,
    threshold,
    custodians: set.nodes
      .filter(({ id, retired }) => !retired || participants.includes(id))
      .map(({ id, operator, region }) => ({ id, operator, region, health: healthOf(found, id) })),
    hasOtherKey: found.record !== undefined && found.leftovers.some(({ record, nodes }) => nodes.length >= record.threshold),
  };
}

function healthOf({ missingAt, nodes }: AccountDescription, id: string): Health {
  return missingAt.includes(id) ? "lacks" : HEALTH[nodes.get(id)?.condition ?? "unanswered"];
}
