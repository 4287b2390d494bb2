/** Retired, gone and unknown nodes. Both SDKs give exactly the results of one file. */
import { expect, test } from "vitest";
import type { Header } from "../../src/cryptography/header.js";
import { AccountView } from "../../src/custody/account/account-view.js";
import { chosenRecord, isDecided } from "../../src/custody/account/choice.js";
import { absence } from "../../src/custody/account/description.js";
import { afterRecovery, hindranceToChange, obstacles, quorumOf } from "../../src/custody/account/destroying.js";
import type { Report } from "../../src/custody/account/node-view.js";
import { renewalOf } from "../../src/custody/account/renewal.js";
import { CustodianSet } from "../../src/custody/set.js";
import { readJson } from "../harness/repository.js";
import { headerOf, reportOf } from "./made-up.js";

const { usual_set, usual_records, scenarios } = readJson("docs/spec/vectors/renewal-v1.json");
const NOW = Date.UTC(2030, 0, 1);
const ABSENCES: Record<string, string> = { RecordNotFoundError: "notFound", RecordLostError: "lost", TooFewNodesError: "tooFewNodes" };

function setOf({ present, retired, gone, threshold, min_threshold }: any): CustodianSet {
  const nodes = [...present, ...retired, ...gone].map((id: string) => ({
    ...{ node_id: id, region: id, operator: id, retired: !present.includes(id) },
    address: `https://${id}.${gone.includes(id) ? "invalid" : "example"}`,
  }));
  return CustodianSet.parse({ set_id: "set", threshold, min_threshold, nodes });
}

function play({ set, records = usual_records, shown, same_key = [] }: any): object {
  const headers: Record<string, Header> = {};
  for (const [name, { generation, threshold = 3, participants, age_days }] of Object.entries<any>(records)) {
    headers[name] = headerOf(name, { generation, threshold, participants: [...participants], created: NOW - age_days * 86_400_000 });
  }
  const nameOf = (header: Header) => Object.keys(headers).find((name) => headers[name] === header);
  const read = (node: string, text: string): Report => {
    const [name, state = "ACTIVE"] = text.split(":") as any[];
    const trouble = { exhausted: { attemptsLeft: 0 }, unavailable: { isUnavailable: true } }[state as string];
    return { ...reportOf(node, headers[name]!, trouble ? "ACTIVE" : state, records[name].replaces), ...trouble };
  };
  const answers = Object.entries<string | null>(shown).flatMap(([nodes, texts]) =>
    [...(texts === null ? "" : nodes)].map((node) => {
      return { node, highestGeneration: 0n, live: (texts!.match(/\S+/g) ?? []).map((text) => read(node, text)) };
    }),
  );
  const view = new AccountView(setOf({ ...usual_set, ...set }), answers);
  const chosen = chosenRecord(view);
  if (!chosen) {
    return { found: ABSENCES[absence(view, new Map()).name] };
  }

  const situation = { view, present: chosen.header, dispensable: same_key.map((name: string) => headers[name]!.id) };
  const retired = afterRecovery(situation, view.active(chosen.header));
  const { when, nodes } = renewalOf(view.after(retired), chosen.header, situation.dispensable, NOW);
  return {
    found: nameOf(chosen.header),
    evaluates: chosen.free >= chosen.header.threshold,
    retires: [...new Set(retired.map(({ report }) => nameOf(report.header)))].sort().join(""),
    renewal: when,
    for: nodes.join(""),
    change: hindranceToChange(view, quorumOf(view.set)) ?? (obstacles(situation, true).length > 0 ? "severalKeys" : "goesOn"),
  };
}

test.each<any>(scenarios)("Renewal_SharedScenario_GivesItsResult: $name", (scenario) => {
  expect(play(scenario)).toEqual(scenario.expect);
});

test("Recovery_SomeNodesAreExhaustedAndSomeDelayed_WaitsUntilItKnowsWhetherWaitingHelps", () => {
  const header = headerOf("A", { generation: 1, threshold: 3, participants: [..."abcde"] });
  const isDecidedBy = (...left: number[]) => {
    const answers = left.map((attemptsLeft, at) => {
      const node = "abcde"[at]!;
      return { node, highestGeneration: 1n, live: [{ ...reportOf(node, header, "ACTIVE"), attemptsLeft, delayMs: 86_400_000 }] };
    });
    return isDecided(new AccountView(setOf(usual_set), answers));
  };

  expect([isDecidedBy(1, 1, 0), isDecidedBy(1, 1, 0, 1), isDecidedBy(1, 0, 0, 0)]).toEqual([false, true, true]);
});
