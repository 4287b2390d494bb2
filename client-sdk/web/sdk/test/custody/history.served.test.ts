import { beforeAll, expect, test } from "vitest";
import { type AccountHistory, MemoryAttemptStore } from "../../src/entries/custody.js";
import { Line } from "../harness/line.js";
import { eventually, LIES, NODE_KEYS } from "../harness/logs.js";
import { User } from "../harness/user.js";
import { ALL, enrolled, OTHER_SECRET, SECRET, settled } from "./enrolled.js";

const [LIAR, ...HONEST] = ALL as [string, ...string[]];
const attemptStore = new MemoryAttemptStore();

let anna: User;
let foreign: object;

/** Another device tries a wrong secret, and then hers recovers. */
beforeAll(async () => {
  const [{ user }, ben] = await Promise.all([enrolled(), enrolled()]);
  anna = user;
  await expect(anna.device().recover(OTHER_SECRET)).rejects.toThrow();
  await eventually(() => anna.device().history(), atAll("attempt"));
  await settled(anna.device({ attemptStore }), SECRET);
  await eventually(() => anna.device().history(), atAll("recovered"));
  await ben.user.device({ fetch: new Line().lie([LIAR], "History", (page) => (foreign = page)).fetch }).history();
});

function atAll(awaited: string) {
  return ({ events }: AccountHistory) => events.some(({ kind, nodes }) => kind === awaited && nodes.length === ALL.length);
}

const historyOver = (line: Line) => anna.device({ fetch: line.fetch, logKeys: NODE_KEYS, attemptStore }).history();
const reporters = ({ events }: AccountHistory) => [...new Set(events.flatMap(({ nodes }) => nodes))].sort();

test("History_AfterAStrangersAttemptAndARecovery_ListsBothWithSignatures", async () => {
  const history = await historyOver(new Line());

  expect(history).toMatchObject({ signedBy: ALL, complete: ALL, cutOff: [], witnessed: [] });
  expect(history.events).toMatchObject([
    { kind: "recovered", isFromThisDevice: true },
    { kind: "attempt", isFromThisDevice: false },
    { kind: "enrolled", isFromThisDevice: undefined },
    { kind: "stored" },
  ]);
});

test("History_WithoutKeys_SaysThatNothingWasVerified", async () => {
  expect(await anna.device().history()).toMatchObject({ events: { length: 4 }, signedBy: [], complete: [], witnessed: [] });
});

test("History_UserWithoutAKey_IsEmptyAndComplete", async () => {
  expect(await new User().device({ logKeys: NODE_KEYS }).history()).toMatchObject({ events: [], complete: ALL });
});

/** One other node is enough to show that the lie harms nobody else. */
test.each(LIES)("History_NodeLies_IsNamedAndLeftOut: it %s", async (_, fault, lie) => {
  const history = await historyOver(new Line().cut(HONEST.slice(1)).lie([LIAR], "History", (page) => lie(page, foreign, LIAR)));

  expect(history.nodes.get(LIAR)).toMatchObject({ condition: "faulty", explanation: expect.stringMatching(fault) });
  expect(history.nodes.get(HONEST[1]!)!.condition).toBe("unreachable");
  expect([reporters(history), history.signedBy, history.complete]).toEqual(Array(3).fill([HONEST[0]]));
});

test("History_PagesOfOneEntry_GiveTheSameEvents", async () => {
  const line = new Line().lie([LIAR], "History", (page) => page.entries.splice(1));

  expect(await historyOver(line)).toEqual(await historyOver(new Line()));
  expect(line.sent("History").length).toBeGreaterThan(ALL.length);
});

test("History_OlderPageDoesNotCome_KeepsTheNewerEventsAndSaysSo", async () => {
  const line = new Line().lie([LIAR], "History", (page) => {
    page.entries.splice(2);
    line.repair();
    line.cut([LIAR]);
  });

  const history = await historyOver(line);

  expect(history).toMatchObject({ signedBy: ALL, complete: HONEST, cutOff: [LIAR] });
  expect([history.nodes.get(LIAR)!.condition, reporters(history)]).toEqual(["answered", ALL]);
});

test("History_NodeRepeatsItsPageForEver_IsNamed", async () => {
  let first: any[] | undefined;
  const line = new Line().lie([LIAR], "History", (page) => (page.entries = first ??= page.entries.slice(0, 2)));

  expect((await historyOver(line)).nodes.get(LIAR)!.condition).toBe("faulty");
});

test("History_Aborted_ThrowsTheReason", async () => {
  await expect(anna.device().history({ signal: AbortSignal.abort(new Error("enough")) })).rejects.toThrow("enough");
});
