/** Collects the results of tasks that run at once, so that a caller can go on as soon as it has enough of them. */
export class Arrivals<T> {
  /** The results so far, in the order in which they came. */
  readonly results: T[] = [];
  readonly #running = new Set<Promise<void>>();

  /** @param tasks They must not throw. */
  constructor(tasks: readonly Promise<T>[]) {
    this.add(tasks);
  }

  add(tasks: readonly Promise<T>[]): void {
    for (const task of tasks) {
      const running = task.then((result) => {
        this.results.push(result);
        this.#running.delete(running);
      });
      this.#running.add(running);
    }
  }

  /** Ends when the condition holds, or when all tasks have ended. It asks again after each result. */
  async until(isEnough: () => boolean): Promise<void> {
    while (!isEnough() && this.#running.size > 0) {
      await Promise.race(this.#running);
    }
  }

  async all(): Promise<T[]> {
    await Promise.all(this.#running);
    return this.results;
  }
}
