/** What the app does by itself while a person is signed in. */
import { useEffect, useEffectEvent, useSyncExternalStore } from "react";
import { onActivity } from "./activity.js";
import { hasDraft } from "./drafts.js";
import { IDLE_MS, lock, onLockInOtherTab, topics, unkeptFiles, useTopic } from "./engine.js";
import { useSite } from "./site.js";
import { Store } from "./store.js";
import { notedLastInput, noteLastInput, tabRecord } from "./tab-record.js";

const WARNING_MS = 60_000;

/** During the last minute before the idle lock, this has the function that lets the person stay. */
export const stayFromWarning = new Store<(() => void) | undefined>(undefined);

/** Why this tab has locked itself, until it is open again. */
export const lockReason = new Store<"idle" | "tab" | undefined>(undefined);

/** Whether a form still has the new secret of a failed try. That secret may already be valid, so the idle lock applies. */
export const hasTriedSecret = new Store(false);

let lastInput = 0;

/** When the open vault locks unless there is input, in Unix ms. */
export function lockTime(): number {
  return lastInput + IDLE_MS;
}

/**
 * Locks after 15 minutes without input, when the person locks another tab, and when another device has signed this one out. It goes by the
 * clock, because timers stand still in a closed laptop. Work that is running may end first, but then any input locks: whoever comes may be
 * somebody else.
 */
export function useAutomaticLock(hasKey: boolean): void {
  const { isEndedByOther } = useSite().login;
  const isOn = useSyncExternalStore(hasTriedSecret.subscribe, hasTriedSecret.get) || hasKey;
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
    function check(mayWait = true): void {
      stayFromWarning.set(leftMs() > 0 && leftMs() <= WARNING_MS ? noteActivity : undefined);
      if (leftMs() <= 0 && !(mayWait && topics.get().busy > 0)) {
        lockReason.set(reason);
        lock();
      }
    }
    function noteActivity(at?: unknown): void {
      // Inside the warning, only its button counts. Otherwise the warning would vanish in the middle of a press, or while it is read.
      if (leftMs() > 0 && !(at instanceof Node && at.parentElement?.closest(".lock-warning"))) {
        lastInput = Date.now();
        noteLastInput(lastInput);
      }
      check(false);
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
    document.addEventListener("visibilitychange", () => check(), { signal: ended.signal });
    const timer = setInterval(() => check(), 1000);
    return () => {
      ended.abort();
      clearInterval(timer);
      stayFromWarning.set(undefined);
    };
  }, [isOn, isEndedByOther]);
}

/** Makes the browser ask before it leaves the page while work is running or unsaved, or while it may have the only copy of the key. */
export function useLeaveWarning(): void {
  const [busy, stage, transfers] = [useTopic("busy"), useTopic("stage"), useTopic("transfers")];
  const warn = useEffectEvent((event: Event) => {
    if (busy > 0 || unkeptFiles(transfers).length > 0 || hasDraft() || stage.name === "endangered") {
      event.preventDefault();
    }
  });
  useEffect(() => {
    const ended = new AbortController();
    addEventListener("beforeunload", (event) => warn(event), { signal: ended.signal });
    return () => ended.abort();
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
