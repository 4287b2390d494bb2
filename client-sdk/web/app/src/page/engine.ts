/** The page's end of the worker that has the keys. */
import type { OpenIdUser } from "@custodian/client/login";
import { type Remote, transfer, wrap } from "comlink";
import { useSyncExternalStore } from "react";
import { isAtWork, willRetry } from "../bridge/at-work.js";
import { problemOf } from "../bridge/problem.js";
import { INITIAL_TOPICS, type Topics } from "../bridge/topics.js";
import type { Engine } from "../engine/engine.js";
import type { Settings } from "../settings/settings.js";
import { hasDraft } from "./drafts.js";
import { takeWorker } from "./engine-worker.js";
import { Store } from "./store.js";
import { hasMissedLock, notedLastInput, noteLockOfAllTabs, tabRecord, takeTabRecord } from "./tab-record.js";
import { noteDropped, type Unsaved, unsavedOf } from "./unsaved.js";

export type RemoteEngine = { readonly [Feature in keyof Engine]: Remote<Engine[Feature]> };

interface Started {
  readonly remote: RemoteEngine;
  topics: Topics;
  /** Ends the worker and this record of the tab. With a record, it returns the promise for {@link stopping}. */
  stop(record: string | null): Promise<void> | undefined;
  restart(): void;
}

/** The app locks after so long without input. */
export const IDLE_MS = 15 * 60_000;

const locking = new BroadcastChannel("lock");
export const topics = new Store(INITIAL_TOPICS);
let running: Started | undefined;
/** The workers that are locked, and still have work to finish. Towards the present worker, they behave like other tabs. */
export const finishing = new Store<readonly Started[]>([]);
/** If the tab stayed unlocked, this settles when the vault has deleted its half, or after a few seconds. */
export let stopping: Promise<void> | undefined;

/** Every call is a promise, and fails with a `ProblemError`. Only `entrance`, the ways in and `rescue` are there before the key is back. */
export function engine(): RemoteEngine {
  if (!running) {
    throw new TypeError("nobody is signed in");
  }
  return running.remote;
}

/** @param user Undefined for the holder of a recovery sheet who is not signed in. */
export function startEngine(settings: Settings, user: OpenIdUser | undefined): void {
  if (running && isAtWork(running.topics)) {
    finishing.set([...finishing.get(), running]);
    running.remote.life.lock(takeTabRecord()).catch(() => undefined);
  } else {
    void running?.stop(takeTabRecord());
  }
  const { port1: calling, port2: served } = new MessageChannel();
  const remote = wrap(calling) as unknown as RemoteEngine;
  const { port1: listening, port2: telling } = new MessageChannel();
  let isStopped = false;
  let ending: ReturnType<typeof setTimeout> | undefined;
  // Topics carry names, so nothing from a locked worker may reach the screen.
  const show = (next: Topics): unknown => running === started && !isStopped && topics.set(next);
  listening.onmessage = ({ data: [name, value] }: MessageEvent<[keyof Topics, unknown]>) => {
    started.topics = { ...started.topics, [name]: value };
    show({ ...topics.get(), [name]: value });
    if (running !== started) {
      // Work can have several steps, and is not busy for an instant between them.
      clearTimeout(ending);
      ending = setTimeout(() => isAtWork(started.topics) || willRetry(started.topics) || started.stop(null), 200);
    }
  };
  const fail = (thrown: unknown): unknown => show({ ...INITIAL_TOPICS, stage: { name: "unknown", problem: problemOf(thrown) } });
  function endWith(thrown: unknown): void {
    fail(thrown);
    void started.stop(running === started ? takeTabRecord() : null);
  }
  const loading = takeWorker().then((worker) => {
    worker.onerror = () => endWith(new Error("the app's worker has failed"));
    worker.onmessage = ({ data }) => endWith(data);
    worker.postMessage(served, [served]);
    return worker;
  }, endWith);
  const started: Started = {
    remote,
    topics: INITIAL_TOPICS,
    restart: () => startEngine(settings, user),
    stop(record) {
      isStopped = true;
      listening.close();
      noteDropped(unsavedOf(unkeptFiles(started.topics.transfers)));
      started.topics = INITIAL_TOPICS;
      finishing.set(finishing.get().filter((other) => other !== started));
      // A worker's memory is not wiped when it ends. So it zeroes its keys first, unless it hangs.
      const ended = new Promise<void>((end) => {
        remote.life.forget(record).then(end, end);
        setTimeout(end, record ? 5000 : 2000);
      });
      void ended.then(async () => (await loading)?.terminate());
      return record ? ended : undefined;
    },
  };
  running = started;
  topics.set(INITIAL_TOPICS);
  remote.life
    .start(settings, user, transfer(telling, [telling]))
    .then(() => user && enter(remote))
    // A tab that looks locked must not open at the next reload.
    .then((isOpen) => isOpen === false && takeTabRecord())
    .catch(fail);
}

/** A reload is no input. So the tab's record lasts only until the tab would have locked. */
async function enter({ life }: RemoteEngine): Promise<boolean> {
  const keepMs = hasMissedLock() ? 0 : IDLE_MS - Math.abs(Date.now() - notedLastInput());
  return keepMs > 0 ? life.enter(tabRecord(), keepMs) : life.enter(takeTabRecord(), 0);
}

/** Replaces the worker with one that has no keys. The former one answers no new call, and ends when its work has ended. */
export function lock(): void {
  noteDropped(unsavedOf([], hasDraft()));
  running?.restart();
}

/** For the button "Lock". A tab that is only idle locks itself alone. */
export function lockAllTabs(): void {
  locking.postMessage(undefined);
  lock();
  noteLockOfAllTabs();
}

export function onLockInOtherTab(listener: () => void, signal: AbortSignal): void {
  locking.addEventListener("message", listener, { signal });
}

/** What a sign-out or a reload would drop. */
export function unsavedNow(): Unsaved {
  const names = [running, ...finishing.get()].flatMap((worker) => unkeptFiles(worker?.topics.transfers));
  return unsavedOf(names, hasDraft());
}

/** Whether a sign-out or a reload would interrupt work, or drop files. */
export function hasUnfinishedWork(): boolean {
  return topics.get().busy > 0 || finishing.get().length > 0 || unsavedNow().files > 0;
}

/** Ends all workers for good, and interrupts their work. Do this before a reload: a person can refuse that. */
export function stopEngine(): void {
  noteDropped(unsavedOf([], hasDraft()));
  finishing.get().forEach((worker) => void worker.stop(null));
  stopping = running?.stop(takeTabRecord());
  topics.set(INITIAL_TOPICS);
}

/** The names of the files to store that only the worker knows of. */
export function unkeptFiles(transfers: Topics["transfers"]): string[] {
  return transfers?.open.filter(({ isUpload, isKept }) => isUpload && !isKept).map(({ name }) => name) ?? [];
}

export function useTopic<Name extends keyof Topics>(name: Name): Topics[Name] {
  return useSyncExternalStore(topics.subscribe, () => topics.get()[name]);
}
