// Stage: web-entrance
/** The C# SDK plays the same file. The gate plays a third of it here. */
import { expect, test } from "vitest";
import { IS_LONG, turn } from "../harness/effort.js";
import { readJson } from "../harness/repository.js";
import { Player, type Scenario } from "./player.js";

const { scenarios } = readJson("docs/spec/vectors/account-v1.json") as { scenarios: Scenario[] };

const played = IS_LONG ? scenarios : turn(scenarios);

test.each(played)("Account_InASharedScenario_GivesWhatEachStepExpects: $name", async (scenario) => {
  const player = new Player(scenario);
  await player.newDevice();

  for (const [at, step] of scenario.steps.entries()) {
    expect(await player.take(step), `step ${at + 1}, ${step.do}`).toEqual({ expect: step.expect, fails: step.fails });
  }
});
