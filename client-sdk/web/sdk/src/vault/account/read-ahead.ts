import type { GetIndexResponse } from "../../generated/custodian/vault/v1/vault_pb.js";
import type { OpenAnswer } from "./open-answer.js";

/** An account's encrypted list and folders, on their way to a device that has no root yet. One opening can use them. */
export class ReadAhead {
  #answer: Promise<OpenAnswer | undefined> | undefined;
  #index: Promise<GetIndexResponse | undefined> | undefined;

  /** @internal */
  constructor(answer: Promise<OpenAnswer | undefined>, index?: Promise<GetIndexResponse | undefined>) {
    // After a failure, the opening asks by itself.
    this.#answer = answer.catch(() => undefined);
    this.#index = index;
  }

  /** @internal */
  async take(): Promise<OpenAnswer | undefined> {
    const answer = this.#answer;
    this.#answer = undefined;
    return answer;
  }

  /** @internal */
  takeIndex(): Promise<GetIndexResponse | undefined> | undefined {
    const index = this.#index;
    this.#index = undefined;
    return index;
  }
}
