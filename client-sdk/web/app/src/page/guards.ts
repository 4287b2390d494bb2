/** What the app does by itself while a person is signed in. */
import { useEffect, useEffectEvent, useSyncExternalStore } from "react";
import { onActivity } from "./activity.js";
import { hasDraft } from "./drafts.js";
import { hasUnfinishedWork, IDLE_MS, lock, onLockInOtherTab, topics } from "./engine.js";
import { useSite } from "./site.js";
import { Store } from "./store.js";
import { notedLastInput, noteLastInput, tabRecord } from "./tab-record.js";

const WARNING_MS = 60_000;

/** During the last minute before the idle lock, this has the function that lets the person stay. */
export const stayFromWarning = new Store<(() => void) | undefined>(undefined);

/** Why this tab has locked itself, until it is open again. */
export const lockReason = new Store<"idle" | "tab" | undefined>(undefined);

/** For each screen that holds something that opens a vault, the function that makes it forget that. */
const holders = new Store<readonly (() => void)[]>([]);

let lastInput = 0;

/** When the open vault locks unless there is input, in Unix ms. */
export function lockTime(): number {
  return lastInput + IDLE_MS;
}

/**
 * For a screen before the open vault that holds a key file, a secret or the code of a sheet. Meanwhile the automatic lock applies.
 * @param forget Only a screen that stays through a lock needs it.
 */
export function useLockWhile(isHolding: boolean, forget?: () => void): void {
  const onLock = useEffectEvent(() => forget?.());
  useEffect(() => {
    const holder = (): void => onLock();
    if (isHolding) {
      holders.set([...holders.get(), holder]);
    }
    return () => holders.set(holders.get().filter((other) => other !== holder));
  }, [isHolding]);
}

/**
 * Locks after 15 minutes without input, when the person locks another tab, and when another device has signed this one out. It goes by the
 * clock, because timers stand still in a closed laptop.
 */
export function useAutomaticLock(hasKey: boolean): void {
  const { isEndedByOther } = useSite().login;
  const isOn = useSyncExternalStore(holders.subscribe, () => holders.get().length > 0) || hasKey;
  useEffect(() => {
    if (!isOn) {
      return undefined;
    }
    // If the tab's record has opened the vault, nobody may be there.
    lastInput = tabRecord() === null ? Date.now() : notedLastInput();
    noteLastInput(lastInput);
    lockReason.set(undefined);
    let reason: ReturnType<typeof lockReason.get> = "idle";
    const leftMs = (): number => IDLE_MS - Math.abs(Date.now() - lastInput);
    function check(): void {
      stayFromWarning.set(leftMs() > 0 && leftMs() <= WARNING_MS ? noteActivity : undefined);
      if (leftMs() <= 0) {
        lockReason.set(reason);
        lock();
        holders.get().forEach((forget) => forget());
      }
    }
    function noteActivity(at?: unknown): void {
      // Inside the warning, only its button counts. Otherwise the warning would vanish in the middle of a press, or while it is read.
      if (leftMs() > 0 && !(at instanceof Node && at.parentElement?.closest(".lock-warning"))) {
        lastInput = Date.now();
        noteLastInput(lastInput);
      }
      check();
    }
    function endTime(why: typeof reason): void {
      reason = why;
      lastInput = -Infinity;
      check();
    }
    const ended = new AbortController();
    onLockInOtherTab(() => endTime("tab"), ended.signal);
    ended.signal.onabort = isEndedByOther.subscribe(() => isEndedByOther.get() && endTime(undefined));
    onActivity(noteActivity, ended.signal);
    document.addEventListener("visibilitychange", check, { signal: ended.signal });
    const timer = setInterval(check, 1000);
    return () => {
      ended.abort();
      clearInterval(timer);
      stayFromWarning.set(undefined);
    };
  }, [isOn, isEndedByOther]);
}

/** Makes the browser ask before it leaves the page while work is running or unsaved, or while it may have the only copy of the key. */
export function useLeaveWarning(): void {
  useEffect(() => {
    function warn(event: Event): void {
      if (hasUnfinishedWork() || hasDraft() || topics.get().stage.name === "endangered") {
        event.preventDefault();
      }
    }
    addEventListener("beforeunload", warn);
    return () => removeEventListener("beforeunload", warn);
  }, []);
}

/** While the person has typed something, the browser's Back stays on this screen, and calls the listener. */
export function useStayForDraft(isOn: boolean, onStay: () => void): void {
  const tell = useEffectEvent(onStay);
  useEffect(() => {
    const here = location.href;
    function stay(): void {
      if (isOn && hasDraft()) {
        history.pushState(null, "", here);
        tell();
      }
    }
    addEventListener("popstate", stay);
    return () => removeEventListener("popstate", stay);
  }, [isOn]);
}
