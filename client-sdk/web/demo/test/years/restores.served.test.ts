// Stage: years
/** Custodians restore backups while people are away. Those people come back, and mistype. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { PROGRAMS, ROOT } from "../../../sdk/test/harness/repository.js";
import { run } from "../../../sdk/test/harness/servers.js";
import { Clock } from "./clock.js";
import { Deployment } from "./deployment.js";
import { Browser, recoverByCommand, recoverBySdkOf, SECRET } from "./devices.js";
import { during } from "./person.js";
import { type Day, type Event, FIRST_NODES } from "./plan.js";

const KEY = crypto.getRandomValues(new Uint8Array(32));
const TYPO = SECRET.slice(1);
const YEAR = 365;

const version15 = async () => (await run(join(ROOT, "tests/release.sh"), ["c9ee7337"])).stdout.trim();

const atNodes = (kind: "restore" | "upgrade", nodes: string[]): Event[] => nodes.map((node) => ({ kind, node }));

/** Five nodes, at which these people have signed up. */
async function begin(people: string[], nodeProgram?: string) {
  const clock = new Clock();
  const deployment = new Deployment(await mkdtemp(join(tmpdir(), "custodian-years-")), clock, nodeProgram);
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
  const release = await version15();
  const { world, on, unlock, describe, practice } = await begin(["absent", "older-sdk", "older-command"]);
  const byOlderSdk = (secret: string) => recoverBySdkOf(world, "older-sdk", release, secret);
  const byOlderCommand = (secret: string) => recoverByCommand(world, "older-command", join(release, "custody/custody"), secret);
  for (const [at, node] of FIRST_NODES.entries()) {
    await on((2 * at + 1) * YEAR, atNodes("restore", [node]));
  }

  for (const typos of [0, 1]) {
    await on(10 * YEAR + typos, [], async () => {
      expect(await describe("absent")).toMatchObject({ attemptsLeft: 1, attemptsLater: 9 - typos, delayMs: 0 });
      expect(await practice("absent")).toMatchObject({ status: "due", hasAttemptsToSpare: true });
      for (const recover of [(secret: string) => unlock("absent", secret), byOlderSdk]) {
        await expect(recover(TYPO)).rejects.toMatchObject({ name: "WrongSecretError", attemptsLeft: 1, isCertain: true });
        await expect(recover(SECRET)).rejects.toMatchObject({ name: "LockedError", isExhausted: false });
      }
      await expect(byOlderCommand(TYPO)).rejects.toThrow("wrong secret: 1 attempt left");
      await expect(byOlderCommand(SECRET)).rejects.toThrow("the next attempt can be made");
    });
  }

  await on(10 * YEAR + 2, [], async () => {
    expect([await unlock("absent", SECRET), await byOlderSdk(SECRET), await byOlderCommand(SECRET)]).toEqual([KEY, KEY, KEY]);
    expect(await describe("absent")).toMatchObject({ attemptsLeft: 10, attemptsLater: 0 });
  });
  await world.deployment.verify();
});

test("RestoredNodes_OfVersion15_GiveALastAttemptUntilAThresholdIsUpgraded", async () => {
  const { world, on, unlock, describe, practice } = await begin(["absent"], join(await version15(), "node/custodian"));
  await on(1, atNodes("restore", FIRST_NODES));

  await on(YEAR, atNodes("upgrade", FIRST_NODES.slice(0, 2)), async () => {
    expect(await describe("absent")).toMatchObject({ attemptsLeft: 1, attemptsLater: 0 });
    expect(await practice("absent")).toMatchObject({ status: "due", hasAttemptsToSpare: false });
    await expect(recoverByCommand(world, "absent", PROGRAMS.custody, TYPO)).rejects.toThrow("wrong secret: 0 attempts left");
    await expect(unlock("absent", SECRET)).rejects.toMatchObject({ name: "LockedError", isExhausted: true });
  });

  await on(YEAR + 1, atNodes("upgrade", FIRST_NODES.slice(2, 3)), async () => expect(await unlock("absent", SECRET)).toEqual(KEY));
});
