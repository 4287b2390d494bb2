import type { NodeOutcome } from "./outcome.js";

type Ask = (server: string) => string | Promise<string>;

interface KeptToken {
  readonly given: Promise<string>;
  text?: string;
}

/**
 * Keeps the app's tokens while calls of one account run, so that a call asks once for each server. Each call asks again, because the
 * user may log out, or log in again.
 */
export class TokenCache {
  /** Custodians, service and vault may each have a function of their own. */
  readonly #tokens = new Map<Ask, Map<string, KeptToken>>();
  #calls = 0;

  async during<T>(call: () => Promise<T>): Promise<T> {
    this.#tokens.clear();
    return this.keepFor(call);
  }

  /** For work that a call leaves in the background. */
  async keepFor<T>(work: () => Promise<T>): Promise<T> {
    this.#calls++;
    try {
      return await work();
    } finally {
      if (--this.#calls === 0) {
        this.#tokens.clear();
      }
    }
  }

  async get(ask: Ask, server: string): Promise<string> {
    if (this.#calls === 0) {
      return ask(server);
    }
    const kept = this.#tokens.get(ask) ?? new Map<string, KeptToken>();
    const token = kept.get(server) ?? { given: Promise.resolve(ask(server)) };
    this.#tokens.set(ask, kept.set(server, token));
    try {
      return (token.text = (await token.given).trim());
    } catch (thrown) {
      kept.delete(server);
      throw thrown;
    }
  }

  /** Drops a token if the server has rejected it. True if the caller should ask for another one. */
  dropIfRejected(ask: Ask, server: string, text: string, { refusal }: NodeOutcome): boolean {
    const [isRejected, kept] = [refusal?.reason === "TOKEN_REJECTED", this.#tokens.get(ask)];
    // A parallel request may have replaced it already.
    if (isRejected && kept?.get(server)?.text === text) {
      kept.delete(server);
    }
    return isRejected;
  }
}
