import { expect, test } from "vitest";
import { TokenRejectedError } from "../../sdk/src/custody/errors.js";
import { ownSheets } from "../../sdk/src/sheets/owner-view.js";
import { errorOf } from "../../sdk/src/vault/errors.js";
import { readJson } from "../../sdk/test/harness/repository.js";
import { headerOf, keyOf, ownerAnswers, setOf } from "../../sdk/test/sheets/made-up.js";
import { problemOf } from "../src/bridge/problem.js";
import { bannerOf, DAY_MS, firstWait, needsCare, waitsFrom } from "../src/bridge/sheets.js";
import { entriesOf, withSheets } from "../src/engine/activity/entries.js";
import { overviewOf, sheetsLeftOf, withoutRemains, withUnanswered } from "../src/engine/sheets/overview.js";
import { calendarOf, quarterlyCalendarOf } from "../src/page/calendar.js";

const NODES: any[] = ["Alder", "Birch", "Cedar"].map((operator) => ({ id: operator[0], operator }));

function listed(all: object[], known = {}) {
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
  const list: any = { sheets: all.map((changes) => ({ ...sheet, ...changes })), silent: [], nodes: new Map() };
  return overviewOf(
    list,
    { stops: new Map(), labels: new Map(), hasSheets: true, knownUses: [], withoutPass: [], vaultError: undefined, ...known },
    NODES,
  ).sheets;
}

const shown = (changes: object) => listed([changes])[0]!;

test.each([
  [DAY_MS, [3, 7, 14, 30, 90], 7, 30],
  [10 * DAY_MS, [10, 14, 30, 90], 10, 30],
  [90 * DAY_MS, [90], 90, 90],
  [DAY_MS / 4, [0.25, 7, 14, 30, 90], 0.25, 0.25],
])("Waits_ShortestOf%iMs_AreAtMostFiveAndEndAt90Days", (shortest, days, drawer, trusted) => {
  expect(waitsFrom(shortest).map((ms) => ms / DAY_MS)).toEqual(days);
  expect([firstWait("drawer", shortest), firstWait("trusted", shortest)]).toEqual([drawer * DAY_MS, trusted * DAY_MS]);
});

test("SheetOverview_RowsOfOneNumber_GetNamesThatDiffer", () => {
  const rows = listed(["idle", "deleted", "waiting", "deleted"].map((state) => ({ number: 1, state })));
  expect(rows.map(({ repeat }) => repeat)).toEqual([undefined, undefined, 2, 2]);
});

test("SheetOverview_WithoutTheKeyAndWithoutAPass_HasTheNotedLabelAndNeedsCare", () => {
  const [sheet, stopped] = listed([{}, { state: "stopped" }], { labels: new Map([["1", "For Erik"]]), withoutPass: ["1"] });
  expect([sheet!.label, needsCare(sheet!), needsCare(stopped!)]).toEqual(["For Erik", true, false]);
});

test.each([
  ["most are silent, and one hides it", ["A", "B"], [], ["waiting"]],
  ["most are silent, and one calls it idle", ["A", "B"], ["idle"], ["waiting"]],
  ["most are silent, and one calls it open", ["A", "B"], ["open"], ["open"]],
  ["most answer without it", ["A"], [], []],
  ["most call it stopped", ["A"], ["stopped"], ["stopped"]],
])("ShownClaim_%s_EndsOnlyOnTheWordOfMost", (_, silent, states, expected) => {
  const sheetIn = (state: string): any => ({ id: "1", number: 1, state, nodes: ["A", "B", "C"] });
  const { sheets } = withUnanswered({ sheets: states.map(sheetIn), silent } as any, [sheetIn("waiting")]);
  expect(sheets.map(({ state }) => state)).toEqual(expected);
});

test.each([
  ["nobody has opened it", {}, []],
  ["somebody has opened it", { evaluatedByToken: new Date(5) }, [["deleted", "opened"]]],
  ["somebody has opened it with the login", { evaluatedByLogin: new Date(5), loginOpeningIds: ["A"] }, [["deleted", "opened"]]],
])("Remains_OfADeletedSheetThatWasClaimed_WarnOnlyOfAnOpening: %s", (_, opening, expected) => {
  const { sheets } = withoutRemains({ sheets: [{ state: "open", holdsKey: true, isDeletedInEffect: true, ...opening }] } as any);
  expect(listed(sheets).map((sheet) => [sheet.state, bannerOf(sheet, [])])).toEqual(expected);
});

const OPENED = { holdsKey: true, state: "open", claimed: new Date(1), evaluatedByToken: new Date(5) };

test.each([
  ["nothing has happened", {}, [], undefined],
  ["the wait runs", { state: "waiting" }, [], "claim"],
  ["it is open and was used", OPENED, [], "opened"],
  ["it was used and then deleted", { ...OPENED, state: "deleted" }, [], "opened"],
  ["it holds another key", { ...OPENED, holdsKey: false }, [], "claim"],
  ["the person knows who used it", OPENED, [5], undefined],
  ["it was used once more", OPENED, [4], "opened"],
  ["it is claimed again after a known use", { ...OPENED, state: "waiting", claimed: new Date(9) }, [5], "claim"],
  ["it is open again after a known use", { ...OPENED, claimed: new Date(9), hasUnusedClaim: true }, [5], "claim"],
  ["one node is still open, and the others wait again", { ...OPENED, hasUnusedClaim: true }, [5], "claim"],
])("SheetBanner_%s_IsOneOrNone", (_, changes, known, banner) => {
  expect(bannerOf(shown(changes), known)).toBe(banner);
});

