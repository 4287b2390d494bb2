/** What happens on which day. It is a pure function of TESTS_SEED. */
import { Draws } from "../../../sdk/test/harness/draws.js";

export const FIRST_NODES = ["node-1", "node-2", "node-3", "node-4", "node-5"];
export const THRESHOLD = 3;

const SPARE = FIRST_NODES.length - THRESHOLD;
/** Nodes repeat their reminders after 180 days. */
const HALF_YEAR = 183;

/** These people come each autumn, and sometimes close the app in the middle. */
const YEARLY = ["browser", "dotnet"] as const;
export type Yearly = (typeof YEARLY)[number];

/** Where an app may close: the calls of a visit, and how many of each there are. */
const CALLS_OF_UNLOCK = { Evaluate: 5, Confirm: 5 };
const CALLS_OF_RENEWAL = { Prepare: 5, Deposit: 5, Activate: 5, Retire: 3, Evaluate: 10, Confirm: 10, PutSlot: 1 };
const CHANGING_CALLS = ["Deposit", "Activate", "Retire"];

export interface Size {
  readonly years: number;
  /** How the custodians leave. The first five are those of the first set, and the next five are their successors. */
  readonly leavings: readonly ("retire" | "close" | "loseHsm")[];
}

export type Event =
  /** `close` and `loseHsm` tell nobody: the node stays in the set until `callGone`. */
  | { readonly kind: "close" | "loseHsm" | "handOver" | "rotate" | "restore"; readonly node: string }
  /** `next` joins the set. */
  | { readonly kind: "retire" | "callGone"; readonly node: string; readonly next?: string };

/** The app closes when it is about to make this call for the `count`th time. */
export interface Break {
  readonly method: string;
  readonly count: number;
}

export interface Day {
  /** In days since the people signed up. */
  readonly date: number;
  /** The yearly people come in autumn. */
  readonly season: "spring" | "autumn" | "between";
  readonly events: readonly Event[];
  /** The set, after the events. */
  readonly present: readonly string[];
  readonly retired: readonly string[];
  readonly gone: readonly string[];
  /** Nodes that do not run today, and come back. */
  readonly down: readonly string[];
  /** Those, and the nodes that will never give a share again. */
  readonly silent: readonly string[];
  readonly breaks: Partial<Record<Yearly, Break>>;
  /** A node that holds only what is in use, so that its `status` must give exact numbers. */
  readonly countAt?: string;
  readonly heir?: "ownerDies" | "claims" | "opens";
}

export function planOf(size: Size): Day[] {
  const draws = new Draws("years");
  for (;;) {
    const days = drawDays(draws, drawEvents(draws, size));
    const plan = days && withHeir(draws, days);
    if (plan && showsEverything(plan)) {
      return plan;
    }
  }
}

export const allAnswer = ({ present, silent }: Pick<Day, "present" | "silent">): boolean => among(present, silent).length === 0;

export const among = (nodes: readonly string[], others: readonly string[]): string[] => nodes.filter((node) => others.includes(node));

export const without = (nodes: readonly string[], others: readonly string[]): string[] => nodes.filter((node) => !others.includes(node));

/** One line for the report of a failure. */
export function summaryOf({ date, events, down, breaks, heir }: Day): string {
  const parts = [
    ...events.map((event) => Object.values(event).join(" ")),
    ...down.map((node) => `${node} is down`),
    ...Object.entries(breaks).map(([who, { method, count }]) => `${who} closes at ${method} ${count}`),
    ...(heir ? [`heir: ${heir}`] : []),
  ];
  return `year ${(date / HALF_YEAR / 2).toFixed(2)}: ${parts.join("; ")}`;
}

/** The events of each half year. Autumns have the even numbers. */
function drawEvents(draws: Draws, { years, leavings }: Size): Event[][] {
  const last = 2 * years;
  const halves = Array.from({ length: last + 1 }, (): Event[] => []);
  const times = leavings.map(() => 1 + draws.below(last - 1)).sort((one, other) => one - other);
  const joining = leavings.map((_, at) => `node-${FIRST_NODES.length + at + 1}`);
  const leaving = [...shuffled(draws, FIRST_NODES), ...shuffled(draws, joining.slice(0, FIRST_NODES.length))];
  shuffled(draws, leavings).forEach((kind, at) => {
    const [node, next, time] = [leaving[at]!, joining[at]!, times[at]!];
    if (kind === "retire") {
      halves[time]!.push({ kind, node, next });
      halves[Math.min(last, time + 2 + draws.below(3))]!.push({ kind: "close", node }, { kind: "callGone", node });
    } else {
      // If the operators act only in spring, the autumn's visitors meet a dead node.
      const noticed = kind === "loseHsm" ? time | 1 : time;
      halves[noticed & ~1]!.push({ kind, node });
      halves[noticed]!.push({ kind: "callGone", node, next });
    }
  });
  return halves;
}

