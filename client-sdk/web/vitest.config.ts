import { defineConfig } from "vitest/config";

/** As `Patience.Limit` of the C# tests: no test may need a fast machine. */
const PATIENCE_MS = 240_000;

/** As `Effort=Long` and `Effort=All` of the C# tests. They are left out, because a skipped test fails a run. */
const LONG = ["**/*.whole.served.test.ts"];
const ALL = [
  "app/test/!(lifetime|engine).served.test.ts",
  "sdk/test/browser/**",
  "sdk/test/folders/*.served.test.ts",
  "sdk/test/export/!(story).served.test.ts",
  "sdk/test/new-key/!(story).served.test.ts",
  "sdk/test/sheets/!(story).served.test.ts",
  "sdk/test/vault/large-change.served.test.ts",
  "demo/test/deployment.test.ts",
  "demo/test/notices.served.test.ts",
  "demo/test/site.test.ts",
];
const LEFT_OUT = { whole: [], short: [...LONG, ...ALL] }[process.env.TESTS_EFFORT ?? ""] ?? LONG;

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
      { extends: true, test: { name: "alone", include: ["*/test/**/*.test.ts"], exclude: ["**/*.served.test.ts", ...LEFT_OUT] } },
      {
        extends: true,
        test: {
          name: "served",
          include: ["*/test/**/*.served.test.ts"],
          exclude: LEFT_OUT,
          globalSetup: "sdk/test/harness/realm.setup.ts",
        },
      },
    ],
  },
});
