import { ProblemError } from "../../bridge/problem.js";
import type { WalkPrompt } from "../../bridge/walk.js";

interface Waiting<T> {
  resolve(value: T): void;
  reject(reason: unknown): void;
}

/** Turns work that asks questions into calls that the page can make: each of them runs the work up to its next question. */
export class Dialogue {
  #page: Waiting<WalkPrompt> | undefined;
  #work: (Waiting<unknown> & { readonly name: WalkPrompt["name"] }) | undefined;
  #isCancelled = false;

  /** Runs the work up to its first question. */
  begin(work: () => Promise<void>): Promise<WalkPrompt> {
    const next = this.#next();
    work().then(
      () => this.#page?.resolve({ name: "done" }),
      (thrown: unknown) => this.#page?.reject(thrown),
    );
    return next;
  }

  /** For the work. */
  ask<T>(prompt: WalkPrompt): Promise<T> {
    return new Promise<T>((resolve, reject) => {
      this.#work = { name: prompt.name, resolve, reject };
      this.#page?.resolve(prompt);
      if (this.#isCancelled) {
        this.cancel();
      }
    });
  }

  /** For the page. An answer to another question is refused: it could be taken for a consent. */
  answer(name: WalkPrompt["name"], value: unknown): Promise<WalkPrompt> {
    const work = this.#work;
    if (work?.name !== name) {
      throw ProblemError.of("cancelled");
    }
    this.#work = undefined;
    const next = this.#next();
    work.resolve(value);
    return next;
  }

  /** Ends the work at its present or its next question, so that it zeroes its keys. */
  cancel(): void {
    this.#isCancelled = true;
    this.#work?.reject(ProblemError.of("cancelled"));
    this.#work = undefined;
  }

  #next(): Promise<WalkPrompt> {
    return new Promise((resolve, reject) => (this.#page = { resolve, reject }));
  }
}
