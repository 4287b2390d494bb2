import { expect, test } from "vitest";
import { stepAfter } from "../src/bridge/steps.js";
import type { Step } from "../src/bridge/topics.js";

/** The steps that the page shows for reports such as `describing 1/5`. */
function shownFor(reports: string): string {
  let step: Step | undefined;
  const shown = new Set<Step | undefined>();
  for (const [name, done, total] of reports.split(", ").map((report) => report.split(/[ /]/))) {
    shown.add((step = stepAfter(step, { name: name as Step["name"], done: Number(done ?? 0), total: Number(total ?? 5) })));
  }
  return [...shown].flatMap((one) => (one ? `${one.name} ${one.done || ""}`.trim() : [])).join(", ");
}

test.each([
  ["describing, describing 3, stretching, describing 4, evaluating, describing 5", "describing, describing 3, stretching, evaluating"],
  ["confirming, opening, evaluating 5, confirming 1, retiring", "confirming, opening"],
  ["opening, decrypting 4/4, describing, describing 3", "opening, decrypting 100"],
  ["downloading 1/9, stretching, downloading 2/9", "stretching"],
  ["opening, downloading 500/1000, downloading 501/1000, decrypting 1/4, downloading 2/2", "opening, downloading 50, decrypting 25"],
  ["activating, describing, describing 1, stretching, evaluating, confirming, opening", "activating, checking, opening"],
  ["activating, describing, evaluating, resending", "activating, checking, resending"],
])("Steps_OverlappingReports_NeverGoBack: %s", (reports, expected) => {
  expect(shownFor(reports)).toBe(expected);
});
