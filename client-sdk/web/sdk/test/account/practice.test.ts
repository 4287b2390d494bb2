import { expect, test } from "vitest";
import { practiceOf } from "../../src/account/practice.js";
import { readJson } from "../harness/repository.js";

const DAY = 86_400_000;

const { usual, scenarios } = readJson("docs/spec/vectors/practice-v1.json");

test.each<any>(scenarios)("Practice_SharedScenario_GivesWhatItExpects: $name", (scenario) => {
  const given = { ...usual, ...scenario };
  const record = { created: new Date(given.created * DAY), maxAttempts: 10 };
  const events = given.events.map(([kind, day, nodes]: any) => ({
    kind,
    times: new Map([...nodes].map((node) => [node, new Date(day * DAY)])),
  }));

  const { status, dueFrom, hasAttemptsToSpare } = practiceOf({
    threshold: 3,
    description: { record, attemptsLeft: given.left, attemptsLater: given.later } as any,
    history: { events, nodes: new Map([...given.answered].map((node) => [node, { condition: "answered", explanation: "" }])) },
    typedHere: given.typed_here && given.typed_here * DAY,
    putOff: given.put_off && given.put_off * DAY,
    now: given.now * DAY,
  });

  expect({ status, due_from: dueFrom && dueFrom.getTime() / DAY, spare: hasAttemptsToSpare }).toEqual(scenario.expect);
});