const RULES = readJson("docs/spec/vectors/sheet-rules-v1.json");
const HEADERS = { S: headerOf(RULES.sheets.S) };

test.each([
  ["nothing new", {}, undefined],
  ["a later opening", { by_token: 60 }, "opened"],
  ["an earlier opening", { by_token: 40 }, "opened"],
  ["an opening at the liar's time", { by_token: 9000 }, "opened"],
  ["an opening, and then a deletion", { state: "deleted", by_token: 60 }, "opened"],
  ["an opening with the login", { by_login: 60 }, "opened"],
  ["an opening with the login, at the time of the known one", { by_login: 50 }, "opened"],
  ["an opening with the login, and then a deletion", { state: "deleted", by_login: 60 }, "opened"],
  ["an earlier claim", { claimed: 5 }, "claim"],
  ["a later claim", { claimed: 90 }, "claim"],
  ["a running wait", { state: "waiting" }, "claim"],
])("SheetBanner_AfterAKnownUseThatALiarDatesInTheFuture_FollowsOneHonestNode: it shows %s", (_, news, banner) => {
  const used = { sheet: "S", state: "open", claimed: 10, until: 500, by_token: 50 };
  function sheetWith(changes: object) {
    const reports = { a: [{ ...used, by_token: 9000 }], b: [used], c: [{ ...used, ...changes }] };
    return shown(ownSheets(ownerAnswers(setOf(RULES.usual_set), reports, HEADERS), keyOf("own"))[0]!);
  }
  const { claimIds, openingIds } = sheetWith({});

  expect(bannerOf(sheetWith(news), [...claimIds!, ...openingIds!])).toBe(banner);
});

test.each([
  ["all agree", {}, [], [], false],
  ["all have stopped it", { state: "stopped", stoppedAt: ["A", "B", "C"] }, [], [], false],
  ["one has missed the Stop", { stoppedAt: ["A", "B"], disagreeing: ["C"] }, ["Alder", "Birch"], [], true],
  ["one lacks it", { nodes: ["A", "C"], disagreeing: ["B"] }, [], ["Birch"], true],
  ["one has left the set", { shouldBeReplaced: true }, [], [], true],
  ["one is unknown", { unknownNodes: ["X"] }, [], [], true],
])("SheetOverview_%s_NamesTheOperators", (_, changes, onlyStoppedAt, lackingAt, isInNeed) => {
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
  const made: any = { time: new Date(1), kind: "made", number: 2, id: "b", nodes: ["A", "B"] };
  expect(withSheets(entriesOf([], events, new Map()), [made], new Map([["b", "For Erik"]]))).toMatchObject([
    { kind: "sheet.read", item: "Passport", sheet: 2 },
    { kind: "sheet.opened", sheet: 2 },
    { kind: "sheet.made", sheet: 2, label: "For Erik", custodians: 2 },
  ]);
});

test("Calendar_WithMarkupAndLongText_HasOneEventInLinesOf75Bytes", () => {
  const [title, description] = ["a,b;c\\\r\nATTENDEE:x\u2028y", "ä🔑".repeat(60)];

  const file = calendarOf(title, description, new Date("2030-02-03T04:05:06.789+01:00"));

  const lines = String(Buffer.from(file)).replaceAll("\r\n ", "").split("\r\n");
  expect(lines).toEqual(
    expect.arrayContaining(["DTSTART:20300203T030506Z", "SUMMARY:a\\,b\\;c\\\\ ATTENDEE:x y", `DESCRIPTION:${description}`]),
  );
  expect(lines.slice(-3)).toEqual(["END:VEVENT", "END:VCALENDAR", ""]);
  expect(Math.max(...file.split("\r\n").map((line) => Buffer.byteLength(line)))).toBeLessThanOrEqual(75);
});

test.each([
  ["2030-01-15", "20300415"],
  ["2030-11-30", "20310228"],
  ["2030-05-31", "20300828"],
])("QuarterlyCalendar_MadeOn %s_BeginsInThreeMonthsOnADayThatEveryMonthHas", (today, first) => {
  const lines = quarterlyCalendarOf("title", "description", "id@acme.example", new Date(`${today}T10:00Z`)).split("\r\n");

  expect(lines).toEqual(expect.arrayContaining(["UID:id@acme.example", "RRULE:FREQ=MONTHLY;INTERVAL=3", `DTSTART:${first}T100000Z`]));
});

test("ProblemOf_ServersRefuseTheClock_HasTheDifferenceThatOneLiarCannotChange", () => {
  const refused = (clockAheadMs: number): any => ({ condition: "refused", refusal: { reason: "TOKEN_REJECTED", clockAheadMs } });
  const nodes = new Map([-DAY_MS, 900_000, 1_000_000].map((ms, at) => [`node-${at}`, refused(ms)]));

  expect(problemOf(new TokenRejectedError(nodes))).toMatchObject({ kind: "clockWrong", clockAheadMs: 900_000 });
  expect(problemOf(errorOf(refused(-DAY_MS)))).toMatchObject({ kind: "clockWrong", clockAheadMs: -DAY_MS });
});
