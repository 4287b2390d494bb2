/** What the app does by itself while a person is signed in. */
import { useEffect, useEffectEvent } from "react";
import { lock, useTopic } from "./engine.js";

const IDLE_MS = 15 * 60_000;
const SIGNS_OF_LIFE = ["pointerdown", "keydown", "wheel", "focusin"];

/**
 * Locks after 15 minutes without input. It goes by the clock, because timers stand still in a closed laptop. Work that is running may end
 * first, but then any input locks: whoever comes may be somebody else.
 */
export function useIdleLock(hasKey: boolean): void {
  const isBusy = useTopic("busy") > 0;
  const lockUnlessBusy = useEffectEvent(() => (isBusy ? undefined : lock()));
  useEffect(() => {
    if (!hasKey) {
      return undefined;
    }
    let lastInput = Date.now();
    const isOverdue = (): boolean => Math.abs(Date.now() - lastInput) >= IDLE_MS;
    function check(): void {
      if (isOverdue()) {
        lockUnlessBusy();
      }
    }
    function noteInput(): void {
      if (isOverdue()) {
        lock();
      }
      lastInput = Date.now();
    }
    const ended = new AbortController();
    SIGNS_OF_LIFE.forEach((name) => addEventListener(name, noteInput, { capture: true, passive: true, signal: ended.signal }));
    document.addEventListener("visibilitychange", check, { signal: ended.signal });
    const timer = setInterval(check, 5000);
    return () => {
      ended.abort();
      clearInterval(timer);
    };
  }, [hasKey]);
}

/** Makes the browser ask before it leaves the page while work is running, or while it may have the only copy of the key. */
export function useLeaveWarning(): void {
  const [busy, stage] = [useTopic("busy"), useTopic("stage")];
  const isBusy = busy > 0 || stage.name === "endangered";
  useEffect(() => {
    const warn = (event: Event): void => event.preventDefault();
    if (isBusy) {
      addEventListener("beforeunload", warn);
    }
    return () => removeEventListener("beforeunload", warn);
  }, [isBusy]);
}
