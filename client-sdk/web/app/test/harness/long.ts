import { test } from "vitest";

/** A test that only tests/long.sh has. It is left out and not skipped, because a skipped test fails a run. */
export function longTest(name: string, story: () => Promise<void>): void {
  if (process.env.TESTS_EFFORT === "whole") {
    test(name, story);
  }
}
