/** What the app does by itself while a person is signed in. */
import { useEffect, useEffectEvent } from "react";
import { hasDraft } from "./drafts.js";
import { IDLE_MS, lock, onLockInOtherTab, unkeptFiles, useTopic } from "./engine.js";
import { useSite } from "./site.js";
import { notedLastInput, noteLastInput, tabRecord } from "./tab-record.js";

const SIGNS_OF_LIFE = ["pointerdown", "keydown", "wheel", "click", "focusin"];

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
  const isBusy = useTopic("busy") > 0;
  const { isEndedByOther } = useSite().login;
  const lockUnlessBusy = useEffectEvent(() => (isBusy ? undefined : lock()));
  useEffect(() => {
    if (!hasKey) {
      return undefined;
    }
    // If the tab's record has opened the vault, nobody may be there.
    let isAttended = tabRecord() === null;
    lastInput = isAttended ? Date.now() : notedLastInput();
    noteLastInput(lastInput);
    const isOverdue = (): boolean => Math.abs(Date.now() - lastInput) >= IDLE_MS;
    function check(): void {
      if (isOverdue()) {
        lockUnlessBusy();
      }
    }
    function noteInput({ type }: Event): void {
      if (isOverdue()) {
        lock();
      }
      // A screen reader may only move the focus. But a screen that appears moves it, too.
      isAttended ||= type !== "focusin";
      if (isAttended) {
        lastInput = Date.now();
        noteLastInput(lastInput);
      }
    }
    function noteOtherLock(): void {
      lastInput = -Infinity;
      check();
    }
    const ended = new AbortController();
    onLockInOtherTab(noteOtherLock, ended.signal);
    ended.signal.onabort = isEndedByOther.subscribe(() => isEndedByOther.get() && noteOtherLock());
    SIGNS_OF_LIFE.forEach((name) => addEventListener(name, noteInput, { capture: true, passive: true, signal: ended.signal }));
    document.addEventListener("visibilitychange", check, { signal: ended.signal });
    const timer = setInterval(check, 5000);
    return () => {
      ended.abort();
      clearInterval(timer);
    };
  }, [hasKey, isEndedByOther]);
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
