// Stage: web-theft
import { setTimeout } from "node:timers/promises";
import { expect, test } from "vitest";
import type { EnrollmentRefusedError } from "../../src/entries/custody.js";
import { destroyFormerKey, type NewKeyStep } from "../../src/entries/new-key.js";
import { NEW_SECRET, Owner, THIRD_SECRET } from "../harness/owner.js";
import { realm } from "../harness/user.js";
import { brokenOff, finish, NODES, Walker, withSecret } from "../harness/walker.js";

const { threshold } = realm.set;

test.each([
  ["EndLogins", 2, "former"],
  ["Change 1", 0, "former"],
  ["Change 1", 1, "former"],
  ["Change 2", 0, "former"],
  ["Activate", 0, "new"],
  ["Activate", 1, "new"],
  ["Evaluate 2", 0, "former"],
  ["Evaluate 2", threshold, "new"],
  ["Change 3", 0, "former"],
  ["Change 3", 1, "new"],
  ["Change 4", 0, "new"],
  ["Change 4", 1, "new"],
  ["Retire", 1, "new"],
] as const)("Walk_BrokenOffAt %s, which reached %i_EndsWithThe %s secret", async (point, reached, secret) => {
  await finish(await brokenOff(point, reached), secret);
});

// A node protects a fresh PENDING record for a minute, and says how long is left. The cases share that wait.
test.concurrent.each([
  ["Deposit", threshold - 1],
  ["Deposit", threshold],
  ["Activate", 0],
  ["Activate", 1],
  ["Activate", threshold],
])("Walk_LeftPendingAt %s, which reached %i_BeginsAgainAfterTheNodesWait", async (point, reached) => {
  const owner = await brokenOff(point, reached);
  const begin = () => withSecret(owner, "former").walk();
  async function waitAndBegin(refusal: EnrollmentRefusedError): Promise<Uint8Array> {
    expect(refusal).toMatchObject({ name: "EnrollmentRefusedError", retryAfterMs: expect.any(Number) });
    await setTimeout(refusal.retryAfterMs);
    return begin();
  }
  // A refused attempt may leave its own PENDING record at fewer than t nodes. That one is younger, so a second wait may follow.
  await begin().catch(waitAndBegin).catch(waitAndBegin);
  await owner.expectSafe(THIRD_SECRET);
});

test("Walk_BrokenOffWhenTooFewKeepTheFormerRecord_IsEndedByTheNextUnlocking", async () => {
  await (await brokenOff("Retire", NODES.length - threshold + 1)).expectSafe(NEW_SECRET);
});

test("Walk_OvertakenByOneThatBeganAgain_DestroysNothing", async () => {
  const owner = await brokenOff("Change 3");
  const overtake = () =>
    withSecret(owner, "former")
      .walk()
      .then(() => true);

  await expect(withSecret(owner, "new").walk({}, { isOwnWalk: overtake })).rejects.toMatchObject({
    failure: "wrongRoot",
  });

  await owner.expectSafe(THIRD_SECRET);
});

const STEPS: NewKeyStep[] = ["addRoot", "deposit", "recover", "settle", "replaceKeys", "destroyFormer"];
const WAYS = [
  ["move", "service", "custodians"],
  ["move", "service", "own"],
  ["move", "custodians", "own"],
  ["move", "own", "custodians"],
  ["theft", "service", "service"],
  ["theft", "own", "own"],
] as const;

test.each(WAYS.flatMap((way) => STEPS.map((step) => [...way, step] as const)))(
  "Move_BrokenOffBeforeAStep_GoesOnWithWhicheverRootItsLevelHas: a %s from %s to %s, before %s",
  async (goal, holder, newHolder, point) => {
    const owner = await Owner.at(holder);
    const first = new Walker(owner);
    function dying(at: number, steps: readonly NewKeyStep[]): void {
      if (steps[at] === point) {
        throw new Error("the device has died");
      }
    }
    await expect(first.walk({ goal, newHolder, onStep: dying })).rejects.toThrow("died");

    const isDeposited = STEPS.indexOf(point) > STEPS.indexOf("deposit");
    const second = isDeposited ? withSecret({ ...owner, holder: newHolder, root: first.files.file! } as Owner, "new") : new Walker(owner);
    const root = await second.walk(isDeposited ? { goal: "finish" } : { goal, newHolder });
    if (holder !== "own") {
      expect(await destroyFormerKey(await new Walker(owner).options())).toBe(holder !== newHolder);
    }

    await owner.expectReplacedBy(root);
    const kept = [await (await owner.person.service()).describe(), await (await owner.person.custody()).describe()];
    expect(kept.flatMap(({ record, leftovers }) => [...(record ? [record] : []), ...leftovers])).toHaveLength(Number(newHolder !== "own"));
  },
);
