import type { Topics } from "./topics.js";

/** Whether a worker has work that goes on without the person. A lock lets that work finish. */
export function isAtWork({ busy, transfers }: Topics): boolean {
  const goOn = transfers?.open.some(({ state }) => !["failed", "changed", "superseded", "removed"].includes(state)) ?? false;
  return busy > 0 || (goOn && !transfers?.hold);
}
