import { type FiledItem, folderPathFrom, FreeNames } from "@custodian/client/folders";
import type { AttributeId, VaultItem } from "@custodian/client/vault";
import { type ProblemKind, problemOf } from "../../bridge/problem.js";
import type { Transfer } from "../../bridge/topics.js";
import type { OpenVault } from "../account/session.js";
import type { Arrival } from "./arrivals.js";
import { compareAll, settleAll } from "./comparing.js";
import { filingOf, type Listing } from "./filing.js";
import { type FilingGoal, isRunning, type Job, Jobs } from "./jobs.js";
import { tidy } from "./names.js";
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

/** A hidden tab's timer runs only this often. */
const LONGEST_PAUSE_MS = 60_000;

/** Uploads, one batch after the other, and downloads. They run in the worker, whatever screen the person is on. */
export class Transfers {
  readonly #jobs: Jobs;
  #pause: ReturnType<typeof setTimeout> | undefined;
  #isSending = false;
  #shouldLook = false;
  /** The items that were stored since the last check of their places. */
  readonly #arrived = new Set<Arrival>();
  /** The items that this tab has told the index to expect. */
  readonly #expected = new Set<AttributeId>();

  constructor(private readonly session: OpenVault) {
    this.#jobs = new Jobs(session);
  }

  /** A file that its folder may have already is compared first. In a vault without folders, a file keeps its path as its name. */
  async add(files: readonly NewFile[], into: string): Promise<void> {
    // Without a network, the files must still wait in the list.
    const { items, canFile = true } = await this.#list().catch((): Partial<Listing> => ({}));
    const [stored, names] = [new StoredFiles(items ?? []), this.#freeNames(items ?? [])];
    const wishes = files.map(({ file, folders }) => {
      const folder = canFile ? folderPathFrom([...into.split("/"), ...folders]) : "";
      const wish = { file, folder, name: tidy(canFile ? file.name : [...folders, file.name].join("/")) };
      return { wish, isNew: items !== undefined && !names.has(wish) && stored.candidatesFor(wish).length === 0 };
    });
    const places = wishes.map(({ wish }) => FreeNames.keyOf(wish));
    for (const { wish, isNew } of wishes) {
      const goal = { id: this.session.vault.newId(), folder: wish.folder, target: wish.folder === "" ? undefined : into };
      if (isNew) {
        this.#queueNew(wish, goal, names);
      } else {
        const hasTwin = places.indexOf(FreeNames.keyOf(wish)) !== places.lastIndexOf(FreeNames.keyOf(wish));
        this.#queue(new Upload({ file: wish.file, card: { name: wish.name } }), { ...goal, repeat: { ...wish, hasTwin } });
      }
    }
    if (this.#isSending) {
      // The running upload may take long, and the person may rename the folder meanwhile. After a failure, the next upload tries again.
      void this.#expect().catch(() => undefined);
    }
    this.#goOn();
  }

  /** Stores files that the comparison has not found in the vault. A version of an item that is gone by now becomes a new item. */
  async storeChanged(ids: readonly number[], as: "version" | "copy"): Promise<void> {
    const { items } = await this.#list();
    const names = this.#freeNames(items);
    for (const job of this.#jobs.find(ids)) {
      const { repeat, ...goal } = job.goal;
      const seen = as === "version" ? repeat?.namesake : undefined;
      const item = seen && items.find(({ id }) => id === seen.id);
      if (repeat && item) {
        this.#queueVersion({ ...item, version: seen.version }, repeat.file);
      } else if (repeat) {
        this.#queueNew(repeat, goal, names);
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
    const versions = this.#jobs.all().filter(({ goal }) => goal.id === item);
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
      job.upload.isInsisted ||= job.shown.state === "superseded" || job.shown.state === "removed";
      if (job.shown.problem?.kind === "folderGone") {
        job.goal.target = "";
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
    const job = this.#jobs.add(card.name, size, "downloading", { id });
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

  async #list(): Promise<Listing> {
    await this.#jobs.followFolders();
    return filingOf(this.session).list();
  }

  #queue(upload: Upload, goal: FilingGoal): void {
    this.#jobs.add(upload.name, upload.size, stateOf(upload), goal, upload);
  }

  #queueNew({ file, name: wish }: Omit<IncomingFile, "folder">, goal: FilingGoal, names: FreeNames): void {
    const name = names.take(wish, goal.folder);
    this.#queue(new Upload({ file, id: goal.id, card: { name, file: tidy(file.name) } }), { ...goal, isNumbered: name !== wish });
  }

  #queueVersion({ id, version, name }: FiledItem, file: File): void {
    const card = { name: name || tidy(file.name), file: tidy(file.name) };
    this.#queue(new Upload({ file, card, attribute: id, seen: version }), { id });
  }

  /** The files that are on their way have their names already. */
  #freeNames(items: readonly FiledItem[]): FreeNames {
    const coming = this.#jobs
      .all()
      .flatMap(({ shown: { name }, goal: { folder, repeat } }) => (folder === undefined || repeat ? [] : { name, folder }));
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
      this.#pause = setTimeout(() => this.#goOn(), Math.min(5000 * 2 ** this.#jobs.failedTries++, LONGEST_PAUSE_MS));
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
      for (const waiting of found.filter(({ id }) => !known.has(id))) {
        this.#queue(new Upload(waiting), { id: waiting.attribute, folder: waiting.state === "newAttribute" ? "" : undefined });
      }
    }
    await this.#expect();
    if (this.#queued().length === 0) {
      // The last upload may have been cancelled or skipped, or the check may have failed.
      await this.#settle();
      await this.#expect();
    }
    // The comparison comes last, so that it also sees the files that were on their way.
    return this.#queued()[0] ?? this.#jobs.all().find(({ shown }) => shown.state === "queued");
  }

  #queued(): Job[] {
    return this.#jobs.all().filter(({ shown, goal }) => shown.state === "queued" && !goal.repeat && goal.target === undefined);
  }

  /** Files the waiting new items before any of them is sent. Throws if all uploads should wait. */
  async #expect(): Promise<void> {
    const unfiled = (): Job[] => this.#jobs.all().filter(({ shown, goal }) => shown.state === "queued" && goal.target !== undefined);
    for (let target = unfiled()[0]?.goal.target; target !== undefined; target = unfiled()[0]?.goal.target) {
      const jobs = unfiled().filter(({ goal }) => goal.target === target);
      const goals = jobs.map(({ goal }) => goal);
      goals.forEach(({ id }) => this.#expected.add(id));
      try {
        await filingOf(this.session).expect(goals, target);
        goals.forEach((goal) => (goal.target = undefined));
      } catch (thrown) {
        await settleAll(jobs.map(async (job) => job.upload && this.#fail(job, job.upload, thrown)));
      }
    }
  }

  /** Checks the places and names of the stored items, and tells the index which items will not come. */
  async #settle(): Promise<void> {
    const open = new Set(this.#jobs.all().map(({ goal }) => goal.id));
    const ended = [...this.#expected].filter((id) => !open.has(id));
    const arrived = [...this.#arrived];
    if (arrived.length + ended.length > 0) {
      const filing = filingOf(this.session);
      await (await filing.folders()).refresh();
      const numbered = await filing.settle(arrived, ended);
      this.#jobs.numbered.push(...numbered);
      arrived.forEach((arrival) => this.#arrived.delete(arrival));
      ended.forEach((id) => this.#expected.delete(id));
    }
  }

  /** A new version carries the name that the item has by now. False if the person must first hear that the item is in the trash. */
  async #aim({ goal }: Job, upload: Upload): Promise<boolean> {
    const item = await filingOf(this.session).find(goal.id);
    goal.name = undefined;
    if (item?.name) {
      upload.rename(item.name);
    }
    return !item || !("trashed" in item) || upload.isInsisted;
  }

  /** Sends this upload, and with a small file also other small ones. Throws if the other uploads should wait too. */
  async #send(first: Job, firstUpload: Upload): Promise<void> {
    const { waiting, isSmallAndNew } = firstUpload;
    if (first.goal.folder === undefined && !(await this.#aim(first, firstUpload))) {
      this.#jobs.show(first, { state: "removed" });
      return;
    }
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
          this.#arrived.add(job.goal);
          this.#expected.delete(job.goal.id);
        }
      }
    });
    if (stored.length > 0) {
      this.#jobs.numbered.push(...stored.flatMap(({ goal, shown }) => (goal.isNumbered ? shown.name : [])));
      // The uploads are stored, so a failure must not send them again. The next upload does not wait for the check.
      const settling = this.#settle().catch(() => undefined);
      if (this.#queued().every((job) => stored.includes(job))) {
        await settling;
      }
      stored.forEach((job) => this.#jobs.remove(job));
      this.#jobs.stored += stored.length;
      this.#jobs.failedTries = 0;
    }
    await settleAll(failed.map((failure) => this.#fail(...failure)));
  }

  async #compare(): Promise<void> {
    const fresh = await compareAll(this.session, this.#jobs, async (job, thrown) => job.upload && this.#fail(job, job.upload, thrown));
    await this.storeChanged(fresh, "copy");
    this.#jobs.failedTries = 0;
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
