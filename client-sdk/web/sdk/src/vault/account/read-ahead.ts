import type { OpenAnswer } from "./open-answer.js";

/** An account's encrypted list, on its way to a new device that has no root yet. One opening can use it. */
export class ReadAhead {
  #answer: Promise<OpenAnswer | undefined> | undefined;

  /** @internal */
  constructor(answer: Promise<OpenAnswer | undefined>) {
    // After a failure, the opening asks by itself.
    this.#answer = answer.catch(() => undefined);
  }

  /** @internal */
  async take(): Promise<OpenAnswer | undefined> {
    const answer = this.#answer;
    this.#answer = undefined;
    return answer;
  }
}
