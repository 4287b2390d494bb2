/** A line that breaks at the worst moment: a request reaches its server, its answer is dropped, and every later request is cut. */
import type { Request, Route } from "playwright-core";
import { isCall } from "./calls.js";
import { eventually } from "./items.js";
import type { Tab } from "./tab.js";

const CALLS = /\/custodian\.[\w.]+\/\w+$/;

export interface BrokenLine {
  /** Resolves once a server has answered the call, and the answer is dropped. */
  lost(): Promise<void>;
  /** Brings the line back. */
  repair(): Promise<void>;
  /** Brings the line back right after this press. Until then, calls wait, so that no answer changes the screen before the press. */
  repairWith(press: () => Promise<unknown>): Promise<void>;
}

export interface Loss {
  /** The method that must have been called before. */
  readonly after?: string;
  /** Delivers a call in place of the real server. */
  readonly deliver?: (call: Request) => Promise<unknown>;
}

/**
 * Loses the answer to the next call of a method, such as `Change`. If that call goes to several servers, it reaches each of them. The app's
 * own files still load.
 */
export async function loseAnswer({ page }: Tab, method: string, { after, deliver }: Loss = {}): Promise<BrokenLine> {
  const reached = new Map<string, Promise<unknown>>();
  let isDue = after === undefined;
  let repaired: Promise<unknown> | undefined;
  async function handle(route: Route): Promise<void> {
    if (repaired) {
      return repaired.then(() => route.fallback());
    }
    const call = route.request();
    if (isDue && isCall(call, method) && !reached.has(call.url())) {
      reached.set(call.url(), deliver?.(call) ?? route.fetch());
    }
    isDue ||= isCall(call, after);
    await reached.get(call.url());
    return reached.size > 0 ? route.abort() : route.fallback();
  }
  await page.context().route(CALLS, handle);
  return {
    async lost() {
      await eventually(() => reached.size).toBeGreaterThan(0);
      await Promise.all(reached.values());
    },
    // The route stays. If it were removed, Playwright would release the calls whose answers are still to be dropped.
    async repair() {
      repaired = Promise.resolve();
      await Promise.all(reached.values());
    },
    async repairWith(press) {
      repaired = press();
      await repaired;
    },
  };
}
