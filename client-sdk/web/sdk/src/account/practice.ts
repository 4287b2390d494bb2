/** When to ask a user for a secret that they otherwise never type (protocol.md, section 14, "Practise"). */
import { hasAttemptsToSpare } from "../custody/account/choice.js";
import type { AccountHistory, HistoryEvent } from "../custody/history/results.js";
import type { AccountDescription } from "../custody/results.js";
import type { NodeId } from "../custody/set.js";
import type { HeldKey } from "./held-key.js";
import type { PracticeOptions } from "./options.js";
import { doubtIn } from "./state.js";

const DAY_MS = 86_400_000;
const WEEK_MS = 7 * DAY_MS;
const QUARTER_MS = 91 * DAY_MS;

/** Whether the user should type their secret now, so that they remember it. */
export interface Practice {
  /** `unknown`: too few custodians have answered, so ask again later. */
  readonly status: "due" | "notDue" | "unknown";
  /** From when practice is due. Undefined if that is unknown, or if the user has no secret. */
  readonly dueFrom?: Date;
  /** Whether the user can afford a wrong secret. If practice is due and this is false, offer a new secret instead. */
  readonly hasAttemptsToSpare: boolean;
}

/** All times are in Unix ms. */
interface Facts {
  readonly threshold: number;
  readonly description: AccountDescription;
  readonly history: Pick<AccountHistory, "events" | "nodes">;
  /** When the right secret was last typed on this device. The nodes' logs show that only after their next checkpoint. */
  readonly typedHere?: number;
  readonly putOff?: number;
  readonly now: number;
}

/** @internal */
export async function askPractice(held: HeldKey, { putOff, now = new Date() }: PracticeOptions): Promise<Practice> {
  if (!held.hasSecret) {
    return { status: "notDue", hasAttemptsToSpare: false };
  }
  const { context, custodians } = held;
  const quietly = { signal: context.reporting.signal };
  const [description, history, notes] = await Promise.all([
    custodians.describe(quietly),
    custodians.history(quietly),
    context.notes.read(),
  ]);
  const { threshold } = custodians.custodians;
  return practiceOf({ threshold, description, history, typedHere: notes.secretTyped, putOff: putOff?.getTime(), now: now.getTime() });
}

/** @internal */
export function practiceOf(facts: Facts): Practice {
  const { record, attemptsLeft, attemptsLater = 0 } = facts.description;
  const canSpare = record !== undefined && hasAttemptsToSpare({ attemptsLeft: attemptsLeft + attemptsLater }, record.maxAttempts);
  const answered = [...facts.history.nodes].filter(([, { condition }]) => condition === "answered").map(([node]) => node);
  if (answered.length < facts.threshold || doubtIn(facts.description)) {
    return { status: "unknown", hasAttemptsToSpare: canSpare };
  }
  const due = dueTime(facts, answered);
  return { status: facts.now >= due ? "due" : "notDue", dueFrom: new Date(due), hasAttemptsToSpare: canSpare };
}

/** A week after the first enrolment, and then three months after the last right secret. Putting it off gives a week. */
function dueTime({ threshold, description, history, typedHere, putOff, now }: Facts, nodes: readonly NodeId[]): number {
  // A clock that was far ahead must not silence the question for years.
  const ifPast = (time?: number): number | undefined => (time !== undefined && time <= now + DAY_MS ? time : undefined);
  // Takes each node's first time in this order, and then the t-th of those. So fewer than t liars cannot postpone the question.
  function agreed(kind: HistoryEvent["kind"], order: (one: number, other: number) => number): number | undefined {
    const events = history.events.filter((event) => event.kind === kind);
    const timesAt = (node: NodeId): number[] => events.flatMap(({ times }) => ifPast(times.get(node)?.getTime()) ?? []);
    return nodes.flatMap((node) => timesAt(node).sort(order)[0] ?? []).sort(order)[threshold - 1];
  }

  const firstLogged = agreed("enrolled", (one, other) => one - other);
  const created = ifPast(description.record?.created?.getTime());
  // The first enrolment cannot be later than the present record, whatever a node claims.
  const enrolled = Math.min(firstLogged ?? created ?? 0, created ?? Infinity);
  const typed = Math.max(agreed("recovered", (one, other) => other - one) ?? 0, ifPast(typedHere) ?? 0);
  const scheduled = typed < enrolled + WEEK_MS ? enrolled + WEEK_MS : typed + QUARTER_MS;
  return Math.max(scheduled, (ifPast(putOff) ?? 0) + WEEK_MS);
}
