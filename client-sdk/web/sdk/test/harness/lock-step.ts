import { expect } from "vitest";

/** The calls that travel together in one round trip, with the number of each. */
export type Round = Record<string, number>;

const PATIENCE = { timeout: Number(process.env.TESTS_PATIENCE_S ?? 200) * 1000, interval: 10 };

/**
 * Proves that some work needs no more than a list of round trips. It holds every call until all calls of the next round have been sent, and
 * then lets only those pass. Work that needs a further round trip never ends. So the result does not depend on the machine's speed.
 */
export class LockStep {
  /** Every call so far, whether it was held or not. */
  readonly seen: string[] = [];
  #held: { name: string; release: () => void }[] = [];
  #isHeld: (name: string) => boolean = () => false;

  /** The network calls this before it delivers a call. */
  readonly pass = async (name: string): Promise<void> => {
    this.seen.push(name);
    if (this.#isHeld(name)) {
      await new Promise<void>((release) => this.#held.push({ name, release }));
    }
  };

  async untilSeen(calls: Round): Promise<void> {
    await untilAll(calls, () => this.seen, "early calls");
  }

  /** @param isFree Names calls in the background that must not be held, by the index of the round that is awaited. */
  async takes<T>(rounds: Round[], work: () => Promise<T>, isFree?: (name: string, round: number) => boolean): Promise<T> {
    const held = () => this.#held.map(({ name }) => name);
    let [at, hasEnded] = [0, false];
    this.#isHeld = (name) => !isFree?.(name, at);
    const result = work();
    result.finally(() => (hasEnded = true)).catch(() => undefined);
    try {
      for (const round of rounds) {
        await untilAll(round, held, `round trip ${at + 1}`);
        at++;
        this.#release((name) => name in round);
      }
      await expect.poll(() => hasEnded || `it still waits, beside: ${held()}`, PATIENCE).toBe(true);
      return await result;
    } finally {
      this.#isHeld = () => false;
      this.#release(() => true);
    }
  }

  #release(isDue: (name: string) => boolean): void {
    this.#held.filter(({ name }) => isDue(name)).forEach(({ release }) => release());
    this.#held = this.#held.filter(({ name }) => !isDue(name));
  }
}

async function untilAll(wanted: Round, names: () => string[], title: string): Promise<void> {
  const missing = () => Object.keys(wanted).filter((name) => names().filter((one) => one === name).length < wanted[name]!);
  await expect.poll(() => missing().length === 0 || `${title}: no ${missing()} among ${names()}`, PATIENCE).toBe(true);
}
