import { defineConfig } from "vitest/config";

/** As `Patience.Limit` of the C# tests: no test may need a fast machine. */
const PATIENCE_MS = 240_000;

/** As `Effort=Long` of the C# tests. */
const LONG = ["**/*.whole.served.test.ts"];

/** As `Effort=All`: the slower tests without servers, and those with real ones. */
const SLOWER_ALONE = ["demo/test/{deployment,site}.test.ts", "manual/test/site.test.ts"];
const SLOWER_SERVED = [
  "app/test/!(lifetime|engine).served.test.ts",
  "sdk/test/{browser,folders}/*.served.test.ts",
  "sdk/test/{account,export,new-key,sheets}/!(story).served.test.ts",
  "sdk/test/custody/{changes,lying-nodes,service}.served.test.ts",
  "sdk/test/vault/{hostile-sharing,hostile-vault,introductions,keys,large-change,put-batch,receipts}.served.test.ts",
  "demo/test/extension/*.served.test.ts",
  "demo/test/notices.served.test.ts",
  "demo/test/years/four-years.served.test.ts",
];

/** The files of this run. The others are left out, because a skipped test fails a run. */
function filesOf(every: string, slower: string[], ...others: string[]): { include: string[]; exclude: string[] } {
  const effort = process.env.TESTS_EFFORT;
  return {
    include: effort === "slower" ? slower : [every],
    exclude: [...others, ...(effort === "whole" ? [] : LONG), ...(effort === "short" ? slower : [])],
  };
}

export default defineConfig({
  test: {
    testTimeout: PATIENCE_MS,
    hookTimeout: PATIENCE_MS,
    teardownTimeout: PATIENCE_MS,
    // Loading the modules takes longer than most tests. So the files share processes, and must leave no global state behind.
    isolate: false,
    // A browser waits for its servers half of the time.
    maxWorkers: 2,
    projects: [
      { extends: true, test: { name: "alone", ...filesOf("*/test/**/*.test.ts", SLOWER_ALONE, "**/*.served.test.ts") } },
      {
        extends: true,
        test: {
          name: "served",
          ...filesOf("*/test/**/*.served.test.ts", SLOWER_SERVED),
          globalSetup: "sdk/test/harness/realm.setup.ts",
        },
      },
    ],
  },
});
