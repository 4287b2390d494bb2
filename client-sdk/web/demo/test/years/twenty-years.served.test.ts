// Stage: years
import { test } from "vitest";
import { liveThrough } from "./story.js";

// Each wait of the story has a limit of its own.
test("TwentyYears_WhileEveryCustodianIsReplacedTwice_EverybodyEndsAsPromised", { timeout: 3_600_000 }, async () => {
  const leavings = ["retire", "retire", "retire", "retire", "close", "close", "close", "close", "close", "loseHsm"] as const;

  await liveThrough({ years: 20, leavings });
});