/** Adds outages and broken visits. Undefined if the days break the promise's condition, or if a node leaves before it has joined. */
function drawDays(draws: Draws, halves: readonly Event[][]): Day[] | undefined {
  const days: Day[] = [];
  let set: Pick<Day, "present" | "retired" | "gone"> = { present: FIRST_NODES, retired: [], gone: [] };
  const closed: string[] = [];
  /** A retired node that has missed a day may keep a record that was replaced. */
  const untidy: string[] = [];
  /** Each person's last whole visit at which all present nodes answered: its nodes, and what has happened since. */
  const sinceVisit = () => ({ nodes: set.present, closings: 0, hasBroken: false });
  const since = { browser: sinceVisit(), dotnet: sinceVisit() };

  for (const [half, drawn] of halves.entries()) {
    const [isAutumn, isCalm] = [half % 2 === 0, half === 0 || half === halves.length - 1];
    if (!isAutumn && drawn.length === 0) {
      continue;
    }
    if (drawn.some(({ node }) => half === 0 || ![...set.present, ...set.retired].includes(node))) {
      return undefined;
    }
    set = drawn.reduce(setAfter, set);
    const closing = drawn.filter(({ kind }) => kind === "close" || kind === "loseHsm").map(({ node }) => node);
    closed.push(...closing);
    YEARLY.forEach((who) => (since[who].closings += closing.length));
    const spare = SPARE - Math.max(...YEARLY.map((who) => since[who].closings));
    if (spare < 0) {
      return undefined;
    }

    const running = without([...set.retired, ...set.present], closed);
    const down = shuffled(draws, running).slice(0, isCalm ? 0 : Math.min(spare, draws.pick([0, 0, 0, 1, 1, 2])));
    const [up, silent] = [without(running, down), [...down, ...closed]];
    untidy.push(...among(down, set.retired));
    const isWhole = allAnswer({ ...set, silent });
    const breaks: Day["breaks"] = {};
    for (const who of isAutumn ? YEARLY : []) {
      const renews = isWhole && without(set.present, since[who].nodes).length > 0;
      if (!isCalm && draws.below(renews ? 2 : 6) === 0) {
        const [method, most] = draws.pick(Object.entries(renews ? CALLS_OF_RENEWAL : CALLS_OF_UNLOCK));
        breaks[who] = { method, count: 1 + draws.below(most) };
        since[who].hasBroken = true;
      } else if (isWhole) {
        since[who] = sinceVisit();
      }
    }

    const rotations = half > 0 && draws.below(4) === 0 ? [{ kind: "rotate" as const, node: draws.pick(up) }] : [];
    const [oldest] = without(up, untidy).sort((one, other) => numberOf(one) - numberOf(other));
    const countAt = half === 0 || YEARLY.some((who) => since[who].hasBroken) ? undefined : oldest;
    const season = isAutumn ? "autumn" : "spring";
    days.push({ date: half * HALF_YEAR, season, events: [...drawn, ...rotations], ...set, down, silent, breaks, countAt });
  }
  return days;
}

function setAfter(set: Pick<Day, "present" | "retired" | "gone">, event: Event): typeof set {
  if (event.kind !== "retire" && event.kind !== "callGone") {
    return set;
  }
  const { kind, node, next } = event;
  return {
    present: [...without(set.present, [node]), ...(next ? [next] : [])],
    retired: kind === "retire" ? [...set.retired, node] : without(set.retired, [node]),
    gone: kind === "callGone" ? [...set.gone, node] : set.gone,
  };
}

/** Somebody prints a sheet and dies. Two of its nodes close, and a third hands over. So the heir needs the successor. */
function withHeir(draws: Draws, days: readonly Day[]): Day[] | undefined {
  const death = draws.below(days.length - 1);
  const nodes = days[death]!.present;
  const claim = days.findIndex(({ gone }) => among(nodes, gone).length === SPARE);
  if (!allAnswer(days[death]!) || claim < 0 || among(nodes, days[claim]!.silent).length > SPARE) {
    return undefined;
  }
  const handOver = { kind: "handOver" as const, node: draws.pick(without(nodes, days[claim]!.gone)) };
  const handOverDay = death + 1 + draws.below(claim - death);
  return days.flatMap((drawn, at): Day[] => {
    const day = at === handOverDay ? { ...drawn, events: [...drawn.events, handOver] } : drawn;
    if (at !== claim) {
      return [at === death ? { ...day, heir: "ownerDies" } : day];
    }
    return [
      { ...day, heir: "claims" },
      { ...day, date: day.date + 2, season: "between", events: [], breaks: {}, countAt: undefined, heir: "opens" },
    ];
  });
}

/** A plan that leaves out a hard case is drawn again. */
function showsEverything(days: readonly Day[]): boolean {
  const autumns = days.filter(({ season }) => season === "autumn");
  const isRenewing = (day: Day, at: number) => at > 0 && allAnswer(day) && without(day.present, autumns[at - 1]!.present).length > 0;
  const renewals = autumns.filter(isRenewing);
  const isCountingLoss = ({ countAt = "", gone }: Day) => FIRST_NODES.includes(countAt) && among(FIRST_NODES, gone).length > SPARE;
  return (
    YEARLY.every((who) => renewals.some(({ breaks }) => CHANGING_CALLS.includes(breaks[who]?.method ?? ""))) &&
    autumns.some(({ down }) => down.length > 0) &&
    days.some(({ events }) => events.some(({ kind }) => kind === "rotate")) &&
    days.some(isCountingLoss) &&
    allAnswer(days.at(-1)!)
  );
}

const numberOf = (node: string): number => Number(node.slice("node-".length));

function shuffled<T>(draws: Draws, items: readonly T[]): T[] {
  const left = [...items];
  return items.map(() => left.splice(draws.below(left.length), 1)[0]!);
}
