import { setTimeout } from "node:timers/promises";
import { expect, test } from "vitest";
import type { EnrollmentRefusedError } from "../../sdk/src/custody/index.js";
import { realm } from "../../sdk/test/harness/user.js";
import { useApp } from "./harness/app.js";
import { SECRET } from "../../sdk/test/harness/person.js";
import { beginAgain, breakWalk, CHANGING, goOn, NEW_SECRET, THIRD_SECRET, typeSecret, Victim } from "./harness/theft.js";
import { brokenOff, finish, look, NODES, unwatched } from "./harness/walker.js";

const app = useApp();
const { threshold } = realm.set;

test.each(CHANGING)("Walk_InABrowserBrokenOffAt %s_EndsAfterAReload", async (point) => {
  const victim = await Owner.at("custodians");
  const tab = await (await app.newDevice()).enter(victim.person, "#/protection/stolen");
  await typeSecret(tab, SECRET);
  await breakWalk(tab, point);

  const isStored = CHANGING.indexOf(point) > CHANGING.indexOf("Deposit");
  await tab.visit("#/things");
  await tab.page.reload();
  await tab.unlock(isStored ? NEW_SECRET : SECRET);
  await tab.press("Finish now");
  await typeSecret(tab, isStored ? NEW_SECRET : SECRET);
  await (isStored ? goOn(tab) : beginAgain(tab));

  await victim.expectSafe(isStored ? NEW_SECRET : THIRD_SECRET);
});

test.each([
  ["Change 1", 0, "former"],
  ["Change 1", 1, "former"],
  ["Change 2", 1, "former"],
  ["Activate", 0, "new"],
  ["Activate", 1, "new"],
  ["Evaluate", 0, "former"],
  ["Evaluate", threshold, "new"],
  ["Change 3", 0, "former"],
  ["Change 3", 1, "new"],
  ["Change 4", 0, "new"],
  ["Change 4", 1, "new"],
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
  const victim = await brokenOff(point, reached);
  const begin = async () => (await look(victim.person, SECRET)).begin(THIRD_SECRET, unwatched);
  async function waitAndBegin(refusal: EnrollmentRefusedError): Promise<void> {
    expect(refusal).toMatchObject({ name: "EnrollmentRefusedError", retryAfterMs: expect.any(Number) });
    await setTimeout(refusal.retryAfterMs);
    await begin();
  }
  // A refused attempt may leave its own PENDING record at fewer than t nodes. That one is younger, so a second wait may follow.
  await begin().catch(waitAndBegin).catch(waitAndBegin);
  await victim.expectSafe(THIRD_SECRET);
});

test("Walk_BrokenOffWhenTooFewKeepTheFormerRecord_IsEndedByTheNextUnlocking", async () => {
  await (await brokenOff("Retire", NODES.length - threshold + 1)).expectSafe(NEW_SECRET);
});

test("Walk_OvertakenByOneThatBeganAgain_DestroysNothing", async () => {
  const victim = await brokenOff("Change 3");
  const slow = await look(victim.person, NEW_SECRET);
  await (await look(victim.person, SECRET)).begin(THIRD_SECRET, unwatched);

  await expect(slow.goOn(unwatched)).rejects.toMatchObject({ failure: "wrongRoot" });
  await victim.expectSafe(THIRD_SECRET);
});
