/** What a person on another continent waits for. */
import { connect, createServer, type Socket } from "node:net";
import { setTimeout } from "node:timers/promises";
import { test } from "vitest";
import { Person, SECRET } from "../../../sdk/test/harness/person.js";
import { listen, relayedApp } from "../harness/relayed-app.js";
import type { Tab } from "../harness/tab.js";
import { HOUR_MS } from "./measuring.js";
import { state } from "./rows.js";

const ROUNDS = 5;
const ROUND_TRIP_MS = 200;
const BYTES_PER_MS = 10_000 / 8;
const TYPING_MS = 4000;

const ROWS = {
  open: "open the app, until the secret can be typed",
  unlock: "from Unlock to a list of 20 items",
  "filled in": "the same, if a password manager fills in the secret and submits it",
  "sign up": "sign up, with an address for alerts",
};
type Times = Record<keyof typeof ROWS, number>;

/** One direction of the device's link, which all its connections share. */
class Direction {
  #freeAt = 0;

  carry(from: Socket, to: Socket, notBefore = 0): void {
    let last: Promise<unknown> = Promise.resolve();
    const later = (length: number, deliver: () => void) => {
      this.#freeAt = Math.max(this.#freeAt, performance.now()) + length / BYTES_PER_MS;
      const arrival = Math.max(this.#freeAt, notBefore) + ROUND_TRIP_MS / 2;
      last = Promise.all([last, setTimeout(arrival - performance.now())]).then(deliver);
    };
    from.setNoDelay().on("error", () => undefined);
    from.on("data", (bytes) => later(bytes.length, () => to.write(bytes))).on("close", () => later(0, () => to.end()));
  }
}

const [up, down] = [new Direction(), new Direction()];

/** A connection first waits for TCP's handshake. The test's site has no TLS, so it waits for that handshake too. */
async function via(port: number, hasTls: boolean): Promise<number> {
  return listen(
    createServer((near) => {
      const far = connect(port, "127.0.0.1");
      up.carry(near, far, performance.now() + (hasTls ? 1 : 2) * ROUND_TRIP_MS);
      down.carry(far, near);
    }),
  );
}

/** Submits the form, and returns the time until the page has this element. */
async function timeSubmit({ page }: Tab, selector: string): Promise<number> {
  return page.evaluate(
    (selector) =>
      new Promise<number>((resolve) => {
        const started = performance.now();
        const check = () => document.querySelector(selector) && resolve(performance.now() - started);
        new MutationObserver(check).observe(document.body, { childList: true, subtree: true });
        document.querySelector("form")!.requestSubmit();
      }),
    selector,
  );
}

async function timeSignUp(tab: Tab, person: Person): Promise<number> {
  await tab.visit();
  await tab.signIn(person);
  await tab.press(/^Custodians keep my key/);
  await tab.fill("New secret", SECRET);
  await tab.fill("Type the secret once more", SECRET);
  await setTimeout(TYPING_MS);
  const creating = await timeSubmit(tab, "input[autocomplete=email]");
  await tab.fill("Email address", "anna@example.com");
  await setTimeout(TYPING_MS);
  return creating + (await timeSubmit(tab, ".overview .empty"));
}

async function timeVisit(tab: Tab, typingMs: number): Promise<{ open: number; unlock: number }> {
  await tab.visit();
  const open = await (
    await tab.page.waitForFunction(() => document.querySelector("input[type=password]") && performance.now())
  ).jsonValue();
  await tab.fill("Your secret", SECRET);
  await setTimeout(typingMs);
  const unlock = await timeSubmit(tab, ".long-list li");
  return { open: open!, unlock };
}

async function measure(): Promise<Times> {
  const [person, restart] = [new Person(), await relayedApp({ via, settings: { stretching: undefined } })];
  const first = await restart();
  const signUp = await timeSignUp(first, person);
  await (await person.recover()).putBatch(Array.from({ length: 20 }, (_, at) => ({ data: "text", card: { name: `Item ${at}` } })));
  // By this visit, the device learns the items.
  await timeVisit(first, 0);
  const typed = await timeVisit(await restart(), TYPING_MS);
  const last = await restart();
  const filled = await timeVisit(last, 0);
  await last.page.context().close();
  return { ...typed, "filled in": filled.unlock, "sign up": signUp };
}

test("at 200 ms and 10 Mbit/s", { timeout: HOUR_MS }, async () => {
  const rounds: Times[] = [];
  // The first round warms up the servers.
  await measure();
  for (let round = 0; round < ROUNDS; round++) {
    rounds.push(await measure());
  }
  for (const name of Object.keys(ROWS) as (keyof Times)[]) {
    state({ name: `distance: ${name}`, unit: "s", ours: ROWS[name] }, ...rounds.map((times) => times[name] / 1000));
  }
});
