import { expect, test } from "vitest";
import { DAY_MS, firstWait, needsCare, waitsFrom } from "../src/bridge/sheets.js";
import { entriesOf } from "../src/engine/activity/entries.js";
import { newsOf, sheetsLeftOf } from "../src/engine/sheets/news.js";

const NODES: any[] = ["Alder", "Birch", "Cedar"].map((operator) => ({ id: operator[0], operator }));

function shown(changes: object) {
  const sheet = {
    id: "1",
    state: "idle",
    nodes: ["A", "B", "C"],
    disagreeing: [],
    stoppedAt: [],
    notStoppedAt: [],
    unknownNodes: [],
    canBeHeld: true,
    shouldBeReplaced: false,
  };
  const list: any = { sheets: [{ ...sheet, ...changes }], silent: [], tooOld: [], nodes: new Map() };
  return newsOf(list, new Map(), NODES).sheets[0]!;
}

test.each([
  [DAY_MS, 90, 7 * DAY_MS, 30 * DAY_MS],
  [10 * DAY_MS, 81, 10 * DAY_MS, 30 * DAY_MS],
  [60_000, 91, 60_000, 60_000],
])("Waits_ShortestOf%iMs_BeginThereAndEndAt90Days", (shortest, count, drawer, trusted) => {
  const waits = waitsFrom(shortest);
  expect([waits[0], waits.at(-1), waits.length]).toEqual([shortest, 90 * DAY_MS, count]);
  expect([firstWait("drawer", shortest), firstWait("trusted", shortest)]).toEqual([drawer, trusted]);
});

test.each([
  ["all agree", {}, [], [], false],
  ["all have stopped it", { state: "stopped", stoppedAt: ["A", "B", "C"] }, [], [], false],
  ["one has missed the Stop", { stoppedAt: ["A", "B"], disagreeing: ["C"] }, ["Alder", "Birch"], [], true],
  ["one lacks it", { nodes: ["A", "C"], disagreeing: ["B"] }, [], ["Birch"], true],
  ["one has left the set", { shouldBeReplaced: true }, [], [], true],
  ["one is unknown", { unknownNodes: ["X"] }, [], [], true],
])("SheetNews_%s_NamesTheOperators", (_, changes, onlyStoppedAt, lackingAt, isInNeed) => {
  expect(shown(changes)).toMatchObject({ onlyStoppedAt, lackingAt });
  expect(needsCare(shown(changes))).toBe(isInNeed);
});

test("SheetsLeft_NoneIsShown_WarnsOnlyIfNoCustodianAnswered", () => {
  expect(sheetsLeftOf([], ["B"], NODES)).toBeUndefined();
  expect(sheetsLeftOf([], ["A", "B", "C"], NODES)).toEqual({ numbers: [], missing: ["Alder", "Birch", "Cedar"] });
});

test("Entries_OfASheetsPass_NameTheSheetAndNeverSayReadByMe", () => {
  const event = (time: number, event: string, more = {}): any => ({
    time: new Date(time),
    event,
    grants: [],
    sheet: { number: 2 },
    ...more,
  });
  const events = [event(3, "read", { attribute: "a", item: { card: { name: "Passport" } } }), event(2, "read"), event(1, "keyringChanged")];
  expect(entriesOf([], events, new Map())).toMatchObject([
    { kind: "sheet.read", thing: "Passport", sheet: 2 },
    { kind: "sheet.opened", sheet: 2 },
    { kind: "sheet.added", sheet: 2 },
  ]);
});
