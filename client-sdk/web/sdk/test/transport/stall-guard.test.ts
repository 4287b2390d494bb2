import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { StallGuard } from "../../src/transport/stall-guard.js";
import { nextPiece } from "../../src/vault/flows/upload.js";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.restoreAllMocks().useRealTimers());

/** Counts the seconds until the guard ends the call, up to an hour. */
function secondsOf(guard: StallGuard, bytesEachSecond = 0): number {
  let seconds = 0;
  for (; !guard.signal.aborted && seconds < 3600; seconds++) {
    guard.received(bytesEachSecond);
    vi.advanceTimersByTime(1000);
  }
  return seconds;
}

test.each([
  [0, 10],
  [10, 11],
  [1000, 3600],
])("Received_%iBytesASecond_Lasts%iSeconds", (bytes, seconds) => {
  expect(secondsOf(new StallGuard(10_000, undefined), bytes)).toBe(seconds);
});

test("Sent_LongRequest_EarnsItsTimeInAdvance", () => {
  const guard = new StallGuard(10_000, undefined);
  guard.sent(300_000);
  guard.received(2 ** 30);
  expect(secondsOf(guard)).toBe(310);
});

test("Suspend_WhileTheDeviceIsBusy_StopsTheClock", () => {
  const guard = new StallGuard(10_000, undefined);
  vi.advanceTimersByTime(4000);
  const resume = guard.suspend();
  guard.received(1000);
  vi.advanceTimersByTime(60_000);
  resume();
  expect(secondsOf(guard)).toBe(7);
});

test("Sent_AfterTheDeadline_SetsNoNegativeTimer", () => {
  const guard = new StallGuard(10_000, undefined);
  vi.spyOn(performance, "now").mockReturnValue(performance.now() + 11_000);
  const timer = vi.spyOn(globalThis, "setTimeout");
  guard.sent(1);
  expect(timer).toHaveBeenCalledExactlyOnceWith(expect.any(Function), 0);
});

test("NextPiece_FollowsTheSpeedWithinItsLimits", () => {
  expect([0, 1500, 60_000].map((ms) => nextPiece(65_536, ms) / 1024)).toEqual([512, 128, 32]);
  expect(nextPiece(2 ** 23, 1)).toBe(2 ** 23);
});
