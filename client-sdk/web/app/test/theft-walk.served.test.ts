import { expect, test } from "vitest";
import { Line } from "../../sdk/test/harness/line.js";
import { realm } from "../../sdk/test/harness/user.js";
import { SECRET } from "./harness/person.js";
import { NEW_SECRET, THIRD_SECRET, Victim } from "./harness/theft.js";
import { brokenOff, finish, look, NODES, unwatched } from "./harness/walker.js";

// theft.whole.served.test.ts has the other points.
test.each([
  ["Change 2", 0, "former"],
  ["Deposit", realm.set.threshold, "new"],
  ["Retire", 1, "new"],
] as const)("Walk_BrokenOffAt %s, which reached %i_EndsWithThe %s secret", async (point, reached, secret) => {
  await finish(await brokenOff(point, reached), secret);
});

test("Walk_WhoseMarkIsNotBelieved_ReplacesTheMarkedKeyToo", async () => {
  const victim = await brokenOff("Change 3");
  const walk = await look(victim.person, NEW_SECRET);

  expect(walk.choice.anew.destroysUnseen).toBe(true);
  await expect(walk.begin(NEW_SECRET, unwatched)).rejects.toThrow("should differ");
  await walk.begin(THIRD_SECRET, unwatched);

  await victim.expectSafe(THIRD_SECRET);
  await expect(victim.person.recover(NEW_SECRET)).rejects.toMatchObject({ name: "WrongSecretError" });
});

test("Walk_WhileACustodianIsDown_EndsTheSharesAndLeavesOneRoot", async () => {
  const { person } = await Victim.make();
  const walk = await look(person, SECRET, new Line().cut(NODES.slice(-1)));

  await expect(walk.begin(NEW_SECRET, unwatched)).rejects.toThrow("custody.tooFew");

  const vault = await person.recover();
  expect(vault.isRootChanging).toBe(false);
  expect(await vault.shares.list()).toMatchObject([{ withdrawn: expect.any(Date) }]);
});
