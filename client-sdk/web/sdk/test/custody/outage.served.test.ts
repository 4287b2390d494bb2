import { expect, test } from "vitest";
import { resendsOf } from "../../src/custody/account/outage.js";
import type { CustodyProgress, NodeOutcome } from "../../src/entries/custody.js";
import { ALL, enrolled, OTHER_SECRET, SECRET } from "./enrolled.js";

/** These nodes charge each try, and their answers are lost. Without `outageTimeoutMs`, the client has its default. */
async function duringOutage(nodes: string[], outageTimeoutMs?: number) {
  const { user, line } = await enrolled();
  line.on(nodes, "Evaluate", (_, send) => send().then(() => Promise.reject(new TypeError("the answer is lost"))));
  return { line, device: user.device({ fetch: line.fetch, maxRetries: 0, outageTimeoutMs }) };
}

const atResend = (act: () => void) => ({ progress: ({ isResend }: CustodyProgress) => isResend && act() });

test("Recover_WrongSecretDuringAnOutage_CostsOneAttempt", async () => {
  const { line, device } = await duringOutage(ALL.slice(2));

  const recovering = device.recover(
    OTHER_SECRET,
    atResend(() => line.repair()),
  );

  await expect(recovering).rejects.toMatchObject({ name: "WrongSecretError", attemptsLeft: 9 });
  expect(line.sent("Evaluate")).toEqual([...ALL, ...ALL.slice(2)].sort());
});

test("Recover_AbortedDuringAnOutage_SendsNoMore", async () => {
  const [{ line, device }, end] = [await duringOutage(ALL.slice(2)), new AbortController()];

  await expect(device.recover(SECRET, { ...atResend(() => end.abort()), signal: end.signal })).rejects.toThrow();

  expect(line.sent("Evaluate")).toEqual(ALL);
});

test("Recover_AllAnswersAreLost_SaysThatItMayHaveCostAnAttempt", async () => {
  const { device } = await duringOutage(ALL, 0);

  await expect(device.recover(SECRET)).rejects.toMatchObject({ costAttempt: false, mayHaveCostAttempt: true });
});

test("Resends_GoOnlyToNodesThatCanCompleteTheThresholdInTime", () => {
  const refused = (reason: string, retryAfterMs: number) => ({ condition: "refused", refusal: { reason, retryAfterMs } }) as NodeOutcome;
  const failures = new Map(Object.entries({ a: refused("OVERLOADED", 9000), b: refused("OVERLOADED", 70_000), c: refused("DELAYED", 1) }));

  expect([0, 1, 2].map((missing) => [...resendsOf(failures, missing, 60_000)])).toEqual([[], [["a", 9000]], []]);
});
