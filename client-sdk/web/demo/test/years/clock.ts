/** The date of the story, for this process and for the programs that it starts. Timers do not change. */
import { onTestFinished, vi } from "vitest";

const DAY_MS = 24 * 3600 * 1000;

/** As `FakeClock` of the C# tests. */
const ONLY_THE_DATE = {
  LD_PRELOAD: "/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1",
  FAKETIME_DONT_FAKE_MONOTONIC: "1",
  DONT_FAKE_MONOTONIC: "1",
  FAKETIME_FORCE_MONOTONIC_FIX: "0",
  FAKETIME_DISABLE_SHM: "1",
};

export class Clock {
  /** A program that runs keeps the date of its start. */
  daysAhead = 0;

  constructor() {
    const RealDate = Date;
    const now = () => RealDate.now() + this.daysAhead * DAY_MS;
    const moved = new Proxy(RealDate, {
      construct: (_, parts, target) => Reflect.construct(RealDate, parts.length > 0 ? parts : [now()], target),
      get: (_, name) => (name === "now" ? now : Reflect.get(RealDate, name)),
    });
    vi.stubGlobal("Date", moved);
    onTestFinished(() => void vi.unstubAllGlobals());
  }

  get environment(): NodeJS.ProcessEnv {
    return { ...process.env, ...ONLY_THE_DATE, FAKETIME: `+${this.daysAhead}d` };
  }
}
