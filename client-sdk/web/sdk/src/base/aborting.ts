/** As the signal's own method. In older versions of React Native, a signal has neither that method nor a reason. */
export function throwIfAborted(signal: AbortSignal | undefined): void {
  if (signal?.aborted) {
    throw "reason" in (signal as object) ? signal.reason : Object.assign(new Error("the operation was aborted"), { name: "AbortError" });
  }
}
