import type { Topics, Transfer } from "./topics.js";

/** A locked worker keeps its keys for so many more tries after a failure that may pass. Together they take about half a minute. */
const RETRIES_AFTER_LOCK = 3;

/** Whether a worker has work that goes on without the person. A lock lets that work finish. */
export function isAtWork({ busy, transfers }: Topics): boolean {
  const goOn = transfers?.open.some((transfer) => !needsPerson(transfer)) ?? false;
  return busy > 0 || (goOn && !transfers?.hold);
}

/** Whether uploads have just met a failure that may pass, such as a short gap in the network. */
export function willRetry({ transfers }: Topics): boolean {
  return transfers?.hold !== undefined && transfers.open.length > 0 && transfers.failedTries <= RETRIES_AFTER_LOCK;
}

export function needsPerson({ state }: Transfer): boolean {
  return state === "failed" || state === "changed" || state === "superseded" || state === "removed";
}
