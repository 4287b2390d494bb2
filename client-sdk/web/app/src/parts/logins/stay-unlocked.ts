/** Keeps the tab's record in step with the person's choice and with the idle lock. */
import { useEffect } from "react";
import { engine, IDLE_MS, topics, useTopic } from "../../page/engine.js";
import { lockTime } from "../../page/guards.js";
import { useSite } from "../../page/site.js";
import { keepTabRecord, tabRecord, takeTabRecord } from "../../page/tab-record.js";

/** In `sessionStorage`: the person who has chosen to stay unlocked. The choice outlasts a lock, and the record does not. */
const CHOSEN_BY = "stay-chosen-by";
const EXTEND_EVERY_MS = 60_000;

/** The last update of each worker. A call of a worker that has ended never settles, so the next worker must not wait for it. */
const turns = new WeakMap<object, Promise<unknown>>();

export function hasChosen(subject: string | undefined): boolean {
  return sessionStorage.getItem(CHOSEN_BY) === subject;
}

/** @param subject The person who wants to stay unlocked; undefined to turn it off. After a failure, it is off. */
export async function choose(subject: string | undefined): Promise<void> {
  sessionStorage.setItem(CHOSEN_BY, subject ?? "");
  try {
    await update(subject);
  } catch (thrown) {
    sessionStorage.removeItem(CHOSEN_BY);
    throw thrown;
  }
}

/** The vault's half never lasts longer than the open tab would. It can end up to a minute earlier, if the tab is not hidden first. */
export function useStayUnlocked(): void {
  const subject = useSite().user?.subject;
  const level = useTopic("level");
  useEffect(() => {
    let told = "";
    function tell(): void {
      // A change of the vault may have changed the root, and then the vault has deleted its half.
      const state = `${lockTime()} ${topics.get().revision}`;
      if (state !== told) {
        told = state;
        update(subject).catch(() => (told = ""));
      }
    }
    tell();
    const timer = setInterval(tell, EXTEND_EVERY_MS);
    document.addEventListener("visibilitychange", tell);
    return () => {
      clearInterval(timer);
      document.removeEventListener("visibilitychange", tell);
    };
  }, [subject, level]);
}

/** One update waits for the other, so the last choice stays. */
async function update(subject: string | undefined): Promise<void> {
  const worker = engine();
  const isOpen = (): boolean => engine() === worker && topics.get().stage.name === "open";
  const done = (turns.get(worker) ?? Promise.resolve()).then(async () => {
    const keepMs = Math.min(lockTime() - Date.now(), IDLE_MS);
    if (!isOpen()) {
      return;
    }
    if (!hasChosen(subject) || topics.get().level === "service" || keepMs <= 0) {
      await worker.stayUnlocked.end(takeTabRecord());
      return;
    }
    const record = await worker.stayUnlocked.keep(tabRecord(), keepMs);
    // The person may have locked meanwhile.
    if (isOpen()) {
      keepTabRecord(record);
    }
  });
  turns.set(
    worker,
    done.catch(() => undefined),
  );
  return done;
}
