import { type FiledItem, folderPathFrom } from "@custodian/client/folders";
import type { AttributeId, VaultItem } from "@custodian/client/vault";
import { type ProblemKind, problemOf } from "../../bridge/problem.js";
import type { Transfer } from "../../bridge/topics.js";
import type { OpenVault } from "../account/session.js";
import { compareAll, settleAll } from "./comparing.js";
import { filingOf, type Listing } from "./filing.js";
import { type FilingGoal, isRunning, type Job, Jobs } from "./jobs.js";
import { FreeNames, placeOf, tidy } from "./names.js";
import { type IncomingFile, StoredFiles } from "./repeats.js";
import { Upload } from "./upload.js";

export interface NewFile {
  readonly file: File;
  /** The names of the folders in which it came, the highest first. */
  readonly folders: readonly string[];
}

/** These would stop the next file too, and they pass. */
const HOLDING: readonly ProblemKind[] = [
  "offline",
  "vault.unavailable",
  "vault.contended",
  "login.ended",
  "login.unavailable",
  "notLoaded",
];

/** The app locks itself only during a pause. So the longest one lasts a minute, which is how often a hidden tab's timer runs. */
const LONGEST_PAUSE_MS = 60_000;

/** Each write sends the whole index. So new items are filed this often, and after the last one. */
const FILING_MS = 10_000;

/** Uploads, one batch after the other, and downloads. They run in the worker, whatever screen the person is on. */
export class Transfers {
  readonly #jobs: Jobs;
  #pauses = 0;
  #pause: ReturnType<typeof setTimeout> | undefined;
  #isSending = false;
  #shouldLook = false;
  #filed = 0;

  constructor(private readonly session: OpenVault) {
    this.#jobs = new Jobs(session);
  }

