/** The model of every state has a copy of this client's rules in C#. Both must give exactly the results of one file. */
import { expect, test } from "vitest";
import type { Header } from "../../src/cryptography/header.js";
import { AccountView, type Destruction, type ShownRecord } from "../../src/custody/account/account-view.js";
import { recordsToTry } from "../../src/custody/account/choice.js";
import {
  afterChange,
  afterRecovery,
  forDeletion,
  lacksAnswers,
  obstacles,
  onRequest,
  outOfReach,
} from "../../src/custody/account/destroying.js";
import type { Report } from "../../src/custody/account/node-view.js";
import { CustodianSet } from "../../src/custody/set.js";
import { readJson } from "../harness/repository.js";
import { headerOf, reportOf } from "./made-up.js";

const NODES = ["1", "2", "3"];
const NAMES = ["O", "P", "Q"];
const HEADERS = NAMES.map((name, at) => headerOf(name, { generation: at + 1, threshold: 2, participants: NODES }));
const setOf = (retired?: string) =>
  new CustodianSet(
    "set",
    2,
    2,
    NODES.map((id) => ({ id, region: id, operator: id, address: "", retired: id === retired })),
  );

const signed = new Map<string, Report>();

const nameOf = (header?: Header) => (header ? NAMES[HEADERS.indexOf(header)] : "");
const names = (records: ShownRecord[]) => records.map(({ header }) => nameOf(header)).join("");
const calls = (all: Destruction[]) =>
  all
    .map(({ report }) => `${nameOf(report.header)}${report.node}`)
    .sort()
    .join(" ");

function viewOf(shown: (string | null)[]): AccountView {
  const read = (node: string, text: string): Report => {
    const [name, state, replaced] = text.split(/[:<]/) as any[];
    const report = signed.get(node + text) ?? reportOf(node, HEADERS[NAMES.indexOf(name)]!, state, replaced);
    signed.set(node + text, report);
    return report;
  };
  const views = NODES.flatMap((node, at) => {
    const live = shown[at]?.split(" ").map((text) => read(node, text));
    return live ? [{ node, live, highestGeneration: 0n }] : [];
  });
  return new AccountView(setOf(), views);
}

function decide(view: AccountView, present: Header, other?: Header): string {
  const active = view.nodes.map(({ node }) => node);
  const situation = { view, present, dispensable: other ? [other.id] : [] };
  const isOwned = (header: Header) => header === present || header === other;
  const retired = new AccountView(setOf("3"), view.nodes);
  const results = [
    names(obstacles(situation)),
    calls(afterRecovery(situation, active)),
    calls(onRequest(view, present, situation.dispensable, active)),
    calls(afterChange(view, other, active, isOwned)),
    names(outOfReach(view, isOwned)),
    calls(forDeletion(view, isOwned)),
    names(obstacles(situation, true)),
    calls(onRequest(view, present, situation.dispensable, active.slice(1), 2)),
    calls(afterChange(view, other, active.slice(1), isOwned, 2)),
    calls(afterChange(retired, other, retired.takers, isOwned)),
  ];
  return `${nameOf(present)}${nameOf(other)}: ${results.join("|")}`;
}

test.each<any>(readJson("docs/spec/vectors/browser-v1.json"))("Decide_AccountOfTheModel_GivesTheModelsResults: %#", (scenario) => {
  const view = viewOf(scenario.shown);
  const decisions = view.records.flatMap(({ header }) =>
    [undefined, ...view.beside(header)].map((other) => decide(view, header, other?.header)),
  );

  expect({ shown: scenario.shown, tries: names(recordsToTry(view)), lacks_answers: lacksAnswers(view), decisions }).toEqual(scenario);
});

test("RecordsToTry_TwoChangesRacedAndTheNewerIsInEffect_TakesItFirst", () => {
  const view = viewOf(["Q:ACTIVE<O", "P:SUPERSEDED<O Q:ACTIVE<O", "P:SUPERSEDED<O Q:ACTIVE<O"]);

  expect(names(recordsToTry(view))).toBe("QP");
});

test("RecordsToTry_TheRecordInBetweenIsRetired_TakesTheNewestFirst", () => {
  const view = viewOf(["O:SUPERSEDED Q:ACTIVE<P", "Q:ACTIVE<P", "O:ACTIVE"]);

  expect(names(recordsToTry(view))).toBe("QO");
});
