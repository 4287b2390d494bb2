// Stage: years
/** Custodians restore backups while people are away. Those people come back, and mistype. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { Clock } from "./clock.js";
import { Deployment } from "./deployment.js";
import { Browser, recoverByCommand, SECRET } from "./devices.js";
import { during } from "./person.js";
import { type Day, type Event, FIRST_NODES } from "./plan.js";

const KEY = crypto.getRandomValues(new Uint8Array(32));
const TYPO = SECRET.slice(1);
const YEAR = 365;

/** Five nodes, at which these people have signed up. */
async function begin(people: string[]) {
  const clock = new Clock();
  const deployment = new Deployment(await mkdtemp(join(tmpdir(), "custodian-years-")), clock);
  onTestFinished(() => deployment.dispose().then(() => rm(deployment.folder, { recursive: true })));
  await deployment.install();

  const app = (person: string) => new Browser(person).openWithoutVault(deployment.published);
  async function on(date: number, events: Event[], act?: () => Promise<unknown>): Promise<void> {
    const day: Day = { date, events, season: "between", present: FIRST_NODES, retired: [], gone: [], down: [], silent: [], breaks: {} };
    await deployment.begin(day);
    await act?.();
    await deployment.end(day);
  }
  await on(0, [], () => Promise.all(people.map((person) => during(app(person).create(SECRET, KEY), (created) => created.idle()))));
  return {
    world: { clock, deployment },
    on,
    unlock: (person: string, secret: string) => during(app(person).unlock(secret), async ({ key }) => key.slice()),
    describe: (person: string) => app(person).servers.custodians!.patient().describe(),
    practice: (person: string) => during(app(person).unlockWithKey(KEY), (unlocked) => unlocked.practice()),
  };
}

test("TenYears_EachNodeIsRestoredOnce_AbsentPeopleMistypeTwiceAndGetTheirKey", async () => {
  const { world, on, unlock, describe, practice } = await begin(["absent", "command"]);
  const byCommand = (secret: string) => recoverByCommand(world, "command", secret);
  for (const [at, node] of FIRST_NODES.entries()) {
    await on((2 * at + 1) * YEAR, [{ kind: "restore", node }]);
  }

  for (const typos of [0, 1]) {
    await on(10 * YEAR + typos, [], async () => {
      expect(await describe("absent")).toMatchObject({ attemptsLeft: 1, attemptsLater: 9 - typos, delayMs: 0 });
      expect(await practice("absent")).toMatchObject({ status: "due", hasAttemptsToSpare: true });
      await expect(unlock("absent", TYPO)).rejects.toMatchObject({ name: "WrongSecretError", attemptsLeft: 1, isCertain: true });
      await expect(unlock("absent", SECRET)).rejects.toMatchObject({ name: "LockedError", isExhausted: false });
      await expect(byCommand(TYPO)).rejects.toThrow(`wrong secret: ${9 - typos} attempts left`);
      await expect(byCommand(SECRET)).rejects.toThrow("the next attempt can be made");
    });
  }

  await on(10 * YEAR + 2, [], async () => {
    expect([await unlock("absent", SECRET), await byCommand(SECRET)]).toEqual([KEY, KEY]);
    expect(await describe("absent")).toMatchObject({ attemptsLeft: 10, attemptsLater: 0 });
  });
  await world.deployment.verify();
});
