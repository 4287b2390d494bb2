/** Who keeps a person's key, and how each of them is. Pure. */
import type { AccountDescription, CustodianSet, NodeCondition, RecordSummary } from "@custodian/client/custody";

/** `leaving` and `leavingSilent`: a retired custodian. `unknown`: the app's list lacks it. */
export type CustodianHealth =
  "keeps" | "lacks" | "exhausted" | "silent" | "outOfOrder" | "faulty" | "leaving" | "leavingSilent" | "gone" | "unknown";

export interface CustodianStatus {
  readonly id: string;
  readonly operator: string;
  readonly region: string;
  readonly health: CustodianHealth;
}

/** Only the first thing to do. `enough`: some custodians are down, and unlocking works. */
export type CustodyAdvice = "tooFew" | "otherKey" | "renew" | "enough";

export interface CustodyStatus {
  /** How many custodians got a part. */
  readonly parts: number;
  /** How many of them give the key back. */
  readonly threshold: number;
  readonly custodians: readonly CustodianStatus[];
  /** Whether they also keep a key from a change that did not finish. */
  readonly hasOtherKey: boolean;
  readonly advice: CustodyAdvice | undefined;
}

const HEALTH: Record<NodeCondition, CustodianHealth> = {
  answered: "keeps",
  outdatedSet: "keeps",
  unanswered: "silent",
  refused: "silent",
  unreachable: "silent",
  timedOut: "silent",
  noToken: "silent",
  faulty: "faulty",
};

/** @param known The record that this tab recovered. It stands in if too few custodians answer. */
export function custodyStatusOf(set: CustodianSet, found: AccountDescription, known: RecordSummary | undefined): CustodyStatus {
  if (found.absence && found.absence.name !== "TooFewNodesError") {
    throw found.absence;
  }
  const present = set.participants.map(({ id }) => id);
  const { threshold, participants } = found.record ?? known ?? { threshold: set.threshold, participants: present };
  const unknown = participants.filter((id) => set.standingOf(id) === "unknown").map((id) => ({ id, operator: id, region: "" }));
  const custodians = [...set.nodes, ...set.gone, ...unknown]
    .filter(({ id }) => present.includes(id) || participants.includes(id))
    .map(({ id, operator, region }) => ({ id, operator, region, health: healthOf(set, found, id) }));
  return { parts: participants.length, threshold, custodians, hasOtherKey: hasOtherKey(found), advice: adviceOf(set, found, custodians) };
}

/** A change needs (n + t) / 2 of the n present custodians. */
export function areEnoughForChange(set: CustodianSet, custodians: readonly CustodianStatus[]): boolean {
  return countDown(custodians) <= (set.participants.length - set.threshold) / 2;
}

function countDown(custodians: readonly CustodianStatus[]): number {
  return custodians.filter(({ health }) => ["silent", "outOfOrder", "faulty"].includes(health)).length;
}

function healthOf(set: CustodianSet, { missingAt, exhaustedAt, nodes }: AccountDescription, id: string): CustodianHealth {
  const standing = set.standingOf(id);
  if (standing === "gone" || standing === "unknown") {
    return standing;
  }
  if (missingAt.includes(id)) {
    return "lacks";
  }
  if (exhaustedAt.includes(id)) {
    return "exhausted";
  }
  const { condition = "unanswered", refusal } = nodes.get(id) ?? {};
  const health = refusal?.reason === "HSM_UNAVAILABLE" ? "outOfOrder" : HEALTH[condition];
  if (standing === "present" || health === "faulty") {
    return health;
  }
  return health === "keeps" ? "leaving" : "leavingSilent";
}

function hasOtherKey(found: AccountDescription): boolean {
  return found.record !== undefined && found.leftovers.some(({ record, nodes }) => nodes.length >= record.threshold);
}

function adviceOf(set: CustodianSet, found: AccountDescription, custodians: readonly CustodianStatus[]): CustodyAdvice | undefined {
  const { record, isExhausted, unknownNodes } = found;
  const count = (...wanted: CustodianHealth[]): number => custodians.filter(({ health }) => wanted.includes(health)).length;
  // A banner gives the next step.
  if (isExhausted || unknownNodes.length > 0) {
    return undefined;
  }
  if (!record || count("keeps", "leaving") < record.threshold) {
    return "tooFew";
  }
  const down = countDown(custodians);
  if (hasOtherKey(found)) {
    // Unlocking finishes a change only when all answer.
    return down === 0 ? "otherKey" : "enough";
  }
  const needsRenewal = count("lacks", "exhausted", "leaving", "leavingSilent", "gone") > 0;
  if (needsRenewal && areEnoughForChange(set, custodians)) {
    return "renew";
  }
  return down > 0 ? "enough" : undefined;
}
