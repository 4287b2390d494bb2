/** The page's end of the worker that has the keys. */
import type { OpenIdUser } from "@custodian/client/login";
import { type Remote, transfer, wrap } from "comlink";
import { useSyncExternalStore } from "react";
import { problemOf } from "../bridge/problem.js";
import { INITIAL_TOPICS, type Topics } from "../bridge/topics.js";
import type { Engine } from "../engine/engine.js";
import type { Settings } from "../settings/settings.js";
import { hasDraft } from "./drafts.js";
import { takeWorker } from "./engine-worker.js";
import { Store } from "./store.js";
import { hasMissedLock, notedLastInput, noteLockOfAllTabs, tabRecord, takeTabRecord } from "./tab-record.js";
import { noteDropped, type Unsaved } from "./unsaved.js";

export type RemoteEngine = { readonly [Feature in keyof Engine]: Remote<Engine[Feature]> };

/** The app locks after so long without input. */
export const IDLE_MS = 15 * 60_000;

const locking = new BroadcastChannel("lock");
export const topics = new Store(INITIAL_TOPICS);
let running: { readonly remote: RemoteEngine; stop(): Promise<void> | undefined; restart(): void } | undefined;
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
  void running?.stop();
  const { port1: calling, port2: served } = new MessageChannel();
  const remote = wrap(calling) as unknown as RemoteEngine;
  const { port1: listening, port2: telling } = new MessageChannel();
  listening.onmessage = ({ data: [name, value] }: MessageEvent<[keyof Topics, unknown]>) => topics.set({ ...topics.get(), [name]: value });
  const fail = (thrown: unknown): void => topics.set({ ...INITIAL_TOPICS, stage: { name: "unknown", problem: problemOf(thrown) } });
  function endWith(thrown: unknown): void {
    if (running?.remote === remote) {
      stopEngine();
      fail(thrown);
    }
  }
  const loading = takeWorker().then((worker) => {
    worker.onerror = () => endWith(new Error("the app's worker has failed"));
    worker.onmessage = ({ data }) => endWith(data);
    worker.postMessage(served, [served]);
    return worker;
  }, endWith);
  running = {
    remote,
    restart: () => startEngine(settings, user),
    stop() {
      listening.close();
      // A worker's memory is not wiped when it ends. So it zeroes its keys first, unless it hangs.
      const record = takeTabRecord();
      const ended = new Promise<void>((end) => {
        remote.life.forget(record).then(end, end);
        setTimeout(end, record ? 5000 : 2000);
      });
      void ended.then(async () => (await loading)?.terminate());
      return record ? ended : undefined;
    },
  };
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

/** Ends the worker with all its keys, and starts one that has none. */
export function lock(): void {
  noteDropped(unsavedNow());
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

/** What a lock or a reload would drop. */
export function unsavedNow(): Unsaved {
  const names = unkeptFiles(topics.get().transfers);
  return { files: names.length, names, hasDraft: hasDraft() };
}

/** Ends the worker for good. Do this before a reload: a person can refuse that. */
export function stopEngine(): void {
  stopping = running?.stop();
  topics.set(INITIAL_TOPICS);
}

/** The names of the files to store that only the worker knows of. */
export function unkeptFiles(transfers: Topics["transfers"]): string[] {
  return transfers?.open.filter(({ isUpload, isKept }) => isUpload && !isKept).map(({ name }) => name) ?? [];
}

export function useTopic<Name extends keyof Topics>(name: Name): Topics[Name] {
  return useSyncExternalStore(topics.subscribe, () => topics.get()[name]);
}
