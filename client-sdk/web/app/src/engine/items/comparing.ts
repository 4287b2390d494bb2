import type { OpenVault } from "../account/session.js";
import { filingOf } from "./filing.js";
import type { Job, Jobs } from "./jobs.js";
import { isAmong, StoredFiles } from "./repeats.js";
import { explained } from "./upload.js";

const AT_ONCE = 4;

/**
 * Compares the waiting files that the vault may have already. It skips those that are the same, and asks about those that have changed.
 * @param fail Shows a job's failure. It throws if the others should wait too.
 * @returns The ids of the jobs whose files are new.
 */
export async function compareAll(session: OpenVault, jobs: Jobs, fail: (job: Job, thrown: unknown) => Promise<void>): Promise<number[]> {
  const waiting = jobs.all().filter(({ shown, goal }) => shown.state === "queued" && goal.repeat);
  // Another device may have changed or deleted an item. Then its file must not be skipped.
  await session.vault.refresh();
  await session.afterRefresh?.();
  const stored = new StoredFiles((await filingOf(session).list()).items);
  await jobs.followFolders();
  const fresh: number[] = [];

  async function compare(job: Job): Promise<void> {
    const { repeat, folder = "" } = job.goal;
    if (!repeat || job.cancelling.signal.aborted) {
      return;
    }
    if (await isAmong(repeat.file, stored.candidatesFor({ ...repeat, folder }), session.vault, jobs.optionsOf(job, "comparing"))) {
      jobs.skipped++;
      jobs.remove(job);
      return;
    }
    repeat.namesake = repeat.hasTwin ? undefined : stored.namesakeOf({ ...repeat, folder });
    if (repeat.namesake) {
      jobs.show(job, { state: "changed", name: [folder, repeat.name].filter(Boolean).join("/") });
    } else {
      fresh.push(job.shown.id);
    }
  }

  waiting.forEach((job) => jobs.show(job, { state: "comparing", percent: 0 }));
  try {
    for (let at = 0; at < waiting.length; at += AT_ONCE) {
      await settleAll(waiting.slice(at, at + AT_ONCE).map((job) => compare(job).catch((thrown: unknown) => fail(job, explained(thrown)))));
    }
  } finally {
    waiting.filter(({ shown }) => shown.state === "comparing").forEach((job) => jobs.show(job, { state: "queued" }));
  }
  return fresh;
}

/** Waits for all, and then throws the first failure. */
export async function settleAll(work: readonly Promise<void>[]): Promise<void> {
  await Promise.allSettled(work);
  await Promise.all(work);
}
