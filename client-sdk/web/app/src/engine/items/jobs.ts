import type { TransferOptions } from "@custodian/client/vault";
import type { Problem } from "../../bridge/problem.js";
import type { Transfer } from "../../bridge/topics.js";
import type { OpenVault } from "../account/session.js";
import type { Arrival } from "./arrivals.js";
import { filingOf } from "./filing.js";
import type { Repeat } from "./repeats.js";
import type { Upload } from "./upload.js";

/** What the index must say once an upload is stored. */
export interface FilingGoal extends Arrival {
  /** Until the index expects the item: the folder that the person has added it to. */
  target?: string;
  /** The name on its card has a number, because the file's name was taken. */
  readonly isNumbered?: boolean;
  /** The vault may have this file already. Such a job is never sent: it is skipped, or another job replaces it. */
  readonly repeat?: Repeat;
}

export interface Job {
  shown: Omit<Transfer, "isUpload" | "isKept">;
  /** Undefined for a download. */
  readonly upload: Upload | undefined;
  readonly cancelling: AbortController;
  readonly goal: FilingGoal;
}

/** The page gets the whole list each time, so it hears of progress only this often. */
const SHOWING_MS = 100;

/** The open transfers, as the page sees them. */
export class Jobs {
  stored = 0;
  skipped = 0;
  numbered: string[] = [];
  hold: Problem | undefined;
  failedTries = 0;
  readonly #open = new Map<number, Job>();
  #lastId = 0;
  #showing: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly session: OpenVault) {}

  all(): Job[] {
    return [...this.#open.values()];
  }

  find(ids: readonly number[]): Job[] {
    return ids.flatMap((id) => this.#open.get(id) ?? []);
  }

  add(name: string, size: number, state: Transfer["state"], goal: FilingGoal, upload?: Upload): Job {
    if (this.#open.size === 0) {
      this.stored = this.skipped = 0;
      this.numbered = [];
    }
    const job = { shown: { id: ++this.#lastId, name, size, state, percent: 0 }, upload, goal, cancelling: new AbortController() };
    this.#open.set(job.shown.id, job);
    return job;
  }

  remove({ shown }: Job): void {
    this.#open.delete(shown.id);
  }

  /** The index knows where the folder of a waiting file has moved. */
  async followFolders(): Promise<void> {
    const folders = await filingOf(this.session).folders();
    this.all().forEach(({ goal }) => (goal.folder = folders.expectedIn(goal.id) ?? goal.folder));
  }

  /** @param state The job keeps it through all stages. */
  optionsOf(job: Job, state?: Transfer["state"]): TransferOptions {
    return {
      signal: job.cancelling.signal,
      progress: ({ stage, bytes, total }) => {
        const now = { state: state ?? stage, percent: Math.floor((100 * bytes) / total) };
        if (now.state !== job.shown.state || now.percent !== job.shown.percent) {
          this.show(job, now);
        }
      },
    };
  }

  show(job: Job, change: Partial<Job["shown"]>): void {
    job.shown = { ...job.shown, ...change };
    this.#showing ??= setTimeout(() => this.publish(), SHOWING_MS);
  }

  publish(): void {
    clearTimeout(this.#showing);
    this.#showing = undefined;
    const open = this.all().map(({ shown, upload }) => ({ ...shown, isUpload: !!upload, isKept: !!upload?.waiting }));
    const { stored, skipped, numbered, hold, failedTries } = this;
    this.session.account.publish("transfers", { open, stored, skipped, numbered, hold, failedTries });
  }
}

export function isRunning({ shown }: Job): boolean {
  return !["queued", "failed", "superseded", "removed", "changed"].includes(shown.state);
}