  /** A file that its folder may have already is compared first. In a vault without folders, a file keeps its path as its name. */
  async add(files: readonly NewFile[], into: string): Promise<void> {
    // Without a network, the files must still wait in the list.
    const { items, canFile = true } = await filingOf(this.session)
      .list()
      .catch((): Partial<Listing> => ({}));
    const [stored, names] = [new StoredFiles(items ?? []), this.#freeNames(items ?? [])];
    const wishes = files.map(({ file, folders }) => {
      const folder = canFile ? folderPathFrom([...into.split("/"), ...folders]) : "";
      const wish = { file, folder, name: tidy(canFile ? file.name : [...folders, file.name].join("/")) };
      return { wish, isNew: items !== undefined && !names.has(wish) && stored.candidatesFor(wish).length === 0 };
    });
    const places = wishes.map(({ wish }) => placeOf(wish));
    for (const { wish, isNew } of wishes) {
      if (isNew) {
        this.#queueNew(wish, names);
      } else {
        const hasTwin = places.indexOf(placeOf(wish)) !== places.lastIndexOf(placeOf(wish));
        this.#queue(new Upload({ file: wish.file, card: { name: wish.name } }), { repeat: { ...wish, hasTwin } });
      }
    }
    this.#goOn();
  }

  /** Stores files that the comparison has not found in the vault. A version of an item that is gone by now becomes a new item. */
  async storeChanged(ids: readonly number[], as: "version" | "copy"): Promise<void> {
    const { items } = await filingOf(this.session).list();
    const names = this.#freeNames(items);
    for (const job of this.#jobs.find(ids)) {
      const { repeat } = job.goal;
      const seen = as === "version" ? repeat?.namesake : undefined;
      const item = seen && items.find(({ id }) => id === seen.id);
      if (repeat && item) {
        this.#queueVersion({ ...item, version: seen.version }, repeat.file);
      } else if (repeat) {
        this.#queueNew(repeat, names);
      }
      this.#jobs.remove(job);
    }
    this.#goOn();
  }

  addVersion(item: FiledItem, file: File): void {
    this.#queueVersion(item, file);
    this.#goOn();
  }

  /** A version that is on its way has the former name on its card, and would bring that back. */
  noteName(item: AttributeId, name: string): void {
    const versions = this.#jobs.all().filter(({ goal }) => goal.item === item);
    versions.forEach(({ goal }) => (goal.name = name));
  }

  /** Goes on with the uploads that wait, also with those of a tab that has ended. */
  wake(): void {
    this.#shouldLook = !this.session.vault.isOpenedWithSheet;
    this.#goOn();
  }

  /** Sends an upload that has failed or is outdated. */
  retry(id: number): void {
    const [job] = this.#jobs.find([id]);
    if (job?.upload && !isRunning(job)) {
      if (job.shown.state === "superseded") {
        job.upload.insist();
      }
      this.#jobs.show(job, { state: "queued", problem: undefined });
      this.#goOn();
    }
  }

  /** Ends transfers, and deletes their copies from this device. */
  async cancel(ids: readonly number[]): Promise<void> {
    const jobs = this.#jobs.find(ids);
    jobs.forEach((job) => this.#jobs.remove(job));
    jobs.forEach(({ cancelling }) => cancelling.abort());
    this.#jobs.publish();
    for (const job of jobs.filter((job) => !isRunning(job))) {
      await job.upload?.discard(this.session.vault);
    }
  }

  async cancelAll(): Promise<void> {
    return this.cancel(this.#jobs.all().map(({ shown }) => shown.id));
  }

  /**
   * @param target The file that the person has chosen. It takes the content piece by piece.
   * @returns The content, which is empty with a target. Undefined if the download was cancelled, or the list shows its failure.
   */
  async download({ id, version, card, size }: VaultItem, target?: FileSystemFileHandle): Promise<Blob | undefined> {
    const job = this.#jobs.add(card.name, size, "downloading");
    this.#jobs.publish();
    let into: FileSystemWritableFileStream | undefined;
    try {
      const { data } = await this.session.account.busy(async () => {
        into = await target?.createWritable();
        return this.session.vault.getVersion(id, version, { ...this.#jobs.optionsOf(job), into });
      });
      this.#jobs.remove(job);
      this.#jobs.publish();
      return data;
    } catch (thrown) {
      this.#jobs.show(job, { state: "failed", problem: problemOf(thrown) });
      await into?.abort().catch(() => undefined);
      return undefined;
    }
  }

  #queue(upload: Upload, goal?: FilingGoal): void {
    this.#jobs.add(upload.name, upload.size, stateOf(upload), upload, goal);
  }

  #queueNew({ file, folder, name }: IncomingFile, names: FreeNames): void {
    this.#queue(new Upload({ file, card: { name: names.take(name, folder), file: tidy(file.name) } }), { folder });
  }

  #queueVersion({ id, version, name }: FiledItem, file: File): void {
    const card = { name: name || tidy(file.name), file: tidy(file.name) };
    this.#queue(new Upload({ file, card, attribute: id, seen: version }), { item: id });
  }

  /** The files that are on their way have their names already. */
  #freeNames(items: readonly FiledItem[]): FreeNames {
    const coming = this.#jobs.all().flatMap(({ shown: { name }, goal: { folder } }) => (folder === undefined ? [] : { name, folder }));
    return new FreeNames([...items, ...coming]);
  }

  #goOn(): void {
    clearTimeout(this.#pause);
    this.#jobs.hold = undefined;
    this.#jobs.publish();
    if (!this.#isSending) {
      void this.#sendAll();
    }
  }

  async #sendAll(): Promise<void> {
    this.#isSending = true;
    try {
      for (let next = await this.#next(); next?.upload; next = await this.#next()) {
        await (next.goal.repeat ? this.session.account.busy(() => this.#compare()) : this.#send(next, next.upload));
      }
    } catch (thrown) {
      this.#jobs.hold = problemOf(thrown);
      this.#pause = setTimeout(() => this.#goOn(), Math.min(5000 * 2 ** this.#pauses++, LONGEST_PAUSE_MS));
    } finally {
      this.#isSending = false;
      this.#jobs.publish();
    }
  }

  /** It looks only between two uploads. Otherwise it could take a file that has just been cancelled for one that waits. */
  async #next(): Promise<Job | undefined> {
    if (this.#shouldLook) {
      this.#shouldLook = false;
      const known = new Set(this.#jobs.all().map(({ upload }) => upload?.waiting?.id));
      const found = await this.session.vault.listWaitingUploads();
      found.filter(({ id }) => !known.has(id)).forEach((waiting) => this.#queue(new Upload(waiting)));
    }
    if (this.#queued().length === 0) {
      // The last upload may have been cancelled, or its filing may have failed.
      await filingOf(this.session).edit([]);
    }
    // The comparison comes last, so that it also sees the files that were on their way.
    return this.#queued()[0] ?? this.#jobs.all().find(({ shown }) => shown.state === "queued");
  }

  #queued(): Job[] {
    return this.#jobs.all().filter(({ shown, goal }) => shown.state === "queued" && !goal.repeat);
  }

  /** The upload is stored, so a failure must not send it again. The next write files the item. */
  async #file({ item, name }: FilingGoal): Promise<void> {
    const edits = item && name ? [{ kind: "rename" as const, item, name }] : [];
    if (edits.length > 0 || this.#queued().length === 0 || Date.now() - this.#filed > FILING_MS) {
      await filingOf(this.session)
        .edit(edits)
        .catch(() => undefined);
      this.#filed = Date.now();
    }
  }

  /** Sends this upload, and with a small file also other small ones. Throws if the other uploads should wait too. */
  async #send(first: Job, { waiting, isSmallAndNew }: Upload): Promise<void> {
    const jobs = isSmallAndNew ? this.#queued().filter(({ upload }) => upload?.isSmallAndNew) : [first];
    const sendings = jobs.flatMap((job) => (job.upload ? { job, upload: job.upload, options: this.#jobs.optionsOf(job) } : []));
    this.#jobs.show(first, { state: waiting ? "uploading" : "encrypting", percent: 0 });
    const stored: Job[] = [];
    const failed: [Job, Upload, thrown: unknown][] = [];
    await this.session.change(async (vault) => {
      const outcomes = await Upload.sendSome(vault, sendings);
      for (const [at, { job, upload }] of sendings.entries()) {
        const outcome = outcomes[at];
        if (outcome?.status === "rejected") {
          failed.push([job, upload, outcome.reason]);
        } else if (outcome) {
          stored.push(job);
          if (job.goal.folder) {
            filingOf(this.session).fileLater(outcome.value.id, job.goal.folder);
          }
        }
      }
    });
    if (stored.length > 0) {
      await this.#file(first.goal);
      stored.forEach((job) => this.#jobs.remove(job));
      this.#jobs.stored += stored.length;
      this.#pauses = 0;
    }
    await settleAll(failed.map((failure) => this.#fail(...failure)));
  }

  async #compare(): Promise<void> {
    const fresh = await compareAll(this.session, this.#jobs, async (job, thrown) => job.upload && this.#fail(job, job.upload, thrown));
    await this.storeChanged(fresh, "copy");
    this.#pauses = 0;
  }

  /** Throws if the other uploads should wait too. */
  async #fail(job: Job, upload: Upload, thrown: unknown): Promise<void> {
    const problem = problemOf(thrown);
    if (job.cancelling.signal.aborted) {
      await upload.discard(this.session.vault);
    } else if (problem.kind === "vault.outdated" && !upload.waiting) {
      this.#jobs.show(job, { state: "superseded" });
    } else if (problem.kind === "vault.outdated") {
      // The next look finds it again, as one to ask about.
      this.#jobs.remove(job);
      this.#shouldLook = true;
    } else if (HOLDING.includes(problem.kind)) {
      this.#jobs.show(job, { state: stateOf(upload) });
      throw thrown;
    } else {
      this.#jobs.show(job, { state: "failed", problem });
    }
  }
}

function stateOf({ waiting }: Upload): Transfer["state"] {
  return waiting?.state === "superseded" || waiting?.state === "removed" ? waiting.state : "queued";
}
