/** Who keeps a person's key, and how each of them is. Pure. */
import type { AccountDescription, CustodianSet, NodeCondition, RecordSummary } from "@custodian/client/custody";
import { ProblemError } from "../problem.js";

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
export function holdersOf({ nodes }: CustodianSet, found: AccountDescription, known: RecordSummary): Holders {
  if (found.absence && found.absence.name !== "TooFewNodesError") {
    throw found.absence;
  }
  const { threshold, participants } = found.record ?? known;
  return {
    parts: participants.length,
    threshold,
    custodians: nodes
      .filter(({ id, retired }) => !retired || participants.includes(id))
      .map(({ id, operator, region }) => ({ id, operator, region, health: healthOf(found, id) })),
    hasOtherKey: found.record !== undefined && found.leftovers.some(({ record, nodes }) => nodes.length >= record.threshold),
  };
}

/** A change needs every custodian. Call this before a step that is hard to take back. */
export function requireAllUp({ participants }: CustodianSet, found: AccountDescription): void {
  if (!found.record || participants.some(({ id }) => ["silent", "faulty"].includes(healthOf(found, id)))) {
    throw found.absence ?? ProblemError.of("custody.tooFewForChange");
  }
}

function healthOf({ missingAt, nodes }: AccountDescription, id: string): Health {
  return missingAt.includes(id) ? "lacks" : HEALTH[nodes.get(id)?.condition ?? "unanswered"];
}
