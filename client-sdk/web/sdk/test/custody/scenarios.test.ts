/** The scenarios that keep the clients from drifting apart. This client may refuse more, and must never destroy more. */
import { expect, test } from "vitest";
import type { Header } from "../../src/cryptography/header.js";
import { AccountView, type Destruction } from "../../src/custody/account/account-view.js";
import { chosenRecord, hasAttemptsToSpare } from "../../src/custody/account/choice.js";
import { afterChange, afterRecovery, forDeletion, lacksAnswers, obstacles, onRequest } from "../../src/custody/account/destroying.js";
import { CustodianSet } from "../../src/custody/set.js";
import { RecordState } from "../../src/generated/custodian/v1/messages_pb.js";
import { readJson } from "../harness/repository.js";
import { headerOf, reportOf } from "./made-up.js";

const { scenarios, attempts } = readJson("docs/spec/vectors/retirement-v1.json");

function viewOf(scenario: any, headers: Record<string, Header>): AccountView {
  // The nodes of a new record are those that are not retired.
  const names = [...new Set<string>([...scenario.active, ...scenario.stored, ...Object.keys(scenario.shown)])];
  const nodes = names.map((id, at) => ({
    id,
    region: id,
    operator: id,
    address: "",
    retired: at >= (scenario.new_record?.nodes ?? Infinity),
  }));
  const views = Object.entries<any>(scenario.shown)
    .filter(([, records]) => records)
    .map(([node, records]) => ({
      node,
      highestGeneration: 0n,
      live: Object.entries<any>(records).map(([name, state]) => reportOf(node, headers[name]!, state, scenario.records[name].replaces)),
    }));
  return new AccountView(new CustodianSet("set", scenario.threshold, scenario.min_threshold, nodes), views);
}

function play(scenario: any) {
  const headers = Object.fromEntries(Object.entries(scenario.records).map(([name, record]) => [name, headerOf(name, record)]));
  const nameOf = (header?: Header) => Object.keys(headers).find((name) => headers[name] === header) ?? null;
  const idsOf = (names: string[]) => names.flatMap((name) => headers[name]?.id ?? []);
  const view = viewOf(scenario, headers);
  const present = headers[scenario.present]!;
  const sameKey = scenario.tries.filter(({ result }: any) => result === "same_key").flatMap(({ record, names }: any) => [record, ...names]);
  const situation = { view, present, dispensable: idsOf([...sameKey, ...scenario.given_up]) };
  const isOwned = (header: Header) => scenario.owned.includes(nameOf(header));
  const refused = !["recovery", "removal"].includes(scenario.goal) && (lacksAnswers(view) || obstacles(situation).length > 0);
  const rules: Record<string, () => Destruction[]> = {
    recovery: () => afterRecovery(situation, scenario.active),
    removal: () => onRequest(view, present, idsOf(scenario.given_up), scenario.active),
    change: () => afterChange(view, undefined, scenario.active, isOwned),
    change_keeping_former: () => afterChange(view, present, scenario.active, isOwned),
    deletion: () => forDeletion(view, isOwned),
  };
  const calls = (refused ? [] : rules[scenario.goal]!()).map(
    ({ call, report }) => `${report.node} ${call} ${nameOf(report.header)}${call === "delete" ? ` ${RecordState[report.state]}` : ""}`,
  );
  return { chosen: nameOf(chosenRecord(view)?.header), refused, calls };
}

const played = scenarios.map((scenario: any) => ({ ...scenario, result: play(scenario) }));

test.each<any>(played)("Decide_Scenario_ChoosesTheSameAndDestroysNoMore: $name", ({ result, expect: expected }) => {
  expect(result.chosen).toBe(expected.chosen);
  expect(result.refused || !expected.refused).toBe(true);
  expect(expected.calls).toEqual(expect.arrayContaining(result.calls));
});

test.each(["recovery", "removal", "change"])("Decide_SomeScenario_DestroysAllThatMayGo: %s", (goal) => {
  const destroying = played.filter((scenario: any) => scenario.goal === goal && scenario.expect.calls.length > 0);

  expect(destroying.some(({ result, expect: expected }: any) => result.calls.length === expected.calls.length)).toBe(true);
});

test.each<any>(attempts)("HasAttemptsToSpare_Scenario_IsAsInCSharp: $left of $max_attempts", ({ left, max_attempts, tried }) => {
  expect(hasAttemptsToSpare({ attemptsLeft: left }, max_attempts)).toBe(tried);
});
