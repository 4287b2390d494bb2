import { Code, ConnectError } from "@connectrpc/connect";

/** The time that a byte earns. A transfer must keep up 1 kB a second, because several of them may share a line of 64 kbit/s. */
const MS_FOR_EACH_BYTE = 1;

/** A longer timer would fire at once. */
export const LONGEST_TIMER_MS = 2 ** 31 - 1;

/**
 * Ends a call that has stalled. Each byte that arrives earns time, and a call can save up no more than the allowed silence. So a slow
 * transfer may take hours, while a trickle ends almost as soon as a silence.
 */
export class StallGuard {
  /** Why the call was ended. In React Native, a signal has no reason. */
  reason: ConnectError | undefined;
  readonly #end = new AbortController();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #deadline = 0;
  #suspendedAt: number | undefined;

  constructor(
    readonly silenceMs: number,
    private readonly caller: AbortSignal | undefined,
  ) {
    this.#set(silenceMs);
    // Safari has `AbortSignal.any` only from 17.4.
    caller?.addEventListener("abort", this.#cancel);
    if (caller?.aborted) {
      this.#cancel();
    }
  }

  get signal(): AbortSignal {
    return this.#end.signal;
  }

  /** Allows a longer silence once. */
  allow(ms: number): void {
    this.#set(this.#leftMs + ms);
  }

  /** `fetch` does not show how a request moves, so its bytes earn their time in advance. */
  sent(bytes: number): void {
    this.allow(bytes * MS_FOR_EACH_BYTE);
  }

  received(bytes: number): void {
    this.allow(Math.max(0, Math.min(bytes * MS_FOR_EACH_BYTE, this.silenceMs - this.#leftMs)));
  }

  /** Stops the clock while the device itself is busy, until the returned function is called. Bytes still earn time meanwhile. */
  suspend(): () => void {
    clearTimeout(this.#timer);
    this.#suspendedAt = performance.now();
    return () => {
      const leftMs = this.#leftMs;
      this.#suspendedAt = undefined;
      this.#set(leftMs);
    };
  }

  dispose(): void {
    this.caller?.removeEventListener("abort", this.#cancel);
    this.#end.abort();
    clearTimeout(this.#timer);
  }

  get #leftMs(): number {
    return this.#deadline - (this.#suspendedAt ?? performance.now());
  }

  #set(leftMs: number): void {
    clearTimeout(this.#timer);
    this.#deadline = (this.#suspendedAt ?? performance.now()) + leftMs;
    if (!this.signal.aborted && this.#suspendedAt === undefined) {
      // Node prints a warning for a negative time.
      const ms = Math.max(0, Math.min(leftMs, LONGEST_TIMER_MS));
      this.#timer = setTimeout(() => this.#abort("the server is silent", Code.DeadlineExceeded), ms);
    }
  }

  readonly #cancel = (): void => this.#abort("the call is cancelled", Code.Canceled);

  #abort(why: string, code: Code): void {
    this.reason ??= new ConnectError(why, code);
    this.#end.abort(this.reason);
  }
}
