import { useEffect, useEffectEvent } from "react";
import { topics } from "./engine.js";

/**
 * Asks the servers something when the person comes back to the tab, and each minute while it shows. It disturbs no work that is running.
 * A failure counts for nothing, because the next round asks again.
 */
export function useBackgroundPolling(ask: () => Promise<unknown>): void {
  const round = useEffectEvent(() => {
    if (!document.hidden && topics.get().busy === 0) {
      ask().catch(() => undefined);
    }
  });
  useEffect(() => {
    const [ended, next] = [new AbortController(), (): void => round()];
    ["focus", "online", "visibilitychange"].forEach((name) => addEventListener(name, next, { signal: ended.signal }));
    const timer = setInterval(next, 60_000);
    return () => {
      ended.abort();
      clearInterval(timer);
    };
  }, []);
}
