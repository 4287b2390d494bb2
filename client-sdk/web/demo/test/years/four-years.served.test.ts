import { test } from "vitest";
import { liveThrough } from "./story.js";

// Each wait of the story has a limit of its own.
test("FourYears_WhileThreeCustodiansAreReplaced_EverybodyEndsAsPromised", { timeout: 900_000 }, async () => {
  await liveThrough({ years: 4, leavings: ["retire", "close", "loseHsm"] });
});
