import { defineConfig } from "vitest/config";

/** As `Patience.Limit` of the C# tests: no test may need a fast machine. */
const PATIENCE_MS = 240_000;

/** A story with servers has dozens of waits, and a busy machine stretches each. So this limit only ends a story that hangs. */
const STORY_MS = 900_000;

// tests/run.sh and tests/long.sh choose the files of a run; see tests/lib/selection.sh.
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
      { extends: true, test: { name: "alone", include: ["*/test/**/*.test.ts"], exclude: ["**/*.served.test.ts"] } },
      {
        extends: true,
        test: {
          name: "served",
          include: ["*/test/**/*.served.test.ts"],
          globalSetup: "sdk/test/harness/realm.setup.ts",
          testTimeout: STORY_MS,
        },
      },
    ],
  },
});
