/** What the app does by itself while a person is signed in. */
import { useEffect } from "react";
import { lock, useTopic } from "./engine.js";

const IDLE_MS = 15 * 60_000;
const SIGNS_OF_LIFE = ["pointerdown", "keydown", "wheel", "focusin"];

/** Locks after 15 minutes without input, unless work is running. It goes by the clock, because timers stand still in a closed laptop. */
export function useIdleLock(hasKey: boolean): void {
  const isBusy = useTopic("busy") > 0;
  useEffect(() => {
    if (!hasKey || isBusy) {
      return undefined;
    }
    let lastInput = Date.now();
    const check = (): void => {
      if (Math.abs(Date.now() - lastInput) >= IDLE_MS) {
        lock();
      }
    };
    const noteInput = (): void => {
      check();
      lastInput = Date.now();
    };
    const ended = new AbortController();
    SIGNS_OF_LIFE.forEach((name) => addEventListener(name, noteInput, { capture: true, passive: true, signal: ended.signal }));
    document.addEventListener("visibilitychange", check, { signal: ended.signal });
    const timer = setInterval(check, 5000);
    return () => {
      ended.abort();
      clearInterval(timer);
    };
  }, [hasKey, isBusy]);
}

/** Makes the browser ask before it leaves the page while work is running. */
export function useLeaveWarning(): void {
  const isBusy = useTopic("busy") > 0;
  useEffect(() => {
    const warn = (event: Event): void => event.preventDefault();
    if (isBusy) {
      addEventListener("beforeunload", warn);
    }
    return () => removeEventListener("beforeunload", warn);
  }, [isBusy]);
}
