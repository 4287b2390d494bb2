// Stage: web-rest
/** The program of docs/apps/own-accounts.md, on the packed package and `custodian-trial`. tests/suites/packages.sh runs the one in C#. */
import { expect, onTestFinished, test } from "vitest";
import { payloadFor } from "../../src/custody/flows/new-record.js";
import { run } from "../harness/servers.js";
import { startTrial } from "../harness/trial.js";
import { blockOfPage, makeProject } from "../harness/web-project.js";

const PAGE = "own-accounts.md";

test("OwnAccountsProgram_AtTrialNodes_PrintsWhatThePageSays", async () => {
  const project = await makeProject({ "main.mjs": await blockOfPage("js", PAGE) });
  onTestFinished((await startTrial(project)).stop);

  const { stdout } = await run(process.execPath, ["main.mjs"], { cwd: project });

  expect(stdout).toBe(await blockOfPage("text", PAGE));
});

test.each(["js", "csharp"])("OwnAccountsProgram_WithItsBackend_HasAtMost40Lines: %s", async (language) => {
  expect((await blockOfPage(language, PAGE)).trimEnd().split("\n").length).toBeLessThanOrEqual(40);
});

test("Key_OfTheLargestSizeOnThePage_JustFits", () => {
  expect(payloadFor(new Uint8Array(64_843).fill(1), {}).secret).toHaveLength(64_843);
  expect(() => payloadFor(new Uint8Array(64_844), {})).toThrow("1 bytes too large");
});
